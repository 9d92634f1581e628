/** The faults and the delay patterns that the search tries at one moment of a run. */
import { getNetworkDelayBounds } from '../../engine/network/networkDelay';
import type { CommandAction, InFlightMessage, NodeId, WorldView } from '../../engine/protocol';
import type { RunSpec } from '../../engine/types/runSpec';
import type { SearchFault } from '../search/searchFaults';
import type { SearchSpace } from '../search/searchSpace';

/** Commands that are executed at the same instant. */
export type Actions = readonly CommandAction[];

/** A pause or a delay lasts for this many of the program's timeouts, so that every timer expires. */
const LONG_TIMEOUTS = 2;

export const FAST_PATTERN = 0;
export const SLOW_PATTERN = 1;

/**
 * Lists the extremes of the usual delays: all links fast, all slow, and for each node, only the links into it slow.
 * If the delay has no range or some links have their own, the only pattern changes nothing.
 */
export function listDelayPatterns({ link, links, actors }: RunSpec): readonly Actions[] {
  if (link.delay.dist !== 'uniform' || links.size > 0) return [[]];
  const { min, max } = getNetworkDelayBounds(link.delay);
  const ids = actors.map(({ id }) => id);
  const fast: CommandAction = { do: 'set', network: { delayMs: min / 1000 } };
  const slowReceivers = ids.map((to): Actions => {
    const from = ids.filter((id) => id !== to);
    return [fast, { do: 'set', link: { from, to, oneWay: true, delayMs: max / 1000 } }];
  });
  return [[fast], [{ do: 'set', network: { delayMs: max / 1000 } }], ...slowReceivers];
}

/** Lists each crash, each restart, and each crash with an immediate restart. One node always stays up. */
export function listCrashes({ faults }: SearchSpace, world: WorldView): readonly Actions[] {
  const live = world.candidates.filter((id) => world.node(id).up);
  return world.candidates.flatMap((node): readonly Actions[] => {
    const [crash, restart] = [{ do: 'crash', node } as const, { do: 'restart', node } as const];
    if (!live.includes(node)) return faults.includes('restart') ? [[restart]] : [];
    return [
      ...(faults.includes('crash') && live.length > 1 ? [[crash]] : []),
      ...(faults.includes('restart') && world.events > 0 ? [[crash, restart]] : []),
    ];
  });
}

/** Lists the other faults on these nodes and messages, and the end of a partition. */
export function listDisturbances(
  { faults, detectionMs }: SearchSpace,
  world: WorldView,
  nodes: readonly NodeId[],
  messages: readonly InFlightMessage[],
  keepsOrder: boolean,
): readonly Actions[] {
  const forMs = Math.ceil(LONG_TIMEOUTS * detectionMs);
  const ifAllowed = (fault: SearchFault, action: CommandAction): readonly Actions[] =>
    faults.includes(fault) ? [[action]] : [];
  const onNodes = nodes
    .filter((node) => world.node(node).up && !world.node(node).paused)
    .flatMap((node) => [
      ...ifAllowed('pause', { do: 'pause', node, forMs }),
      ...ifAllowed('partition', {
        do: 'partition',
        groups: [[node], world.ids.filter((id) => id !== node)],
      }),
    ]);
  const onMessages = messages.flatMap(({ name, message: { type } }) => [
    ...ifAllowed('loss', { do: 'drop', message: name, type }),
    ...ifAllowed('duplicate', { do: 'duplicate', message: name, type }),
    ...(keepsOrder ? [] : ifAllowed('delay', { do: 'delay', message: name, type, byMs: forMs })),
  ]);
  return [
    ...(world.groups.length > 1 ? [[{ do: 'heal' } as const]] : []),
    ...onNodes,
    ...onMessages,
  ];
}
