/**
 * Describes the state of the cluster in one sentence: the leader and who follows it, or why there
 * is none. Uses recorded facts, so it works for any time in the run.
 */
import type { NodeId, TranslatablePhrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import { describePartitionedLeader } from './partitionedLeaderCaption';
import { countAgreement } from './countAgreement';
import { createPhraseWithTerm } from './electionRoundLabels';
import { getRunHistory } from './runHistoryIndex';
import type { SelfDeclaredLeader, RunHistory } from './runHistoryIndex';
import { describeLeaderConflict } from './leaderConflictCaptions';
import { hasBeenLeaderInTerm, isNewlyElected } from './newlyElectedLeader';
import {
  areAllNodesVoters,
  describeAllCandidates,
  filterClusterMembers,
} from './clusterMembershipQueries';
import { getCoordinationServers } from './coordinationServiceCaptions';
import {
  NARRATION_NAMESPACE,
  formatNameList,
  createNarrationPhrase,
  markAsTranslationKey,
} from './phraseFormat';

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
  const history = getRunHistory(run);
  const live = getLiveCandidates(run, history, events);
  if (live.length === 0) return describeAllCandidates(run, 'stateAllDown');
  const believers = history.believers.after(events);
  const [first, second] = believers;
  if (first === undefined) return describeLeaderlessCluster(run, history, events, live);
  if (second !== undefined) {
    // At least two nodes claim leadership here, so the fallback phrase is never used.
    return describeLeaderConflict(run, events) ?? createNarrationPhrase('stateNobody');
  }
  const isEstablished = history.leaderships.after(events).some(({ node }) => node === first.node);
  return isEstablished
    ? describeEstablishedLeader(run, history, events, live, first)
    : describeUnestablishedLeader(run, history, events, live, first);
}

function describeEstablishedLeader(
  run: RunView,
  history: RunHistory,
  events: number,
  live: readonly NodeId[],
  claim: SelfDeclaredLeader,
): TranslatablePhrase {
  const { node, attempt } = claim;
  const describeLeader = (key: string, values = {}): TranslatablePhrase =>
    createPhraseWithTerm(run, key, attempt, { node, ...values });
  if (history.node(node).paused.after(events)) return describeLeader('statePausedLeader');
  if (run.world.candidates.length === 1) {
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

/**
 * Describes a node that believes it is the leader but lacks the support that the algorithm
 * requires, such as a majority.
 */
function describeUnestablishedLeader(
  run: RunView,
  history: RunHistory,
  events: number,
  live: readonly NodeId[],
  claim: SelfDeclaredLeader,
): TranslatablePhrase {
  const { node, attempt } = claim;
  if (isNewlyElected(run, node, events))
    return createPhraseWithTerm(run, 'stateElected', attempt, { node });
  const total = run.world.candidates.length;
  const needed = Math.floor(total / 2) + 1;
  const reached = history.countReachable(node, events);
  if (run.algorithm.leadershipRule === 'majority' && reached < needed && areAllNodesVoters(run)) {
    return createPhraseWithTerm(run, 'stateMinority', attempt, { node, reached, total, needed });
  }
  if (run.algorithm.leadershipRule === 'majority' && hasBeenLeaderInTerm(run, claim, events)) {
    return createPhraseWithTerm(run, 'stateLostMajority', attempt, { node });
  }
  if (run.algorithm.leadershipRule === 'granted') {
    return createNarrationPhrase(
      getCoordinationServers(run).length > 0 ? 'stateUnbacked' : 'stateLapsed',
      { node },
    );
  }
  const count = live.filter((id) => history.node(id).belief.after(events).leader === node).length;
  if (count === 1) return createPhraseWithTerm(run, 'stateUnheardByAll', attempt, { node });
  return createPhraseWithTerm(run, 'stateUnheard', attempt, countAgreement(run, node, events));
}

/** Returns true if an election is in progress and some node has already tried to win it. */
function hasElectionAttempt(run: RunView, history: RunHistory, events: number): boolean {
  const open = run.elections.findLast(({ startEvent }) => startEvent < events);
  if (open === undefined || (open.endEvent !== null && open.endEvent < events)) return false;
  return history.factsIn(open.startEvent, events).some(({ fact }) => fact === 'attempt');
}

/** Returns the sentence that explains how a candidate wins the election. */
function getWinCondition(run: RunView): string {
  if ('toWin' in run.algorithm.presentation.texts.en) return markAsTranslationKey('toWin');
  return markAsTranslationKey(
    `${NARRATION_NAMESPACE}:${getCoordinationServers(run).length > 0 ? 'serversDecide' : 'undecided'}`,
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
    if (hasElectionAttempt(run, history, events))
      return createNarrationPhrase('stateChoosing', { how: getWinCondition(run) });
    // A program need not say when it starts an election.
    if (run.algorithm.program !== undefined) return createNarrationPhrase('stateLeaderless');
    // Clients of a coordination service open a session or read its state long before they request
    // leadership, so avoid saying that nothing has started.
    if (run.algorithm.presentation.layout === 'tiers') return createNarrationPhrase('stateVacant');
    // Messages of an earlier election can still be in flight.
    const isFirst = (history.attemptEvents[0] ?? events) >= events;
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
