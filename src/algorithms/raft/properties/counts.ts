/** Raft's message complexity (R13), which is checked until the first fault of a run. */
import type { Fact, NodeId, Step } from '../../../engine/protocol';
import type { RaftParams } from '../protocol/types';
import { breach, history, remembering } from '../../../properties/history';
import type { History } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { handled, sends, stepped } from './view';

/** The candidate of one election and the number of requests and replies sent. */
interface Ballot {
  readonly candidate: NodeId;
  /** True if the term has a second candidate, in which case the property does not apply. */
  readonly disputed: boolean;
  readonly requests: number;
  readonly replies: number;
}

interface Memory {
  /** Keyed by term. */
  readonly ballots: History<number, Ballot>;
  /** Set permanently by the first complete election and the first round of heartbeats. */
  readonly counted: History<'elections' | 'rounds', true>;
}

function count(
  { ballots, counted }: Memory,
  step: Step,
  term: number,
  more: { readonly requests: number; readonly replies: number; readonly others: number },
): Breach | null {
  const was = ballots.get(term);
  const candidate = more.requests > 0 ? (step.node ?? '') : (was?.candidate ?? '');
  const now: Ballot = {
    candidate,
    disputed: was?.disputed === true || (was !== undefined && was.candidate !== candidate),
    requests: (was?.requests ?? 0) + more.requests,
    replies: (was?.replies ?? 0) + more.replies,
  };
  ballots.set(term, now);
  if (now.disputed) return null;
  if (now.requests > more.others || now.replies > more.others) {
    const why = `the election for term ${term} took ${now.requests} requests and ${now.replies} replies among ${more.others + 1} servers`;
    return breach(step, why, [now.candidate]);
  }
  if (now.replies === more.others) counted.set('elections', true);
  return null;
}

/** With CheckQuorum or a leader lease, a server that knows a leader may ignore vote requests. */
function isProtected(step: Step): boolean {
  const { checkQuorum, leaderLease } = step.params as RaftParams;
  const { before } = stepped(step) ?? {};
  return (checkQuorum || leaderLease) && before !== undefined && before.leaderHint !== null;
}

function countElection(memory: Memory, step: Step, others: number): Breach | null {
  const asked = sends(step, 'RequestVote');
  const first = asked[0];
  if (first !== undefined) {
    if (asked.length !== others) {
      return breach(
        step,
        `${step.node} sent RequestVote to ${asked.length} of the ${others} other servers`,
        [],
      );
    }
    return count(memory, step, first.message.term, { requests: others, replies: 0, others });
  }
  const request = handled(step, 'RequestVote');
  if (request === null) return null;
  const isWriting = step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0);
  const replies = sends(step, 'RequestVoteReply').length;
  if (replies === 0 && isProtected(step)) return null;
  if (replies !== 1 && !isWriting) {
    return breach(step, `${step.node} replied ${replies} times to one RequestVote`, []);
  }
  return count(memory, step, request.term, { requests: 0, replies: 1, others });
}

function countRound({ counted }: Memory, step: Step, others: number): Breach | null {
  if (step.event.kind !== 'timer' || step.event.timer?.name !== 'heartbeat') return null;
  const round = sends(step, 'AppendEntries').length;
  if (round === 0) return null; // The timer was fired manually on a server that is not the leader.
  counted.set('rounds', true);
  if (round === others) return null;
  return breach(step, `${step.node} sent ${round} heartbeats to ${others} followers`, []);
}

function countAnswers(step: Step): Breach | null {
  if (handled(step, 'AppendEntries') === null) return null;
  if (step.effects.some((effect) => effect.do === 'persist' && effect.writeUs > 0)) return null;
  const replies = sends(step, 'AppendEntriesReply').length;
  if (replies === 1) return null;
  return breach(step, `${step.node} replied ${replies} times to one AppendEntries`, []);
}

function isFault(step: Step, facts: readonly Fact[]): boolean {
  if (step.event.kind === 'drop') return true;
  if (facts.length === 0) return false;
  return facts.some((fact) => fact.fact === 'command' && fact.effect === 'done');
}

export const messageCounts: Property = {
  id: 'R13',
  kind: 'COUNT',
  claim:
    'Without faults, an uncontested election takes n - 1 requests and n - 1 replies, and a round of heartbeats takes 2(n - 1) messages.',
  assumes:
    'No message is lost, duplicated or blocked, no link is cut, and no node crashes or pauses.',
  source: 'Raft §5.2, §5.3',
  start: (run) => {
    const { members } = run.params as RaftParams;
    const others = (members ?? run.candidates.length) - 1;
    const memory: Memory = { ballots: history(), counted: history() };
    const faulty = history<'since', number>();
    return remembering([memory.ballots, memory.counted, faulty], {
      see: (step, facts) => {
        if (isFault(step, facts)) faulty.set('since', step.event.number);
        if (others === 0 || faulty.get('since') !== undefined) return null;
        return (
          countElection(memory, step, others) ??
          countRound(memory, step, others) ??
          countAnswers(step)
        );
      },
      assumed: (ledger) => {
        const { lost, duplicated, cut, blocked, crashes, pauseUsMax } = ledger;
        const held = lost + duplicated + cut + blocked + crashes + pauseUsMax === 0;
        return { held, why: held ? '' : 'faults occurred during the run' };
      },
      occurred: () =>
        memory.counted.get('elections') === true && memory.counted.get('rounds') === true,
    });
  },
};
