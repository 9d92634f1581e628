/**
 * Membership queries for algorithms whose cluster can change. Captions ignore nonmembers, and give
 * majority counts only if every node is a voter throughout the run.
 */
import type { NodeId, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { RunHistory } from './runHistoryIndex';

/**
 * Returns true if every node is a voter and the membership has never changed. Only then is a quorum
 * a majority of all nodes.
 */
export function areAllNodesVoters({ algorithm, commands, world }: RunView): boolean {
  const { aboutNodes } = algorithm.presentation;
  if (aboutNodes === undefined) return true;
  const isChanged = commands.some(
    ({ command, outcome }) =>
      command.do === 'act' && command.action in aboutNodes && outcome?.effect === 'done',
  );
  return !isChanged && (algorithm.voters?.(world, null) ?? null) === null;
}

/**
 * Returns the nodes in `ids` that were cluster members at time `us`, according to their own role.
 */
export function filterClusterMembers(
  { algorithm }: RunView,
  history: RunHistory,
  us: Micros,
  ids: readonly NodeId[],
): readonly NodeId[] {
  const { roles } = algorithm.presentation;
  return ids.filter((id) => roles[history.node(id).role.at(us)]?.outside !== true);
}
