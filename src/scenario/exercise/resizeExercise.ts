/** Moves the roles in an exercise, such as its initiators, to another number of nodes. */
import type { NodeId } from '../../engine/protocol';
import { getCandidateIds, getCandidatePriorities } from '../expandNodeList';
import { areNodesNumbered } from '../numberedNodes';
import { mapNodesInCommands } from '../editing/mapNodes';
import type { InitialStateConfig, Scenario } from '../types';
import { findDefinition } from './definitions';
import { isStartCommand } from './exerciseScenario';

type Nodes = Scenario['nodes'];
/** Returns undefined for a node that no longer exists. */
type NodeMapping = (id: NodeId) => NodeId | undefined;

export function listByRank(nodes: Nodes): readonly NodeId[] {
  const priorities = getCandidatePriorities(nodes);
  return getCandidateIds(nodes)
    .map((id, at) => ({ id, priority: priorities[at] ?? 0 }))
    .sort((a, b) => a.priority - b.priority)
    .map(({ id }) => id);
}

function resizeInitialState(
  { leader, down, logs, terms, votedFor, commitIndex, ...rest }: InitialStateConfig,
  find: NodeMapping,
): InitialStateConfig {
  const mapKeys = <T>(byNode: { readonly [node: NodeId]: T }): { [node: NodeId]: T } =>
    Object.fromEntries(
      Object.entries(byNode).flatMap(([id, value]) => {
        const node = find(id);
        return node === undefined ? [] : [[node, value]];
      }),
    );
  const votes = Object.entries(votedFor ?? {}).map(([id, vote]) => [
    id,
    vote === null ? null : (find(vote) ?? null),
  ]);
  return {
    ...rest,
    ...(leader !== undefined && { leader: find(leader) ?? leader }),
    ...(down && { down: down.flatMap((id) => find(id) ?? []) }),
    ...(logs && { logs: mapKeys(logs) }),
    ...(terms && { terms: mapKeys(terms) }),
    ...(commitIndex && { commitIndex: mapKeys(commitIndex) }),
    ...(votedFor && { votedFor: mapKeys<NodeId | null>(Object.fromEntries(votes)) }),
  };
}

/**
 * Returns the exercise on `nodes`, without validating it. Numbered nodes keep their roles, and other
 * nodes are matched by position. A leader or a crashed node that was the highest, or is gone, becomes
 * the highest. If all nodes start, they still do. The highest live node replaces a missing initiator.
 */
export function resizeExercise(exercise: Scenario, nodes: Nodes): Scenario {
  const [oldIds, newIds] = [getCandidateIds(exercise.nodes), getCandidateIds(nodes)];
  const ranked = listByRank(nodes);
  const highest = ranked.at(-1);
  const match: NodeMapping = (id) =>
    areNodesNumbered(nodes) ? newIds.find((one) => one === id) : newIds[oldIds.indexOf(id)];
  const { leader, down = [] } = exercise.initial ?? {};
  const oldHighest = listByRank(exercise.nodes).at(-1);
  const promoted = [leader ?? [], down]
    .flat()
    .find((id) => id === oldHighest || [undefined, highest].includes(match(id)));
  const find: NodeMapping = (id) => {
    if (promoted === undefined) return match(id);
    if (id === promoted) return highest;
    return match(id) === highest ? undefined : match(id);
  };
  const initial = exercise.initial && resizeInitialState(exercise.initial, find);
  const isLive = (id: NodeId): boolean => initial?.down?.includes(id) !== true;
  const oldLive = oldIds.filter((id) => !down.includes(id));
  const resizeStarters = (starters: readonly NodeId[]): readonly NodeId[] => {
    if (oldLive.length > 1 && oldLive.every((id) => starters.includes(id)))
      return newIds.filter(isLive);
    // A command can also name its nodes by role.
    const moved = starters.map((id) =>
      oldIds.includes(id) ? (find(id) ?? ranked.findLast(isLive) ?? id) : id,
    );
    return [...new Set(moved)];
  };
  const { startersParam = '' } = findDefinition(exercise) ?? {};
  const listed = exercise.params?.[startersParam];
  const commands = exercise.commands?.flatMap((command) =>
    isStartCommand(command)
      ? { ...command, node: resizeStarters([command.node].flat()) }
      : mapNodesInCommands([command], (id) => find(id) ?? id),
  );
  return {
    ...exercise,
    nodes,
    ...(initial && { initial }),
    ...(commands && { commands }),
    ...(Array.isArray(listed) && {
      params: { ...exercise.params, [startersParam]: resizeStarters(listed as readonly NodeId[]) },
    }),
  };
}
