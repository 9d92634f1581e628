/** Raft properties of the optional election features: PreVote (R15) and CheckQuorum (R16). */
import type { NodeId, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { RaftParams } from '../protocol/types';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { PropertyAssumptionStatus, Violation, Property } from '../../../properties/types';
import { isMoreThanIdleHeartbeat } from './skipIdleHeartbeats';
import {
  getHandledMessage,
  isMajority,
  listClusterMembers,
  getNewLeaderTransition,
  getSentMessages,
  countQuorumProgress,
  getRaftNodeTransition,
} from './stateAccessors';
import type { RaftNodeTransition } from './stateAccessors';

export const preVoteProperty: Property = {
  id: 'R15',
  kind: 'MUST',
  isInternal: true,
  claim: 'With PreVote, a node starts a new term only if a majority would vote for it.',
  assumes: '',
  source: 'Raft thesis §9.6',
  subscribesTo: isMoreThanIdleHeartbeat,
  start: (run) => {
    /** Granted pre-votes, keyed by proposed term, voter and candidate. */
    const grantedPreVotes = createRewindableMap<string, true>();

    const checkVoterUnchanged = (
      step: Step,
      { node, before, after }: RaftNodeTransition,
    ): Violation | null => {
      if (getHandledMessage(step, 'PreVote') === null) return null;
      const isSame =
        before.stable.currentTerm === after.stable.currentTerm &&
        before.stable.votedFor === after.stable.votedFor &&
        before.role === after.role &&
        before.electionTimeoutUs === after.electionTimeoutUs;
      return isSame
        ? null
        : createViolation(step, formatClause`${node} changed its state in response to a PreVote`, [
            node,
          ]);
    };

    const checkWonPreVote = (
      step: Step,
      { node, before }: RaftNodeTransition,
    ): Violation | null => {
      const [request] = getSentMessages(step, 'RequestVote');
      if (request === undefined || !(step.params as RaftParams).preVote) return null;
      if (request.message.transfer === true) return null;
      const { term } = request.message;
      const yes = run.candidates.filter(
        (voter) => voter === node || grantedPreVotes.get(`${term} ${voter} ${node}`),
      );
      const quorum = countQuorumProgress(before.members, yes);
      if (isMajority(quorum)) return null;
      const why = formatClause`${node} started term ${term} with only ${quorum.have} of ${quorum.voters} pre-votes`;
      return createViolation(step, why, [node]);
    };

    return createStatefulChecker([grantedPreVotes], {
      see: (step) => {
        const transition = getRaftNodeTransition(step);
        if (transition === null) return null;
        for (const { to, message } of getSentMessages(step, 'PreVoteReply')) {
          if (message.granted)
            grantedPreVotes.set(`${message.term} ${transition.node} ${to}`, true);
        }
        return checkVoterUnchanged(step, transition) ?? checkWonPreVote(step, transition);
      },
    });
  },
};

/**
 * Tracks a leader's contact with its followers: when it was elected or last heard from a majority,
 * and which servers have replied since.
 */
interface Contact {
  readonly term: number;
  readonly sinceUs: Micros;
  readonly answered: readonly NodeId[];
}

export const checkQuorumProperty: Property = {
  id: 'R16',
  kind: 'IF',
  needsTimers: true,
  claim:
    'With CheckQuorum, a leader that loses contact with a majority steps down within twice the minimum election timeout.',
  assumes: 'No events are held manually, and the parameters do not change during the run.',
  source: 'etcd-io/raft, CheckQuorum',
  start: (run) => {
    const contacts = createRewindableMap<NodeId, Contact>();
    // Tracks disk writes that the user held back. They delay the node, although releasing one is
    // not marked as a manual event.
    const writesHeld = createRewindableValue(0);
    const disksSet = createRewindableValue(0);
    return createStatefulChecker([contacts, writesHeld, disksSet], {
      see: (step, facts) => {
        for (const fact of facts) {
          // Restart the measurement: a pause also delayed the node's timers, and a clock change
          // makes the elapsed local time meaningless.
          if (fact.fact === 'resumed' || fact.fact === 'clock') contacts.delete(fact.node);
          if (fact.fact === 'holding' && fact.kinds.includes('writes')) writesHeld.now = 1;
          if (fact.fact === 'disk') disksSet.now = 1;
        }
        const transition = getRaftNodeTransition(step);
        if (transition === null || !(step.params as RaftParams).checkQuorum) return null;
        const { node, before, after } = transition;
        if (after.role !== 'leader') {
          contacts.delete(node);
          return null;
        }
        const nowUs = step.world.node(node).clock.localUs;
        const term = after.stable.currentTerm;
        const known = contacts.get(node);
        // A quorum check that was fired manually starts a new interval.
        const isForced = step.byHand && step.event.timer?.name === 'quorum';
        if (known?.term !== term || getNewLeaderTransition(step) !== null || isForced) {
          contacts.set(node, { term, sinceUs: nowUs, answered: [node] });
          return null;
        }
        const reply = getHandledMessage(step, 'AppendEntriesReply');
        let answered = known.answered;
        if (reply?.term === term && step.from !== null && !answered.includes(step.from)) {
          answered = [...answered, step.from];
        }
        // A server that has just joined counts as active, because it has had no chance to reply.
        if (after.members !== before.members) {
          const joined = listClusterMembers(after.members).filter(
            (id) => !listClusterMembers(before.members).includes(id),
          );
          answered = [...answered, ...joined];
        }
        if (isMajority(countQuorumProgress(after.members, answered))) {
          contacts.set(node, { term, sinceUs: nowUs, answered: [node] });
          return null;
        }
        if (answered !== known.answered) contacts.set(node, { ...known, answered });
        const { electionTimeoutUsMin, tickUs } = step.params as RaftParams;
        const timeLimitUs = 2 * (electionTimeoutUsMin + (tickUs ?? 0)) + run.writeUsMax;
        if (nowUs - known.sinceUs <= timeLimitUs) return null;
        const why = formatClause`${node} is still the leader although it has not heard from a majority for ${Math.round((nowUs - known.sinceUs) / 1000)} ms`;
        return createViolation(step, why, [node]);
      },
      assumed: (faultStats, world): PropertyAssumptionStatus => {
        if (faultStats.byHand + writesHeld.now > 0) {
          return { held: false, why: 'the timing of events was controlled manually' };
        }
        if (disksSet.now > 0) return { held: false, why: 'a disk was slow or stalled' };
        const held = world.paramHistory.length === 1;
        return { held, why: held ? '' : 'the parameters changed during the run' };
      },
    });
  },
};
