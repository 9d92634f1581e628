/**
 * Predicts how each server would answer a candidate's RequestVote. Of several reasons to refuse, an
 * outdated log is given first, because it also holds in later terms. Loaded on demand.
 */
import type {
  NodeId,
  TranslatablePhrase,
  VotePrediction,
  VotePredictor,
  WorldView,
} from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { countVoters, getKnownMembers, isVoter } from '../protocol/configuration';
import { isExemptAsOwnLeader } from '../protocol/election';
import { getLastIndex, getLastTerm, isUpToDate } from '../protocol/log';
import { hasRecentLeaderContact } from '../protocol/timers';
import type { Log, RaftParams, RaftState } from '../protocol/types';

const texts = {
  'raftVote.running': '{{candidate, Node}} is a candidate in term {{term}}.',
  'raftVote.ifStarted': 'If {{candidate, node}} started an election now, for term {{term}}:',
  'raftVote.ifLeaderRan': '{{candidate, Node}} is the leader. If it ran again, for term {{term}}:',
  'raftVote.ifRestarted':
    'If {{candidate, node}} restarted and started an election for term {{term}}:',
  'raftVote.self': 'Votes for itself',
  'raftVote.notVoter': 'Is not a voting member',
  'raftVote.granted': 'Has voted for {{candidate, node}} in term {{term}}',
  'raftVote.refused': 'Has refused its vote in term {{term}}',
  'raftVote.down': 'Is down',
  'raftVote.paused': 'Is paused',
  'raftVote.unreachable': 'Is partitioned from {{candidate, node}}',
  'raftVote.hasLeader': 'Recently heard from leader {{leader}}',
  'raftVote.isLeader': 'Is the leader, and supports no candidate',
  'raftVote.laterTerm': 'Is already in term {{own}}',
  'raftVote.votedForOther': 'Already voted for {{other, node}} in term {{term}}',
  'raftVote.termHadLeader': 'Term {{term}} already had a leader',
  'raftVote.lowerLastTerm': 'Its last term is lower ({{own}} < {{asked}})',
  'raftVote.higherLastTerm': 'Its last term is higher ({{own}} > {{asked}})',
  'raftVote.shorter': 'Same last term, shorter log ({{own}} < {{asked}})',
  'raftVote.longer': 'Same last term, longer log ({{own}} > {{asked}})',
  'raftVote.equal': 'Same last term and log length',
  'raftVote.wins': '{{candidate, Node}} can win.',
  'raftVote.loses': '{{candidate, Node}} cannot win this election.',
  'raftVote.winsLater': '{{candidate, Node}} cannot win term {{term}}, but can win a later term.',
  'raftVote.outside': '{{candidate, Node}} is not a voting member.',
};

type Values = NonNullable<TranslatablePhrase['values']>;
type Answer = readonly [isGranted: boolean, reason: string, values?: Values];

function getState(world: WorldView, node: NodeId): RaftState {
  const state = world.part(node, 'raft') as RaftState;
  return world.node(node).up ? state : { ...state, members: getKnownMembers(state) };
}

/** The election restriction (Raft §5.4.1). The protocol decides, and this only explains the decision. */
function compareLogs(own: Log, asked: Log): Answer {
  const isGranted = isUpToDate(getLastIndex(asked), getLastTerm(asked), own);
  const terms = { own: getLastTerm(own), asked: getLastTerm(asked) };
  if (terms.own !== terms.asked)
    return [isGranted, isGranted ? 'lowerLastTerm' : 'higherLastTerm', terms];
  const lengths = { own: getLastIndex(own), asked: getLastIndex(asked) };
  if (lengths.own === lengths.asked) return [isGranted, 'equal'];
  return [isGranted, isGranted ? 'shorter' : 'longer', lengths];
}

/** True if CheckQuorum, a leader lease or PreVote makes the voter stay with its current leader. */
function staysWithLeader(world: WorldView, voter: NodeId, candidate: NodeId): boolean {
  const own = getState(world, voter);
  if (own.leaderHint === null || isExemptAsOwnLeader(own, candidate, getParams(world, voter)))
    return false;
  // The leader's chosen successor is exempt.
  if (getState(world, own.leaderHint).transferee === candidate) return false;
  const { checkQuorum, leaderLease } = getParams(world, voter);
  const needsPreVote =
    getState(world, candidate).role !== 'candidate' &&
    getParams(world, candidate).preVote &&
    getParams(world, voter).preVoteReading === 'thesis';
  return (
    (checkQuorum || leaderLease || needsPreVote) &&
    hasRecentLeaderContact(own, world.node(voter).clock.localUs, getParams(world, voter))
  );
}

function getParams(world: WorldView, node: NodeId): RaftParams {
  return world.node(node).params as RaftParams;
}

