/**
 * Checks the rules that every Bully node must follow under any fault (property B4). The check
 * inspects states and messages, and does not trust the rule IDs that handlers report.
 */
import type { BullyParams } from '../protocol/types';
import type { Fact, NodeId, Step, Micros } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import { isDeliveryOf, getMessageRecipients, getBullyNodeTransition } from './stateAccessors';
import type { BullyNodeTransition } from './stateAccessors';

type Rank = (id: NodeId) => number;

/**
 * A node must not declare itself coordinator after a higher node has replied OK in the same
 * election.
 */
function checkNoWinAfterOk(
  step: Step,
  transition: BullyNodeTransition,
  answered: RewindableMap<NodeId, NodeId>,
): Violation | null {
  const { node, before, after } = transition;
  const from = answered.get(node);
  const isNew = after.leader === node && before.leader !== node;
  if (!isNew || from === undefined) return null;
  return createViolation(
    step,
    formatClause`${node} declared itself coordinator even though ${from}, which has a higher ID, had replied OK`,
    [node, from],
  );
}

/** Records which higher node has replied OK in each node's current election. */
function trackOkReplies(
  step: Step,
  transition: BullyNodeTransition,
  rank: Rank,
  answered: RewindableMap<NodeId, NodeId>,
): void {
  const { node, before, after } = transition;
  if (after.status === 'normal' || getMessageRecipients(step, 'ELECTION').length > 0)
    answered.delete(node);
  const isOkReply = isDeliveryOf(step, 'OK') && before.status === 'electing' && step.from !== null;
  if (isOkReply && rank(step.from ?? '') > rank(node)) answered.set(node, step.from ?? '');
}

/** The local time at which a node sent ELECTION, and how long it must wait for an OK. */
interface PendingElection {
  readonly localUs: Micros;
  readonly waitUs: Micros;
}

/**
 * A node must wait for the full OK timeout before declaring itself coordinator, unless the timer is
 * fired manually.
 */
function checkFullTimeoutElapsed(
  step: Step,
  transition: BullyNodeTransition,
  asked: RewindableMap<NodeId, PendingElection>,
): Violation | null {
  const { node, before, after } = transition;
  const pending = asked.get(node);
  const isNew = after.leader === node && before.status === 'electing';
  if (!isNew || step.byHand || pending === undefined) return null;
  const waitedUs = step.world.node(node).clock.localUs - pending.localUs;
  if (waitedUs >= pending.waitUs) return null;
  const why = formatClause`${node} declared itself coordinator after waiting only ${waitedUs / 1000} ms instead of ${pending.waitUs / 1000} ms`;
  return createViolation(step, why, [node]);
}

/**
 * Records when each node sent ELECTION. Startup is skipped, because a scenario may shorten the
 * first timers. Changing a node's clock invalidates its record.
 */
function trackPendingElections(
  step: Step,
  transition: BullyNodeTransition,
  asked: RewindableMap<NodeId, PendingElection>,
): void {
  const { node, after } = transition;
  if (after.status !== 'electing' || step.event.kind === 'start') asked.delete(node);
  else if (getMessageRecipients(step, 'ELECTION').length > 0) {
    const { okWaitUs } = step.params as BullyParams;
    asked.set(node, { localUs: step.world.node(node).clock.localUs, waitUs: okWaitUs });
  }
}

/**
 * Returns the timer that should be running and the message the node is waiting for, or null if the
 * node is not waiting.
 */
function getExpectedTimer({
  after,
}: BullyNodeTransition): { readonly timer: string; readonly what: string } | null {
  if (after.status === 'electing') return { timer: 'okWait', what: 'an OK' };
  if (after.status === 'waiting') return { timer: 'coordWait', what: 'a COORDINATOR message' };
  return after.awaitingPong ? { timer: 'pingWait', what: 'a PONG' } : null;
}

/** A node that is waiting for a message must have a timeout running. */
function checkTimerIsRunning(step: Step, transition: BullyNodeTransition): Violation | null {
  const wait = getExpectedTimer(transition);
  const { node } = transition;
  if (wait === null) return null;
  if (step.world.node(node).timers.some(({ name }) => name === wait.timer)) return null;
  return createViolation(step, formatClause`${node} is waiting for ${wait.what} with no timeout`, [
    node,
  ]);
}

