/**
 * Membership queries for algorithms whose cluster can change. Captions ignore nonmembers, and give
 * majority counts only if every node is a voter throughout the run.
 */
import type { NodeId, TranslatablePhrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { createNarrationPhrase } from './phraseFormat';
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
 * Creates a phrase about all candidates. They are "all nodes" only if the run has no other nodes,
 * such as a service's servers.
 */
export function describeAllCandidates({ world }: RunView, key: string): TranslatablePhrase {
  return createNarrationPhrase(world.ids.length > world.candidates.length ? `${key}Eligible` : key);
}

/**
 * Returns the nodes in `ids` that were cluster members after `events` events, according to their own role.
 */
export function filterClusterMembers(
  { algorithm }: RunView,
  history: RunHistory,
  events: number,
  ids: readonly NodeId[],
): readonly NodeId[] {
  const { roles } = algorithm.presentation;
  return ids.filter((id) => roles[history.node(id).role.after(events)]?.outside !== true);
}