function predictAnswer(world: WorldView, voter: NodeId, candidate: NodeId, term: number): Answer {
  const asker = getState(world, candidate);
  if (!isVoter(asker.members, voter)) return [false, 'notVoter'];
  if (voter === candidate) return [true, 'self'];
  const own = getState(world, voter);
  const { currentTerm, votedFor, log } = own.stable;
  const isRunning = asker.role === 'candidate' && term === asker.stable.currentTerm;
  const reply = isRunning ? getOwnProperty(asker.votes, voter) : undefined;
  if (reply === true) return [true, 'granted'];
  const { up, paused } = world.node(voter);
  if (!up) return [false, 'down'];
  if (paused) return [false, 'paused'];
  if (!world.linked(candidate, voter) || !world.linked(voter, candidate))
    return [false, 'unreachable'];
  const answer = compareLogs(log, asker.stable.log);
  if (!answer[0]) return answer;
  if (term > currentTerm && staysWithLeader(world, voter, candidate))
    return [
      false,
      own.role === 'leader' ? 'isLeader' : 'hasLeader',
      { leader: own.leaderHint ?? '' },
    ];
  if (term < currentTerm) return [false, 'laterTerm', { own: currentTerm }];
  if (term === currentTerm && votedFor !== null && votedFor !== candidate) {
    // A scenario's initial leader or logs imply such votes, although the user never entered them.
    const hadLeader =
      own.leaderHint === votedFor || getLastTerm(getState(world, votedFor).stable.log) === term;
    return hadLeader ? [false, 'termHadLeader'] : [false, 'votedForOther', { other: votedFor }];
  }
  return reply === false ? [false, 'refused'] : answer;
}

/**
 * The term that a candidate asks for once it has learned the others' terms. It never learns the term
 * of a server that ignores its pre-votes and sends nothing but pre-votes itself.
 */
function findNewTerm(world: WorldView, servers: readonly NodeId[], candidate: NodeId): number {
  const getTerm = (node: NodeId): number => getState(world, node).stable.currentTerm;
  const sendsOnlyPreVotes = (node: NodeId): boolean =>
    getParams(world, node).preVote && !['leader', 'candidate'].includes(getState(world, node).role);
  const reachable = servers.filter((node) => world.node(node).up && world.linked(node, candidate));
  let term = getTerm(candidate) + 1;
  for (const voter of reachable.sort((a, b) => getTerm(a) - getTerm(b))) {
    const isIgnored = getParams(world, voter).ignoreStalePreVote && term < getTerm(voter);
    if (!isIgnored || ![candidate, voter].every(sendsOnlyPreVotes))
      term = Math.max(term, getTerm(voter) + 1);
  }
  return term;
}

function canWinNewTerm(
  world: WorldView,
  servers: readonly NodeId[],
  candidate: NodeId,
  learnsAllTerms = false,
): boolean {
  const { members } = getState(world, candidate);
  const term = learnsAllTerms ? Infinity : findNewTerm(world, servers, candidate);
  const { have, needed } = countVoters(
    members,
    (voter) => servers.includes(voter) && predictAnswer(world, voter, candidate, term)[0],
  );
  return isVoter(members, candidate) && have >= needed;
}

function predict(world: WorldView, servers: readonly NodeId[], candidate: NodeId): VotePrediction {
  const { role, stable, members } = getState(world, candidate);
  const isRunning = role === 'candidate';
  const term = stable.currentTerm + (isRunning ? 0 : 1);
  const createPhrase = (name: string, values: Values = {}): TranslatablePhrase => ({
    key: `raftVote.${name}`,
    values: { candidate, term, ...values },
  });
  const votes = servers.map((node) => {
    const [isGranted, reason, values] = predictAnswer(world, node, candidate, term);
    return { node, isGranted, reason: createPhrase(reason, values) };
  });
  const { have: granted, needed } = countVoters(members, (voter) =>
    votes.some(({ node, isGranted }) => node === voter && isGranted),
  );
  const mayCampaign = isRunning || isVoter(members, candidate);
  const canWin = mayCampaign && granted >= needed;
  const condition = role === 'leader' ? 'ifLeaderRan' : 'ifStarted';
  const premise = isRunning ? 'running' : world.node(candidate).up ? condition : 'ifRestarted';
  const defeat = canWinNewTerm(world, servers, candidate) ? 'winsLater' : 'loses';
  const outcome = canWin ? 'wins' : mayCampaign ? defeat : 'outside';
  return {
    premise: createPhrase(premise),
    votes,
    granted,
    needed,
    canWin,
    outcome: createPhrase(outcome),
  };
}

export const votePredictor: VotePredictor = {
  predict,
  canWinNewTerm,
  isCandidate: (state) => ['candidate', 'precandidate'].includes((state as RaftState).role),
  texts,
};
