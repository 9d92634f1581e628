/** The twists of an exercise as the form shows them: events during the run, timeouts and link delays. */
import type { Algorithm, Command, NodeId } from '../../engine/protocol';
import { getCandidateIds } from '../expandNodeList';
import type { Scenario } from '../types';
import { getNamedVariant } from './definitions';
import { listLinkDelays } from './linkDelays';
import { listTimeoutParams } from './timeouts';

export const EVENT_ACTIONS = ['crash', 'restart', 'timeout', 'partition', 'heal'] as const;
export const LINK_DIRECTIONS = ['both', 'oneWay'] as const;

/** One row of the form, as typed. */
export interface Twist {
  readonly kind: 'event' | 'timeout' | 'link';
  /** One of `EVENT_ACTIONS`, the name of a timeout parameter, or one of `LINK_DIRECTIONS`. */
  readonly choice: string;
  /** For a partition, the nodes on one side. A timeout also takes "all". */
  readonly nodes: string;
  /** The other end of a link. */
  readonly to?: string;
  /** The time of an event, or the length of a timeout or a delay. */
  readonly time: string;
}

export const TWIST_CELLS = ['choice', 'nodes', 'to', 'time'] as const;
export type TwistCell = (typeof TWIST_CELLS)[number];

/** Returns the key of a cell in `ExerciseProblems`. */
export const getTwistField = (row: number, cell: TwistCell): string => `twists.${row}.${cell}`;

export function listEmptyTwistFields(twists: readonly Twist[]): readonly string[] {
  return twists.flatMap((twist, row) =>
    TWIST_CELLS.filter((cell) => !twist[cell]).map((cell) => getTwistField(row, cell)),
  );
}

/** Returns null unless the groups divide all nodes into two sides. */
function findPartitionSide(
  groups: readonly (readonly string[])[],
  ids: readonly NodeId[],
): readonly string[] | null {
  const [side = [], other = []] = groups;
  const rest = ids.filter((id) => !side.includes(id));
  const isRest =
    other.join() === 'rest' ||
    (other.length === rest.length && rest.every((id) => other.includes(id)));
  return groups.length === 2 && rest.length > 0 && isRest ? side : null;
}

/** Returns null for the start of the election, the user's actions, and commands that a row cannot express. */
export function readEvent({ nodes }: Scenario, command: Command): Twist | null {
  const { atMs, do: choice } = command;
  const isPlain =
    EVENT_ACTIONS.some((action) => action === choice) &&
    Object.keys(command).every((key) => ['atMs', 'do', 'node', 'groups'].includes(key));
  if (!isPlain || typeof atMs !== 'number' || (choice === 'timeout' && atMs === 0)) return null;
  const ids = getCandidateIds(nodes);
  const named =
    command.do === 'partition'
      ? findPartitionSide(command.groups, ids)
      : ('node' in command ? [command.node ?? []] : []).flat();
  if (!named?.every((id) => ids.includes(id))) return null;
  return { kind: 'event', choice, nodes: named.join(', '), time: String(atMs) };
}

function readTimeouts(scenario: Scenario, algorithm: Algorithm): readonly Twist[] {
  const { nodes, params: shared } = scenario;
  const owners = [{ id: 'all', params: shared }, ...(typeof nodes === 'number' ? [] : nodes)];
  return listTimeoutParams(algorithm, getNamedVariant(scenario)).flatMap(({ name, isPerNode }) =>
    owners.flatMap(({ id, params }): readonly Twist[] => {
      const value = params?.[name];
      return isPerNode && typeof value === 'number'
        ? [{ kind: 'timeout', choice: name, nodes: id, time: String(value) }]
        : [];
    }),
  );
}

export function readTwists(scenario: Scenario, algorithm: Algorithm): readonly Twist[] {
  return [
    ...(scenario.commands ?? []).flatMap((command) => readEvent(scenario, command) ?? []),
    ...readTimeouts(scenario, algorithm),
    ...listLinkDelays(scenario.network).map(({ from, to, delayMs, isOneWay }): Twist => ({
      kind: 'link',
      choice: isOneWay ? 'oneWay' : 'both',
      nodes: from,
      to,
      time: String(delayMs),
    })),
  ];
}
