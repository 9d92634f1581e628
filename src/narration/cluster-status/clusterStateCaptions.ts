/**
 * Describes the state of the cluster in one sentence: the leader and who follows it, or why there
 * is none. Uses recorded facts, so it works for any time in the run.
 */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';
import { hasPrimary, listServers, needsQuorum } from '../../measure/clusterStatus';
import { countChanges, getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { describePartitionedLeader } from './partitionedLeaderCaption';
import { describeOneWayLinks } from './oneWayLinks';
import { countAgreement } from './countAgreement';
import { createPhraseWithTerm } from '../rounds/electionRoundLabels';
import { getRunHistory } from '../runHistoryIndex';
import type { SelfDeclaredLeader, RunHistory } from '../runHistoryIndex';
import { describeLeaderConflict } from './leaderConflictCaptions';
import { hasBeenLeaderInTerm, isNewlyElected } from '../key-events/newlyElectedLeader';
import {
  areAllNodesVoters,
  describeAllCandidates,
  filterClusterMembers,
} from '../clusterMembershipQueries';
import { findWorkingLeader } from './workingLeader';
import {
  NARRATION_NAMESPACE,
  formatNameList,
  createNarrationPhrase,
  markAsTranslationKey,
} from '../phraseFormat';

/** Returns the candidates that are up. Nonmembers are included only if no member is up. */
function getLiveCandidates(run: RunView, history: RunHistory, events: number): readonly NodeId[] {
  const live = run.world.candidates.filter((id) => history.node(id).up.after(events));
  const members = filterClusterMembers(run, history, events, live);
  return members.length === 0 ? live : members;
}

/** Describes the cluster at `us`. The run must already be simulated up to that time. */
export function describeClusterState(run: RunView, us: Micros): TranslatablePhrase {
  // The playhead can stop between events that share a timestamp.
  const events = us === run.playhead.us ? run.playhead.event : run.trace.countAt(us);
  return describeClusterStateAfter(run, events);
}

export function describeClusterStateAfter(run: RunView, events: number): TranslatablePhrase {
  const history = getRunHistory(run);
  const live = getLiveCandidates(run, history, events);
  if (live.length === 0) return describeAllCandidates(run, 'stateAllDown');
  const [claim] = history.believers.after(events);
  if (claim === undefined) return describeLeaderlessCluster(run, history, events, live);
  const { node, attempt } = claim;
  const conflict = describeLeaderConflict(run, events);
  if (conflict !== null) return conflict;
  if (history.node(node).paused.after(events))
    return createNarrationPhrase('statePausedLeader', { node });
  if (isNewlyElected(run, node, events))
    return createPhraseWithTerm(run, 'stateElected', attempt, { node });
  return findWorkingLeader(run, events) === node
    ? describeWorkingLeader(run, history, events, live, claim)
    : describeClaimant(run, history, events, claim);
}

function describeWorkingLeader(
  run: RunView,
  history: RunHistory,
  events: number,
  live: readonly NodeId[],
  claim: SelfDeclaredLeader,
): TranslatablePhrase {
  const { node, attempt } = claim;
  const describeLeader = (key: string, values = {}): TranslatablePhrase =>
    createPhraseWithTerm(run, key, attempt, { node, ...values });
  const { working, conflicting } = getStatusAfter(run.statusChanges, events);
  if (hasPrimary(run) && conflicting.length > 0)
    return createNarrationPhrase('stateTwoPrimaries', {
      node,
      clients: formatNameList(conflicting),
    });
  if (working === null) return createNarrationPhrase('stateNoPrimary', { node });
  if (run.world.candidates.length === 1 || run.algorithm.onlyLeaderKnows?.(run.params)) {
    const { leadsBy } = run.algorithm.presentation;
    return leadsBy
      ? createNarrationPhrase('leadsBy', { node, why: markAsTranslationKey(leadsBy) })
      : describeLeader('stateAlone');
  }
  const up = run.world.candidates.filter((id) => history.node(id).up.after(events));
  const partitioned = describePartitionedLeader(run, claim, up, events);
  if (partitioned !== null) return partitioned;
  const others = live.filter((id) => history.node(id).belief.after(events).leader !== node);
  if (others.length === 1) return describeLeader('stateAllButOne', { other: others[0] ?? '' });
  if (others.length > 1) return describeLeader('stateAllBut', { others: formatNameList(others) });
  if (history.cuts.after(events).size > 0) return describeLeader('stateAgreedCut');
  const areAllUp =
    live.length === filterClusterMembers(run, history, events, run.world.candidates).length;
  return describeLeader(areAllUp ? 'stateAgreed' : 'stateAgreedUp');
}

const isMinority = (run: RunView, count: number): boolean =>
  needsQuorum(run.algorithm) && 2 * count <= run.world.candidates.length && areAllNodesVoters(run);

/** True if the node exchanges messages with too few nodes to lead, or with not all live servers of its service. */
export function isIsolated(run: RunView, node: NodeId, events: number): boolean {
  const history = getRunHistory(run);
  const isUp = (id: NodeId): boolean => history.node(id).up.after(events);
  const reached = history.countReachable(node, events);
  return (
    listServers(run).some((id) => isUp(id) && !history.canTalk(node, id, events)) ||
    isMinority(run, reached) ||
    2 * reached <= run.world.candidates.filter(isUp).length
  );
}

/** Describes the only node that believes it is the leader, while it is not a working leader. */
function describeClaimant(
  run: RunView,
  history: RunHistory,
  events: number,
  claim: SelfDeclaredLeader,
): TranslatablePhrase {
  const { algorithm, statusChanges, world } = run;
  const { node, attempt } = claim;
  const describe = (key: string, values = {}): TranslatablePhrase =>
    createPhraseWithTerm(run, key, attempt, { node, ...values });
  const isGranted = algorithm.leadershipRule === 'granted';
  const isEstablished = history.leaderships.after(events).some((one) => one.node === node);
  const change = statusChanges[countChanges(statusChanges, events) - 1];
  const links = describeOneWayLinks(run, node, events);
  if (isGranted && listServers(run).length > 0) {
    if (!isEstablished) return createNarrationPhrase('stateUnbacked', { node });
    return links === null
      ? createNarrationPhrase('stateUnserved', { node })
      : describe('stateOneWay', { links });
  }
  if (isGranted && (!isEstablished || change?.stale.includes(node)))
    return createNarrationPhrase('stateLapsed', { node });
  const reached = history.countReachable(node, events);
  const total = world.candidates.length;
  const needed = Math.floor(total / 2) + 1;
  const up = world.candidates.filter((id) => history.node(id).up.after(events));
  if (links !== null && isIsolated(run, node, events)) return describe('stateOneWay', { links });
  if (isMinority(run, reached)) return describe('stateMinority', { reached, total, needed });
  // A lease is held from the moment of the win, before any other node knows of it.
  if (isGranted && (change?.event ?? 0) <= claim.since) return describe('stateElected');
  if (algorithm.leadershipRule === 'majority' && hasBeenLeaderInTerm(run, claim, events))
    return describe('stateLostMajority');
  if (2 * reached <= up.length) return describe('stateCutOff', { reached, total: up.length });
  return up.some((id) => id !== node && history.node(id).belief.after(events).leader === node)
    ? describe('stateUnheard', countAgreement(run, node, events))
    : describe('stateUnheardByAll');
}

/** Returns the sentence that explains how a candidate wins the election. */
function getWinCondition(run: RunView): string {
  if ('toWin' in run.algorithm.presentation.texts.en) return markAsTranslationKey('toWin');
  return markAsTranslationKey(
    `${NARRATION_NAMESPACE}:${listServers(run).length > 0 ? 'serversDecide' : 'undecided'}`,
  );
}

function describeLeaderlessCluster(
  run: RunView,
  history: RunHistory,
  events: number,
  live: readonly NodeId[],
): TranslatablePhrase {
  const { roles } = run.algorithm.presentation;
  const campaigning = live.filter((id) => {
    const glyph = roles[history.node(id).role.after(events)]?.glyph;
    return glyph === 'hand' || glyph === 'electing';
  });
  if (campaigning.length > 0) {
    const key = campaigning.length === 1 ? 'stateCandidate' : 'stateCandidates';
    return createNarrationPhrase(key, {
      nodes: formatNameList(campaigning),
      how: getWinCondition(run),
    });
  }
  const leaders = new Set<NodeId>();
  for (const id of live) {
    const { leader } = history.node(id).belief.after(events);
    if (leader !== null) leaders.add(leader);
  }
  const [leader] = leaders;
  if (leader === undefined) {
    const open = run.elections.findLast(({ startEvent }) => startEvent < events);
    if (open && (open.endEvent ?? events) >= events && history.hasAttempt(open.startEvent, events))
      return createNarrationPhrase('stateChoosing', { how: getWinCondition(run) });
    // A program need not say when it starts an election.
    if (run.algorithm.program !== undefined) return createNarrationPhrase('stateLeaderless');
    // Clients of a coordination service open a session or read its state long before they request
    // leadership, so avoid saying that nothing has started.
    if (run.algorithm.presentation.store) return createNarrationPhrase('stateVacant');
    // Messages of an earlier election can still be in flight.
    const isFirst = !history.hasAttempt(0, events);
    return createNarrationPhrase(isFirst ? 'stateNobody' : 'stateNobodyAgain');
  }
  if (leaders.size > 1)
    return createNarrationPhrase('stateStale', { leaders: formatNameList([...leaders]) });
  const followers = live.filter((id) => history.node(id).belief.after(events).leader === leader);
  const nodes = formatNameList(followers);
  const isUp = history.node(leader).up.after(events);
  if (followers.length === 1) {
    return createNarrationPhrase(isUp ? 'stateOneBelieves' : 'stateOneBelievesDown', {
      node: nodes,
      leader,
    });
  }
  return createNarrationPhrase(isUp ? 'stateSomeBelieve' : 'stateSomeBelieveDown', {
    nodes,
    leader,
  });
}
