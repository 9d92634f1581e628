/**
 * Property B4: the rules that every Bully node must follow under any fault. Each step is checked
 * against its states and messages, not against the rules that the handler reports.
 */
import type { BullyParams } from '../protocol/types';
import type { Fact, NodeId, Step, Micros } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { History } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { handled, receivers, stepped } from './view';
import type { Stepped } from './view';

type Rank = (id: NodeId) => number;

/**
 * A node must not declare itself coordinator after a higher node has replied OK in the same
 * election.
 */
function declares(step: Step, seen: Stepped, answered: History<NodeId, NodeId>): Breach | null {
  const { node, before, after } = seen;
  const from = answered.get(node);
  const isNew = after.leader === node && before.leader !== node;
  if (!isNew || from === undefined) return null;
  return breach(
    step,
    `${node} declared itself coordinator even though ${from}, which has a higher ID, had replied OK`,
    [node, from],
  );
}

/** Records which higher node has replied OK in each node's current election. */
function noteAnswers(
  step: Step,
  seen: Stepped,
  rank: Rank,
  answered: History<NodeId, NodeId>,
): void {
  const { node, before, after } = seen;
  if (after.status === 'normal' || receivers(step, 'ELECTION').length > 0) answered.delete(node);
  const isAnswer = handled(step, 'OK') && before.status === 'electing' && step.from !== null;
  if (isAnswer && rank(step.from ?? '') > rank(node)) answered.set(node, step.from ?? '');
}

/** The local time at which a node sent ELECTION, and how long it must wait for an OK. */
interface Question {
  readonly localUs: Micros;
  readonly waitUs: Micros;
}

/**
 * A node must wait for the full OK timeout before declaring itself coordinator, unless the timer is
 * fired manually.
 */
function waitsOut(step: Step, seen: Stepped, asked: History<NodeId, Question>): Breach | null {
  const { node, before, after } = seen;
  const question = asked.get(node);
  const isNew = after.leader === node && before.status === 'electing';
  if (!isNew || step.byHand || question === undefined) return null;
  const waitedUs = step.world.node(node).clock.localUs - question.localUs;
  if (waitedUs >= question.waitUs) return null;
  const why = `${node} declared itself coordinator after waiting only ${waitedUs / 1000} ms instead of ${question.waitUs / 1000} ms`;
  return breach(step, why, [node]);
}

/**
 * Records when each node sent ELECTION. The record is unusable if the node's clock is set, and is
 * skipped at startup because a scenario may shorten the first timers.
 */
function noteQuestions(step: Step, seen: Stepped, asked: History<NodeId, Question>): void {
  const { node, after } = seen;
  if (after.status !== 'electing' || step.event.kind === 'start') asked.delete(node);
  else if (receivers(step, 'ELECTION').length > 0) {
    const { okWaitUs } = step.params as BullyParams;
    asked.set(node, { localUs: step.world.node(node).clock.localUs, waitUs: okWaitUs });
  }
}

/**
 * Returns the timer that should be running and the message the node is waiting for, or null if the
 * node is not waiting.
 */
function waitOf({ after }: Stepped): { readonly timer: string; readonly what: string } | null {
  if (after.status === 'electing') return { timer: 'okWait', what: 'an OK' };
  if (after.status === 'waiting') return { timer: 'coordWait', what: 'a COORDINATOR message' };
  return after.awaitingPong ? { timer: 'pingWait', what: 'a PONG' } : null;
}

/** A node that is waiting for a message must have a timeout running. */
function waitsForEver(step: Step, seen: Stepped): Breach | null {
  const wait = waitOf(seen);
  const { node } = seen;
  if (wait === null) return null;
  if (step.world.node(node).timers.some(({ name }) => name === wait.timer)) return null;
  return breach(step, `${node} is waiting for ${wait.what} with no timeout`, [node]);
}

/** A node that replies OK must start its own election, unless a leader has just been announced. */
function shirks(step: Step, { node, before, after }: Stepped): Breach | null {
  const { from } = step;
  if (!handled(step, 'ELECTION') || from === null || !receivers(step, 'OK').includes(from)) {
    return null;
  }
  const isAtIt = before.status !== 'normal' || after.status !== 'normal';
  if (isAtIt || receivers(step, 'COORDINATOR').length > 0) return null;
  const { okWaitUs } = step.params as BullyParams;
  const sinceUs = step.world.node(node).clock.localUs - (before.announcedUs ?? 0);
  const isSettled = before.announcedUs !== null && sinceUs >= 0 && sinceUs <= okWaitUs;
  if (isSettled) return null;
  return breach(step, `${node} replied OK to ${from} but did not take over the election`, [
    node,
    from,
  ]);
}

/** ELECTION may be sent only to higher nodes, and OK only to a lower node in reply to ELECTION. */
function addresses(step: Step, { node }: Stepped, rank: Rank): Breach | null {
  const asked = receivers(step, 'ELECTION').find((to) => rank(to) < rank(node));
  if (asked !== undefined)
    return breach(step, `${node} sent ELECTION to ${asked}, which has a lower ID`, [node]);
  const answered = receivers(step, 'OK');
  const wrong = answered.find((to) => rank(to) > rank(node));
  if (wrong !== undefined) {
    return breach(step, `${node} replied OK to ${wrong}, which has a higher ID`, [node]);
  }
  if (answered.length > 0 && !handled(step, 'ELECTION')) {
    return breach(
      step,
      `${node} sent OK to ${answered.join(', ')} without having received ELECTION`,
      [node],
    );
  }
  return null;
}

/** A node must respond to COORDINATOR from a lower node with an election, and never accept it. */
function claims(step: Step, seen: Stepped, rank: Rank): Breach | null {
  const { node, before, after } = seen;
  const { from } = step;
  if (!handled(step, 'COORDINATOR') || from === null || rank(from) > rank(node)) return null;
  if (after.leader === from) {
    return breach(
      step,
      `${node} accepted ${from} as coordinator even though ${from} has a lower ID`,
      [node, from],
    );
  }
  const holdsElection = after.status !== 'normal';
  const wonAtOnce = after.leader === node && receivers(step, 'COORDINATOR').includes(from);
  if (holdsElection || wonAtOnce) return null;
  const state = before.status === 'normal' ? 'did not start an election' : 'abandoned its election';
  return breach(
    step,
    `${node} received COORDINATOR from ${from}, which has a lower ID, but ${state}`,
    [node, from],
  );
}

export const conduct: Property = {
  id: 'B4',
  kind: 'MUST',
  claim:
    'No node declares itself coordinator without first waiting for the nodes with higher IDs, and no node follows a coordinator with a lower ID.',
  assumes: '',
  source: 'Garcia-Molina 1982; Coulouris et al., bully algorithm',
  start: ({ rank }) => {
    const answered = history<NodeId, NodeId>();
    const asked = history<NodeId, Question>();
    const forget = (fact: Fact): void => {
      if (fact.fact === 'crashed') answered.delete(fact.node);
      if (fact.fact === 'crashed' || fact.fact === 'clock') asked.delete(fact.node);
    };
    return remembering([answered, asked], {
      see: (step, facts) => {
        facts.forEach(forget);
        const seen = stepped(step);
        if (seen === null) return null;
        const found =
          declares(step, seen, answered) ??
          waitsOut(step, seen, asked) ??
          addresses(step, seen, rank) ??
          claims(step, seen, rank) ??
          shirks(step, seen) ??
          waitsForEver(step, seen);
        noteAnswers(step, seen, rank, answered);
        noteQuestions(step, seen, asked);
        return found;
      },
    });
  },
};
