/**
 * Describes nodes that each believe they are the leader, and why the stale one has not stepped
 * down. Every reason is derived from the run: a cut link, a pause, or that no message could have
 * informed the node.
 */
import type { TranslatablePhrase } from '../../engine/protocol';
import { electsOnlyOnce } from '../../lib/electsOnlyOnce';
import { listServers } from '../../measure/clusterStatus';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { hasEdge } from '../../lib/graphs/graphSearch';
import { createPhraseWithTerm, getTermLabelKey } from '../rounds/electionRoundLabels';
import { getRunHistory } from '../runHistoryIndex';
import type { SelfDeclaredLeader } from '../runHistoryIndex';
import { getLeaderClaimPropagation } from '../key-events/leaderClaimPropagation';
import { areAllNodesVoters } from '../clusterMembershipQueries';
import { findWorkingLeader } from './workingLeader';
import { formatNameList, createNarrationPhrase } from '../phraseFormat';

/**
 * Selects the wording for the first clause of a caption about two leaders. That clause describes
 * the newer leader.
 */
export type LeaderConflictOpeningClause = 'takes' | 'restarts' | 'leads' | 'believes';

/**
 * The reason why the stale leader has not stepped down. Forms the last part of the template key.
 */
type ConflictReason =
  | 'Partitioned'
  | 'OneWay'
  | 'Paused'
  | 'Stuck'
  | 'Untold'
  | 'Yet'
  | 'Asleep'
  | 'Lost'
  | 'Plain';

interface ConflictPair {
  /**
   * The newer of the two leaders: the one with the higher term or ballot, or else the one that
   * claimed leadership last.
   */
  readonly ahead: SelfDeclaredLeader;
  readonly behind: SelfDeclaredLeader;
}

function orderClaims(
  run: RunView,
  [first, second]: readonly SelfDeclaredLeader[],
): ConflictPair | null {
  if (first === undefined || second === undefined) return null;
  const isNumbered =
    getTermLabelKey(run) !== null && first.attempt !== null && second.attempt !== null;
  const firstIsAhead = isNumbered && (first.attempt ?? 0) > (second.attempt ?? 0);
  return firstIsAhead ? { ahead: first, behind: second } : { ahead: second, behind: first };
}

function findConflictReason(
  run: RunView,
  { ahead, behind }: ConflictPair,
  events: number,
): ConflictReason {
  const history = getRunHistory(run);
  const propagation = getLeaderClaimPropagation(run, ahead, getTermLabelKey(run) !== null);
  const isPaused = history.node(behind.node).paused.after(events);
  if (propagation.canKnow(behind.node, events)) {
    const hasLostLeadership = history.leaderships
      .after(events)
      .every(({ node }) => node !== behind.node);
    if (run.algorithm.leadershipRule !== 'granted' || !hasLostLeadership) return 'Plain';
    return isPaused ? 'Asleep' : 'Lost';
  }
  // With a service, the news comes from a server, and the stale leader may ignore it.
  const servers = listServers(run);
  const isServed = servers.some((id) => history.linked(id, behind.node, events));
  if (!isServed && !history.linked(ahead.node, behind.node, events)) {
    if (!history.linked(behind.node, ahead.node, events)) return 'Partitioned';
    if (servers.length === 0 && hasEdge(run.world.topology, ahead.node, behind.node))
      return 'OneWay';
  }
  if (isPaused) return 'Paused';
  if (history.node(behind.node).diskStuck.after(events)) return 'Stuck';
  if (propagation.hasSentTo(behind.node, events)) return 'Yet';
  return servers.length > 0 ? 'Plain' : 'Untold';
}

/**
 * Describes the nodes that believe they are the leader after `events` events, or returns null if
 * there are fewer than two. By default, `opening` depends on whether the newer leader is
 * working.
 */
export function describeLeaderConflict(
  run: RunView,
  events: number,
  opening?: LeaderConflictOpeningClause,
): TranslatablePhrase | null {
  const history = getRunHistory(run);
  const believers = history.believers.after(events);
  const { conflicting } = getStatusAfter(run.statusChanges, events);
  const isSplit = believers.filter(({ node }) => conflicting.includes(node)).length > 1;
  if (believers.length > 2) {
    const nodes = formatNameList(believers.map(({ node }) => node));
    return createNarrationPhrase(isSplit ? 'manySplit' : 'manyLeaders', { nodes });
  }
  const pair = orderClaims(run, believers);
  if (pair === null) return null;
  const { ahead, behind } = pair;
  const working = findWorkingLeader(run, events);
  const values = { node: ahead.node, other: behind.node };
  // Neither leader is stale if there is only one election, or if a deliberate bug gives one term two.
  if (
    electsOnlyOnce(run.algorithm) ||
    (run.algorithm.bug !== undefined && ahead.attempt === behind.attempt)
  )
    return createPhraseWithTerm(run, 'rivalsSame', ahead.attempt, values);
  // A grant says which of two active leaders is the right one. A claim that is not established yet is
  // told as the event that `opening` names.
  const isGranted = run.algorithm.leadershipRule === 'granted';
  if (isSplit && !isGranted && (!opening || history.leaderships.after(events).length > 1)) {
    if (!areAllNodesVoters(run)) return createNarrationPhrase('rivalsSplitMembers', values);
    const reason = findConflictReason(run, pair, events);
    // The `Untold` sentence calls the leaders connected, which takes both directions.
    const isOneWay = reason === 'Untold' && !history.linked(behind.node, ahead.node, events);
    return createNarrationPhrase(
      `rivalsSplit${isOneWay || reason === 'Stuck' ? 'Plain' : reason}`,
      values,
    );
  }
  // The node with the older term or ballot claimed leadership last, so the caption must not say
  // that it "still" believes it is the leader.
  if (behind.since > ahead.since) {
    const late = working === ahead.node ? 'rivalsLate' : 'rivalsLateBelieves';
    return createPhraseWithTerm(run, late, ahead.attempt, values);
  }
  // The service still backs the earlier leader, so that one is not the stale one.
  if (isGranted && working === behind.node)
    return createNarrationPhrase('rivalsLate', { node: behind.node, other: ahead.node });
  // Nor was a node the leader before if the two claims cross each other.
  const gapUs = run.trace.timeUs(ahead.since) - run.trace.timeUs(behind.since);
  if (opening === 'takes' && gapUs <= 2 * run.delayUs.max && getTermLabelKey(run) === null)
    return createNarrationPhrase('rivalsLateBelieves', { node: behind.node, other: ahead.node });
  const openingKey = opening ?? (working === ahead.node ? 'leads' : 'believes');
  const key = `rivals_${openingKey}_${findConflictReason(run, pair, events)}`;
  return createPhraseWithTerm(run, key, ahead.attempt, values);
}

/**
 * Returns a short description of conflicting leaders to append to another sentence, or null if
 * there is no conflict.
 */
export function describeLeaderConflictBriefly(
  run: RunView,
  events: number,
): TranslatablePhrase | null {
  const believers = getRunHistory(run).believers.after(events);
  const nodes = formatNameList(believers.map(({ node }) => node));
  if (believers.length < 2) return null;
  return createNarrationPhrase(believers.length > 2 ? 'manyLeaders' : 'rivalsBrief', { nodes });
}
