/** Raft properties of the optional election features: PreVote (R15) and CheckQuorum (R16). */
import type { Micros, NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap, createRewindableValue } from '../../../properties/rewindableState';
import type { RaftParams } from '../protocol/types';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  countQuorum,
  getHandledMessage,
  getNewLeaderTransition,
  getSentMessages,
  getTransition,
  isMajority,
  listMembers,
} from './stateAccessors';
import type { Transition } from './stateAccessors';

export const preVote = defineProperty({
  id: 'R15',
  isInternal: true,
  claim: 'With PreVote, a node starts a new term only if a majority would vote for it.',
  source: 'Raft thesis §9.6',
  subscribesTo: isMoreThanIdleHeartbeat,
  memory: ({ candidates }) => ({
    candidates,
    /** Granted pre-votes, keyed by proposed term, voter and candidate. */
    granted: createRewindableMap<string, true>(),
  }),
  holds(step, { candidates, granted }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, before } = transition;
    for (const { to, message } of getSentMessages(step, 'PreVoteReply')) {
      if (message.granted) granted.set(`${message.term} ${node} ${to}`, true);
    }
    if (getHandledMessage(step, 'PreVote') !== null && !isVoterUnchanged(transition))
      return `${formatNode(node)} changed its state in response to a PreVote`;

    const [request] = getSentMessages(step, 'RequestVote');
    if (request === undefined || !(step.params as RaftParams).preVote) return true;
    const { term, transfer } = request.message;
    if (transfer === true) return true;
    const yes = candidates.filter((id) => id === node || granted.get(`${term} ${id} ${node}`));
    const quorum = countQuorum(before.members, yes);
    if (isMajority(quorum)) return true;
    return `${formatNode(node)} started term ${term} with only ${quorum.have} of ${quorum.voters} pre-votes`;
  },
});

function isVoterUnchanged({ before, after }: Transition): boolean {
  return (
    before.stable.currentTerm === after.stable.currentTerm &&
    before.stable.votedFor === after.stable.votedFor &&
    before.role === after.role &&
    before.electionTimeoutUs === after.electionTimeoutUs
  );
}

/**
 * Tracks a leader's contact with its followers: when it was elected or last heard from a majority,
 * and which servers have replied since.
 */
interface Contact {
  readonly term: number;
  readonly sinceUs: Micros;
  readonly answered: readonly NodeId[];
}

export const checkQuorum = defineProperty({
  id: 'R16',
  kind: 'IF',
  needsTimers: true,
  claim:
    'With CheckQuorum, a leader that loses contact with a majority steps down within twice the minimum election timeout.',
  assumes: 'No events are held manually, and the parameters do not change during the run.',
  source: 'etcd-io/raft, CheckQuorum',
  rules: ['L1'],
  memory: ({ writeUsMax }) => ({
    writeUsMax,
    contacts: createRewindableMap<NodeId, Contact>(),
    /**
     * Disk writes that the user held back delay the node, although releasing one is not marked as a
     * manual event.
     */
    wereWritesHeld: createRewindableValue(false),
    wasDiskSet: createRewindableValue(false),
  }),
  holds(step, { writeUsMax, contacts, wereWritesHeld, wasDiskSet }, facts) {
    for (const fact of facts) {
      // Restart the measurement: a pause also delayed the node's timers, and a clock change
      // makes the elapsed local time meaningless.
      if (fact.fact === 'resumed' || fact.fact === 'clock') contacts.delete(fact.node);
      if (fact.fact === 'holding' && fact.kinds.includes('writes')) wereWritesHeld.now = true;
      if (fact.fact === 'disk') wasDiskSet.now = true;
    }
    const transition = getTransition(step);
    if (transition === null || !(step.params as RaftParams).checkQuorum) return true;
    const { node, before, after } = transition;
    if (after.role !== 'leader') {
      contacts.delete(node);
      return true;
    }
    const nowUs = step.world.node(node).clock.localUs;
    const term = after.stable.currentTerm;
    const known = contacts.get(node);
    // A quorum check that was fired manually starts a new interval.
    const isForced = step.byHand && step.event.timer?.name === 'quorum';
    if (known?.term !== term || getNewLeaderTransition(step) !== null || isForced) {
      contacts.set(node, { term, sinceUs: nowUs, answered: [node] });
      return true;
    }
    const reply = getHandledMessage(step, 'AppendEntriesReply');
    let answered = known.answered;
    if (reply?.term === term && step.from !== null && !answered.includes(step.from)) {
      answered = [...answered, step.from];
    }
    // A server that has just joined counts as active, because it has had no chance to reply.
    if (after.members !== before.members) {
      const joined = listMembers(after.members).filter(
        (id) => !listMembers(before.members).includes(id),
      );
      answered = [...answered, ...joined];
    }
    if (isMajority(countQuorum(after.members, answered))) {
      contacts.set(node, { term, sinceUs: nowUs, answered: [node] });
      return true;
    }
    if (answered !== known.answered) contacts.set(node, { ...known, answered });
    const { electionTimeoutUsMin, tickUs } = step.params as RaftParams;
    const timeLimitUs = 2 * (electionTimeoutUsMin + (tickUs ?? 0)) + writeUsMax;
    if (nowUs - known.sinceUs <= timeLimitUs) return true;
    return `${formatNode(node)} is still the leader although it has not heard from a majority for ${Math.round((nowUs - known.sinceUs) / 1000)} ms`;
  },
  findUnmetAssumption({ wereWritesHeld, wasDiskSet }, faultStats, world) {
    if (faultStats.byHand > 0 || wereWritesHeld.now)
      return 'the timing of events was controlled manually';
    if (wasDiskSet.now) return 'a disk was slow or stalled';
    return world.paramHistory.length === 1 ? '' : 'the parameters changed during the run';
  },
});
