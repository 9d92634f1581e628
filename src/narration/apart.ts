/**
 * Describes a sole leader during a network partition: which nodes cannot reach it, and whether they
 * are too few to elect another. Uses recorded facts, so it works for any time in the run.
 */
import type { NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { attemptPhrase } from './attempts';
import { chronicleOf } from './chronicle';
import type { Believer } from './chronicle';
import { allVote } from './members';
import { serversOf } from './service';
import { list } from './words';

/**
 * Returns a phrase naming the live nodes that cannot communicate with the leader (or with the
 * servers that granted its leadership), or null if there are none.
 */
export function ledApart(
  run: RunView,
  { node, attempt }: Believer,
  live: readonly NodeId[],
  events: number,
): Phrase | null {
  const chronicle = chronicleOf(run);
  const servers = serversOf(run);
  const sources = servers.length > 0 ? servers : [node];
  const isApart = (id: NodeId): boolean =>
    !sources.some((to) => chronicle.linked(id, to, events) && chronicle.linked(to, id, events));
  const away = live.filter((id) => id !== node && isApart(id));
  const count = away.length;
  if (count === 0) return null;
  const total = run.world.candidates.length;
  const isFew = count <= total / 2 && away.every((id) => chronicle.reach(id, events) <= total / 2);
  const isCounted = run.algorithm.mandate === 'majority' && allVote(run);
  const key = isFew && isCounted ? 'stateApartFew' : 'stateApart';
  const values = { node, others: list(away), whom: list(servers) || 'it', count, total };
  return attemptPhrase(run, key, attempt, values);
}
