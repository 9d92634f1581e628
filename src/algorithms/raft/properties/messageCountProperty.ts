/**
 * Checks the number of messages that Raft's elections and heartbeats take (property R13). Checking
 * stops at the run's first fault.
 */
import type { Fact, NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { RaftParams } from '../protocol/types';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import { getHandledMessage, getSentMessages, getRaftNodeTransition } from './stateAccessors';

/** The candidate of one election and the number of requests and replies sent. */
interface ElectionTraffic {
  readonly candidate: NodeId;
  /**
   * True if the term has a second candidate. The message count of such an election is not checked.
   */
  readonly disputed: boolean;
  readonly requests: number;
  readonly replies: number;
}

interface CheckerState {
  /** The message counts of each election, keyed by term. */
  readonly ballots: RewindableMap<number, ElectionTraffic>;
  /**
   * Records whether at least one complete election, and at least one round of heartbeats, has been
   * counted.
   */
  readonly counted: RewindableMap<'elections' | 'rounds', true>;
}

function recordElectionMessages(
  { ballots, counted }: CheckerState,
  step: Step,
  term: number,
  more: { readonly requests: number; readonly replies: number; readonly others: number },
): Violation | null {
  const previous = ballots.get(term);
  const candidate = more.requests > 0 ? (step.node ?? '') : (previous?.candidate ?? '');
  const updated: ElectionTraffic = {
    candidate,
    disputed:
      previous?.disputed === true || (previous !== undefined && previous.candidate !== candidate),
    requests: (previous?.requests ?? 0) + more.requests,
    replies: (previous?.replies ?? 0) + more.replies,
  };
  ballots.set(term, updated);
  if (updated.disputed) return null;
  if (updated.requests > more.others || updated.replies > more.others) {
    const why = `the election for term ${term} took ${updated.requests} requests and ${updated.replies} replies among ${more.others + 1} servers`;
    return createViolation(step, why, [updated.candidate]);
  }
  if (updated.replies === more.others) counted.set('elections', true);
  return null;
}

/** With CheckQuorum or a leader lease, a server that knows a leader may ignore vote requests. */
function mayIgnoreVoteRequests(step: Step): boolean {
  const { checkQuorum, leaderLease } = step.params as RaftParams;
  const { before } = getRaftNodeTransition(step) ?? {};
  return (checkQuorum || leaderLease) && before !== undefined && before.leaderHint !== null;
}

function checkElectionMessages(
  checkerState: CheckerState,
  step: Step,
  others: number,
): Violation | null {
  const voteRequests = getSentMessages(step, 'RequestVote');
  const first = voteRequests[0];
  if (first !== undefined) {
    if (voteRequests.length !== others) {
      return createViolation(
        step,
        formatClause`${step.node} sent RequestVote to ${voteRequests.length} of the ${others} other servers`,
        [],
      );
    }
    return recordElectionMessages(checkerState, step, first.message.term, {
      requests: others,
      replies: 0,
      others,
    });
  }
  const request = getHandledMessage(step, 'RequestVote');
  if (request === null) return null;
  const isWriting = step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);
  const replies = getSentMessages(step, 'RequestVoteReply').length;
  if (replies === 0 && mayIgnoreVoteRequests(step)) return null;
  if (replies !== 1 && !isWriting) {
    return createViolation(
      step,
      formatClause`${step.node} replied ${replies} times to one RequestVote`,
      [],
    );
  }
  return recordElectionMessages(checkerState, step, request.term, {
    requests: 0,
    replies: 1,
    others,
  });
}

function checkHeartbeatRound(
  { counted }: CheckerState,
  step: Step,
  others: number,
): Violation | null {
  if (step.event.kind !== 'timer' || step.event.timer?.name !== 'heartbeat') return null;
  const round = getSentMessages(step, 'AppendEntries').length;
  if (round === 0) return null; // The timer was fired manually on a server that is not the leader.
  counted.set('rounds', true);
  if (round === others) return null;
  return createViolation(
    step,
    formatClause`${step.node} sent ${round} heartbeats to ${others} followers`,
    [],
  );
}

function checkAppendEntriesReplies(step: Step): Violation | null {
  if (getHandledMessage(step, 'AppendEntries') === null) return null;
  if (step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0)) return null;
  const replies = getSentMessages(step, 'AppendEntriesReply').length;
  if (replies === 1) return null;
  return createViolation(
    step,
    formatClause`${step.node} replied ${replies} times to one AppendEntries`,
    [],
  );
}

function isFault(step: Step, facts: readonly Fact[]): boolean {
  if (step.event.kind === 'drop') return true;
  if (facts.length === 0) return false;
  return facts.some((fact) => fact.fact === 'command' && fact.effect === 'done');
}

export const raftMessageCountProperty: Property = {
  id: 'R13',
  kind: 'COUNT',
  claim:
    'Without faults, an uncontested election takes n - 1 requests and n - 1 replies, and a round of heartbeats takes 2(n - 1) messages.',
  assumes:
    'No message is lost, duplicated or blocked, no link is cut, and no node crashes or pauses.',
  source: 'Raft §5.2, §5.3',
  start: (run) => {
    const { members } = run.params as RaftParams;
    const others = Math.min(members ?? Infinity, run.candidates.length) - 1;
    const checkerState: CheckerState = {
      ballots: createRewindableMap(),
      counted: createRewindableMap(),
    };
    const faulty = createRewindableMap<'since', number>();
    return createStatefulChecker([checkerState.ballots, checkerState.counted, faulty], {
      see: (step, facts) => {
        if (isFault(step, facts)) faulty.set('since', step.event.number);
        if (others === 0 || faulty.get('since') !== undefined) return null;
        return (
          checkElectionMessages(checkerState, step, others) ??
          checkHeartbeatRound(checkerState, step, others) ??
          checkAppendEntriesReplies(step)
        );
      },
      assumed: (faultStats) => {
        const { lost, duplicated, cut, blocked, crashes, pauseUsMax } = faultStats;
        const held = lost + duplicated + cut + blocked + crashes + pauseUsMax === 0;
        return { held, why: held ? '' : 'faults occurred during the run' };
      },
      occurred: () =>
        checkerState.counted.get('elections') === true &&
        checkerState.counted.get('rounds') === true,
    });
  },
};
