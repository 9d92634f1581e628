/**
 * Checks the rules that every Bully node must follow under any fault (property B4). The check
 * inspects states and messages, and does not trust the rule IDs that handlers report.
 */
import type { TimeUnit } from '../../../lib/textFormats';
import type { NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { formatRoundedTime } from '../../../lib/textFormats';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { RewindableMap } from '../../../properties/rewindableState';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { Params, State } from '../protocol/types';
import { getRecipients, isDeliveryOf, isGarciaMolina } from './stateAccessors';
import type { PendingReply, Rank, RuleViolation } from './stateAccessors';

type Transition = NodeTransition<State>;

/** A node must not declare itself coordinator after a higher node has replied OK in the same election. */
function checkNoWinAfterOk(
  step: Step,
  { node, before, after }: Transition,
  answered: RewindableMap<NodeId, NodeId>,
): RuleViolation {
  const from = answered.get(node);
  const isNew = after.leader === node && before.leader !== node;
  if (!isNew || from === undefined) return null;
  const why = `${formatNode(node)} declared itself coordinator even though ${formatNode(from)}, which has a higher ID, had replied OK`;
  return { why, nodes: [node, from] };
}

/** Records which higher node has replied OK in each node's current election. */
function trackOkReplies(
  step: Step,
  { node, before, after }: Transition,
  rank: Rank,
  answered: RewindableMap<NodeId, NodeId>,
): void {
  if (after.status === 'normal' || getRecipients(step, 'ELECTION').length > 0)
    answered.delete(node);
  const isOkReply = isDeliveryOf(step, 'OK') && before.status === 'electing' && step.from !== null;
  if (isOkReply && rank(step.from ?? '') > rank(node)) answered.set(node, step.from ?? '');
}

/**
 * A node must wait for the full OK timeout before declaring itself coordinator, unless the timer is
 * fired manually.
 */
function checkFullTimeoutElapsed(
  step: Step,
  { node, before, after }: Transition,
  asked: RewindableMap<NodeId, PendingReply>,
  timeUnit?: TimeUnit,
): RuleViolation {
  const pending = asked.get(node);
  const isNew = after.leader === node && before.status === 'electing';
  if (!isNew || step.byHand || pending === undefined) return null;
  const waitedUs = step.world.node(node).clock.localUs - pending.localUs;
  if (waitedUs >= pending.waitUs) return null;
  return `${formatNode(node)} declared itself coordinator after waiting only ${formatRoundedTime(waitedUs / 1000, timeUnit, pending.waitUs / 1000)} instead of ${formatRoundedTime(pending.waitUs / 1000, timeUnit, waitedUs / 1000)}`;
}

/**
 * Records when each node sent ELECTION. Startup is skipped, because a scenario may shorten the
 * first timers. Changing a node's clock invalidates its record.
 */
function trackPendingElections(
  step: Step,
  { node, after }: Transition,
  asked: RewindableMap<NodeId, PendingReply>,
): void {
  if (after.status !== 'electing' || step.event.kind === 'start') asked.delete(node);
  else if (getRecipients(step, 'ELECTION').length > 0) {
    const { okWaitUs } = step.params as Params;
    asked.set(node, { localUs: step.world.node(node).clock.localUs, waitUs: okWaitUs });
  }
}

/** Returns the message that the node is waiting for and the timer that limits the wait, or null if it is not waiting. */
function getExpectedTimer({ status, awaitingPong }: State) {
  if (status === 'electing') return { timer: 'okWait', what: 'an OK' };
  if (status === 'waiting') return { timer: 'coordWait', what: 'a COORDINATOR message' };
  return awaitingPong ? { timer: 'pingWait', what: 'a PONG' } : null;
}

/** A node that is waiting for a message must have a timeout running. */
function checkTimerIsRunning(step: Step, { node, after }: Transition): RuleViolation {
  const wait = getExpectedTimer(after);
  if (wait === null) return null;
  if (step.world.node(node).timers.some(({ name }) => name === wait.timer)) return null;
  return `${formatNode(node)} is waiting for ${wait.what} with no timeout`;
}

/** A node that replies OK must start its own election, unless a leader has just been announced. */
function checkTakesOverElection(step: Step, { node, before, after }: Transition): RuleViolation {
  const { from } = step;
  if (!isDeliveryOf(step, 'ELECTION') || from === null) return null;
  if (!getRecipients(step, 'OK').includes(from)) return null;
  const isInElection = before.status !== 'normal' || after.status !== 'normal';
  if (isInElection || getRecipients(step, 'COORDINATOR').length > 0) return null;
  const { okWaitUs } = step.params as Params;
  const sinceUs = step.world.node(node).clock.localUs - (before.announcedUs ?? 0);
  const isSettled = before.announcedUs !== null && sinceUs >= 0 && sinceUs <= okWaitUs;
  if (isSettled) return null;
  const why = `${formatNode(node)} replied OK to ${formatNode(from)} but did not take over the election`;
  return { why, nodes: [node, from] };
}

/** ELECTION may be sent only to higher nodes, and OK only to a lower node in reply to ELECTION. */
function checkRecipients(step: Step, { node }: Transition, rank: Rank): RuleViolation {
  const asked = getRecipients(step, 'ELECTION').find((to) => rank(to) < rank(node));
  if (asked !== undefined)
    return `${formatNode(node)} sent ELECTION to ${formatNode(asked)}, which has a lower ID`;
  const answered = getRecipients(step, 'OK');
  const wrong = answered.find((to) => rank(to) > rank(node));
  if (wrong !== undefined)
    return `${formatNode(node)} replied OK to ${formatNode(wrong)}, which has a higher ID`;
  if (answered.length > 0 && !isDeliveryOf(step, 'ELECTION'))
    return `${formatNode(node)} sent OK to ${formatNode(answered.join(', '))} without having received ELECTION`;
  return null;
}

/**
 * A node that receives COORDINATOR from a node with a lower ID must start an election instead of
 * accepting that node.
 */
function checkRejectsLowerCoordinator(
  step: Step,
  { node, before, after }: Transition,
  rank: Rank,
): RuleViolation {
  const { from } = step;
  if (!isDeliveryOf(step, 'COORDINATOR') || from === null || rank(from) > rank(node)) return null;
  if (after.leader === from) {
    const why = `${formatNode(node)} accepted ${formatNode(from)} as coordinator even though ${formatNode(from)} has a lower ID`;
    return { why, nodes: [node, from] };
  }
  const holdsElection = after.status !== 'normal';
  const wonAtOnce = after.leader === node && getRecipients(step, 'COORDINATOR').includes(from);
  if (holdsElection || wonAtOnce) return null;
  const state = before.status === 'normal' ? 'did not start an election' : 'abandoned its election';
  const why = `${formatNode(node)} received COORDINATOR from ${formatNode(from)}, which has a lower ID, but ${state}`;
  return { why, nodes: [node, from] };
}

export const followsRules = defineProperty({
  id: 'B4',
  isInternal: true,
  claim:
    'No node declares itself coordinator without first waiting for the nodes with higher IDs, and no node follows a coordinator with a lower ID.',
  source: 'Garcia-Molina 1982; Coulouris et al., bully algorithm',
  appliesTo: (run) => !isGarciaMolina(run.params),
  memory: ({ rank, timeUnit }) => ({
    rank,
    timeUnit,
    answered: createRewindableMap<NodeId, NodeId>(),
    asked: createRewindableMap<NodeId, PendingReply>(),
  }),
  holds(step, { rank, timeUnit, answered, asked }, facts) {
    for (const fact of facts) {
      if (fact.fact === 'crashed') answered.delete(fact.node);
      if (fact.fact === 'crashed' || fact.fact === 'clock') asked.delete(fact.node);
    }
    const transition = readNodeTransition<State>(step);
    if (transition === null) return true;
    const violation =
      checkNoWinAfterOk(step, transition, answered) ??
      checkFullTimeoutElapsed(step, transition, asked, timeUnit) ??
      checkRecipients(step, transition, rank) ??
      checkRejectsLowerCoordinator(step, transition, rank) ??
      checkTakesOverElection(step, transition) ??
      checkTimerIsRunning(step, transition);
    trackOkReplies(step, transition, rank, answered);
    trackPendingElections(step, transition, asked);
    return violation ?? true;
  },
});
