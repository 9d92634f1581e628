/**
 * Describes a sole leader during a network partition: which nodes cannot reach it, and whether they
 * are too few to elect another. Uses recorded facts, so it works for any time in the run.
 */
import type { NodeId, TranslatablePhrase } from '../../engine/protocol';
import { listServers, needsQuorum } from '../../measure/clusterStatus';
import type { RunView } from '../../session/types';
import { createPhraseWithTerm } from '../rounds/electionRoundLabels';
import { getRunHistory } from '../runHistoryIndex';
import type { SelfDeclaredLeader } from '../runHistoryIndex';
import { areAllNodesVoters } from '../clusterMembershipQueries';
import { formatNameList } from '../phraseFormat';

/**
 * Returns a phrase naming the live nodes that cannot communicate with the leader (or with the
 * servers that granted its leadership), or null if there are none.
 */
export function describePartitionedLeader(
  run: RunView,
  { node, attempt }: SelfDeclaredLeader,
  live: readonly NodeId[],
  events: number,
): TranslatablePhrase | null {
  const history = getRunHistory(run);
  const servers = listServers(run);
  const sources = servers.length > 0 ? servers : [node];
  const isCutOff = (id: NodeId): boolean =>
    !sources.some((to) => history.linked(id, to, events) && history.linked(to, id, events));
  const unreachable = live.filter((id) => id !== node && isCutOff(id));
  const count = unreachable.length;
  if (count === 0) return null;
  const total = run.world.candidates.length;
  const isMinority =
    count <= total / 2 &&
    unreachable.every((id) => history.countReachable(id, events) <= total / 2);
  const needsMajority = needsQuorum(run.algorithm) && areAllNodesVoters(run);
  const key = isMinority && needsMajority ? 'stateApartFew' : 'stateApart';
  const values = {
    node,
    others: formatNameList(unreachable),
    whom: formatNameList(servers) || 'it',
    count,
    total,
  };
  return createPhraseWithTerm(run, key, attempt, values);
}
