/**
 * Describes the state of the cluster in one sentence: the leader and who follows it, or why there
 * is none. Uses recorded facts, so it works for any time in the run. Also describes individual
 * nodes.
 */
import type { Attempt, NodeId, NodeView, TranslatablePhrase, Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import { describePartitionedLeader } from './partitionedLeaderCaption';
import { createPhraseWithTerm } from './electionRoundLabels';
import { getRunHistory } from './runHistoryIndex';
import type { SelfDeclaredLeader, RunHistory } from './runHistoryIndex';
import { describeLeaderConflict } from './leaderConflictCaptions';
import { areAllNodesVoters, filterClusterMembers } from './clusterMembershipQueries';
import { getCoordinationServers } from './coordinationServiceCaptions';
import {
  NARRATION_NAMESPACE,
  formatNameList,
  createNarrationPhrase,
  markAsTranslationKey,
} from './phraseFormat';

/** A longer chain of messages is no longer the announcement of a win. */
const MAX_ANNOUNCEMENT_STEPS = 200;

/** Returns the candidates that are up at `us`. Nonmembers are included only if no member is up. */
function getLiveCandidates(run: RunView, history: RunHistory, us: Micros): readonly NodeId[] {
  const live = run.world.candidates.filter((id) => history.node(id).up.at(us));
  const members = filterClusterMembers(run, history, us, live);
  return members.length === 0 ? live : members;
}

/** Describes the cluster at `us`. The run must already be simulated up to that time. */
export function describeClusterState(run: RunView, us: Micros): TranslatablePhrase {
  const history = getRunHistory(run);
  const live = getLiveCandidates(run, history, us);
  if (live.length === 0) return createNarrationPhrase('stateAllDown');
  const believers = history.believers.at(us);
  const [first, second] = believers;
  if (first === undefined) return describeLeaderlessCluster(run, history, us, live);
  if (second !== undefined) {
    // At least two nodes claim leadership here, so the fallback phrase is never used.
    return (
      describeLeaderConflict(run, run.trace.countAt(us)) ?? createNarrationPhrase('stateNobody')
    );
  }
  const isEstablished = history.leaderships.at(us).some(({ node }) => node === first.node);
  return isEstablished
    ? describeEstablishedLeader(run, history, us, live, first)
    : describeUnestablishedLeader(run, history, us, live, first);
}

function describeEstablishedLeader(
  run: RunView,
  history: RunHistory,
  us: Micros,
  live: readonly NodeId[],
  claim: SelfDeclaredLeader,
): TranslatablePhrase {
  const { node, attempt } = claim;
  const describeLeader = (key: string, values = {}): TranslatablePhrase =>
    createPhraseWithTerm(run, key, attempt, { node, ...values });
  if (history.node(node).paused.at(us)) return describeLeader('statePausedLeader');
  if (run.world.candidates.length === 1) {
    const { leadsBy } = run.algorithm.presentation;
    return leadsBy
      ? createNarrationPhrase('leadsBy', { node, why: markAsTranslationKey(leadsBy) })
      : describeLeader('stateAlone');
  }
  const up = run.world.candidates.filter((id) => history.node(id).up.at(us));
  const partitioned = describePartitionedLeader(run, claim, up, run.trace.countAt(us));
  if (partitioned !== null) return partitioned;
  const others = live.filter((id) => history.node(id).belief.at(us).leader !== node);
  if (others.length === 1) return describeLeader('stateAllButOne', { other: others[0] ?? '' });
  if (others.length > 1) return describeLeader('stateAllBut', { others: formatNameList(others) });
  if (history.cuts.at(us).size > 0) return describeLeader('stateAgreedCut');
  const areAllUp =
    live.length === filterClusterMembers(run, history, us, run.world.candidates).length;
  return describeLeader(areAllUp ? 'stateAgreed' : 'stateAgreedUp');
}

/**
 * Returns true if the node was the established leader in this term or ballot at any time up to
 * `us`.
 */
export function hasBeenLeaderInTerm(
  run: RunView,
  node: NodeId,
  attempt: Attempt | null,
  us: Micros,
): boolean {
  return run.reigns.some(
    (period) => period.leader === node && period.attempt === attempt && period.fromUs <= us,
  );
}

/** True if a message that `event` sent, or one sent in response to it, is in flight after `events` events. */
function isNewsInFlight({ trace }: RunView, event: number, events: number): boolean {
  const senders = [event];
  for (const sender of senders) {
    const [first, end] = trace.event(sender).sends;
    for (let index = first; index < end; index++) {
      const { endedBy } = trace.sent(index);
      if (endedBy < 0 || endedBy >= events) return true;
      if (senders.length < MAX_ANNOUNCEMENT_STEPS) senders.push(endedBy);
    }
  }
  return false;
}

/**
 * Describes a node that believes it is the leader but lacks the support that the algorithm
 * requires, such as a majority.
 */
function describeUnestablishedLeader(
  run: RunView,
  history: RunHistory,
  us: Micros,
  live: readonly NodeId[],
  { node, attempt, since }: SelfDeclaredLeader,
): TranslatablePhrase {
  const total = run.world.candidates.length;
  const needed = Math.floor(total / 2) + 1;
  const reached = history.countReachable(node, run.trace.countAt(us));
  if (run.algorithm.leadershipRule === 'majority' && reached < needed && areAllNodesVoters(run)) {
    return createPhraseWithTerm(run, 'stateMinority', attempt, { node, reached, total, needed });
  }
  if (run.algorithm.leadershipRule === 'majority' && hasBeenLeaderInTerm(run, node, attempt, us)) {
    return createPhraseWithTerm(run, 'stateLostMajority', attempt, { node });
  }
  if (run.algorithm.leadershipRule === 'granted') {
    return createNarrationPhrase(
      getCoordinationServers(run).length > 0 ? 'stateUnbacked' : 'stateLapsed',
      { node },
    );
  }
  // A node has just won if no other live node knows of this term or ballot, or of a newer one.
  const isNewlyElected = live.every((id) => {
    const other = history.node(id).belief.at(us);
    return other.leader === node || (other.attempt ?? -1) < (attempt ?? 0);
  });
  if (isNewlyElected && isNewsInFlight(run, since, run.trace.countAt(us)))
    return createPhraseWithTerm(run, 'stateElected', attempt, { node });
  const count = live.filter((id) => history.node(id).belief.at(us).leader === node).length;
  if (count === 1) return createPhraseWithTerm(run, 'stateUnheardByAll', attempt, { node });
  return createPhraseWithTerm(run, 'stateUnheard', attempt, { node, count, total });
}

/** Returns true if an election is in progress at `us` and some node has already tried to win it. */
function hasElectionAttempt(run: RunView, history: RunHistory, us: Micros): boolean {
  const events = run.trace.countAt(us);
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
  us: Micros,
  live: readonly NodeId[],
): TranslatablePhrase {
  const { roles } = run.algorithm.presentation;
  const campaigning = live.filter((id) => {
    const glyph = roles[history.node(id).role.at(us)]?.glyph;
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
    const { leader } = history.node(id).belief.at(us);
    if (leader !== null) leaders.add(leader);
  }
  const [leader] = leaders;
  if (leader === undefined) {
    if (hasElectionAttempt(run, history, us))
      return createNarrationPhrase('stateChoosing', { how: getWinCondition(run) });
    // A program need not say when it starts an election.
    if (run.algorithm.program !== undefined) return createNarrationPhrase('stateLeaderless');
    // Clients of a coordination service open a session or read its state long before they request
    // leadership, so avoid saying that nothing has started.
    return createNarrationPhrase(
      run.algorithm.presentation.layout === 'tiers' ? 'stateVacant' : 'stateNobody',
    );
  }
  if (leaders.size > 1)
    return createNarrationPhrase('stateStale', { leaders: formatNameList([...leaders]) });
  const followers = live.filter((id) => history.node(id).belief.at(us).leader === leader);
  const nodes = formatNameList(followers);
  const isUp = history.node(leader).up.at(us);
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

/**
 * Describes a node at the playhead for screen readers, as short phrases to be joined with commas:
 * its role, term, believed leader and any impairments.
 */
export function describeNodeForScreenReader(
  run: RunView,
  id: NodeId,
): readonly TranslatablePhrase[] {
  const node = run.world.node(id);
  if (!node.up) return [createNarrationPhrase('nodeDown')];
  const { presentation } = run.algorithm;
  const phrases: TranslatablePhrase[] = [];
  const role = presentation.roles[node.role];
  if (role !== undefined)
    phrases.push(createNarrationPhrase('nodeRole', { role: markAsTranslationKey(role.word) }));
  const badge = (presentation.kinds?.[node.kind]?.badge ?? presentation.badge)(node.state);
  if (badge !== null) {
    phrases.push(
      createNarrationPhrase('nodeBadge', {
        word: markAsTranslationKey(badge.word),
        value: badge.value,
      }),
    );
  }
  const { leader } = node.belief;
  // A coordination service's server may have no leader of its own to follow.
  const hasBelief = node.candidate || leader !== null;
  if (!hasBelief) return [...phrases, ...describeNodeImpairments(node)];
  if (leader === null) phrases.push(createNarrationPhrase('nodeKnowsNobody'));
  else if (leader === id) phrases.push(createNarrationPhrase('nodeThinksItLeads'));
  else phrases.push(createNarrationPhrase('nodeFollows', { leader }));
  return [...phrases, ...describeNodeImpairments(node)];
}

/** Describes conditions that stop or delay a node: a pause, a disk write or clock drift. */
function describeNodeImpairments(node: NodeView): readonly TranslatablePhrase[] {
  const phrases: TranslatablePhrase[] = [];
  if (node.paused) phrases.push(createNarrationPhrase('nodePaused'));
  else if (node.writingUntilUs !== null) phrases.push(createNarrationPhrase('nodeWriting'));
  const { ppm } = node.clock;
  const rate = Math.abs(ppm) / 10_000;
  if (ppm !== 0)
    phrases.push(createNarrationPhrase(ppm > 0 ? 'nodeClockFast' : 'nodeClockSlow', { rate }));
  return phrases;
}