/** A node that replies OK must start its own election, unless a leader has just been announced. */
function checkTakesOverElection(
  step: Step,
  { node, before, after }: BullyNodeTransition,
): Violation | null {
  const { from } = step;
  if (
    !isDeliveryOf(step, 'ELECTION') ||
    from === null ||
    !getMessageRecipients(step, 'OK').includes(from)
  ) {
    return null;
  }
  const isInElection = before.status !== 'normal' || after.status !== 'normal';
  if (isInElection || getMessageRecipients(step, 'COORDINATOR').length > 0) return null;
  const { okWaitUs } = step.params as BullyParams;
  const sinceUs = step.world.node(node).clock.localUs - (before.announcedUs ?? 0);
  const isSettled = before.announcedUs !== null && sinceUs >= 0 && sinceUs <= okWaitUs;
  if (isSettled) return null;
  return createViolation(
    step,
    formatClause`${node} replied OK to ${from} but did not take over the election`,
    [node, from],
  );
}

/** ELECTION may be sent only to higher nodes, and OK only to a lower node in reply to ELECTION. */
function checkRecipients(step: Step, { node }: BullyNodeTransition, rank: Rank): Violation | null {
  const asked = getMessageRecipients(step, 'ELECTION').find((to) => rank(to) < rank(node));
  if (asked !== undefined)
    return createViolation(
      step,
      formatClause`${node} sent ELECTION to ${asked}, which has a lower ID`,
      [node],
    );
  const answered = getMessageRecipients(step, 'OK');
  const wrong = answered.find((to) => rank(to) > rank(node));
  if (wrong !== undefined) {
    return createViolation(
      step,
      formatClause`${node} replied OK to ${wrong}, which has a higher ID`,
      [node],
    );
  }
  if (answered.length > 0 && !isDeliveryOf(step, 'ELECTION')) {
    return createViolation(
      step,
      formatClause`${node} sent OK to ${answered.join(', ')} without having received ELECTION`,
      [node],
    );
  }
  return null;
}

/**
 * A node that receives COORDINATOR from a node with a lower ID must start an election instead of
 * accepting that node.
 */
function checkRejectsLowerCoordinator(
  step: Step,
  transition: BullyNodeTransition,
  rank: Rank,
): Violation | null {
  const { node, before, after } = transition;
  const { from } = step;
  if (!isDeliveryOf(step, 'COORDINATOR') || from === null || rank(from) > rank(node)) return null;
  if (after.leader === from) {
    return createViolation(
      step,
      formatClause`${node} accepted ${from} as coordinator even though ${from} has a lower ID`,
      [node, from],
    );
  }
  const holdsElection = after.status !== 'normal';
  const wonAtOnce =
    after.leader === node && getMessageRecipients(step, 'COORDINATOR').includes(from);
  if (holdsElection || wonAtOnce) return null;
  const state = before.status === 'normal' ? 'did not start an election' : 'abandoned its election';
  return createViolation(
    step,
    formatClause`${node} received COORDINATOR from ${from}, which has a lower ID, but ${state}`,
    [node, from],
  );
}

export const bullyNodeRulesProperty: Property = {
  id: 'B4',
  kind: 'MUST',
  isInternal: true,
  claim:
    'No node declares itself coordinator without first waiting for the nodes with higher IDs, and no node follows a coordinator with a lower ID.',
  assumes: '',
  source: 'Garcia-Molina 1982; Coulouris et al., bully algorithm',
  start: ({ rank }) => {
    const answered = createRewindableMap<NodeId, NodeId>();
    const asked = createRewindableMap<NodeId, PendingElection>();
    const forget = (fact: Fact): void => {
      if (fact.fact === 'crashed') answered.delete(fact.node);
      if (fact.fact === 'crashed' || fact.fact === 'clock') asked.delete(fact.node);
    };
    return createStatefulChecker([answered, asked], {
      see: (step, facts) => {
        facts.forEach(forget);
        const transition = getBullyNodeTransition(step);
        if (transition === null) return null;
        const found =
          checkNoWinAfterOk(step, transition, answered) ??
          checkFullTimeoutElapsed(step, transition, asked) ??
          checkRecipients(step, transition, rank) ??
          checkRejectsLowerCoordinator(step, transition, rank) ??
          checkTakesOverElection(step, transition) ??
          checkTimerIsRunning(step, transition);
        trackOkReplies(step, transition, rank, answered);
        trackPendingElections(step, transition, asked);
        return found;
      },
    });
  },
};
