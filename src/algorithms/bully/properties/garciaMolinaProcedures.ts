/**
 * Checks that every Garcia-Molina node follows the paper's procedures under any fault (property
 * B9). The check inspects states and messages, and does not trust the rule IDs that handlers
 * report.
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
import type { AreYouNormalReply, Call, Params, State } from '../protocol/garcia-molina/types';
import { getRecipients, isDeliveryOf, isGarciaMolina } from './stateAccessors';
import type { PendingReply, Rank, RuleViolation } from './stateAccessors';

type Transition = NodeTransition<State>;

/** True if the step handles the reply to the node's pending call. */
function isExpectedReply(step: Step, before: State, type: string): boolean {
  if (!isDeliveryOf(step, type) || before.stage === null) return false;
  const { call } = step.message as unknown as Call;
  return call === before.call && step.from === before.calling[0];
}

/** Records the higher and lower nodes that a candidate has called since its election started. */
function trackCalledNodes(
  step: Step,
  node: NodeId,
  called: RewindableMap<NodeId, readonly NodeId[]>,
): void {
  for (const effect of step.effects) {
    if (effect.do === 'attempt') called.set(node, []);
    if (effect.do !== 'send') continue;
    if (effect.message.type !== 'AreYouThere' && effect.message.type !== 'Halt') continue;
    called.set(node, [...(called.get(node) ?? []), effect.to]);
  }
}

/**
 * Before becoming the coordinator, a node must have halted itself and called every other node in
 * this election.
 */
function checkCalledAllNodes(
  step: Step,
  { node, before, after }: Transition,
  called: RewindableMap<NodeId, readonly NodeId[]>,
): RuleViolation {
  const isNew = after.c === node && before.c !== node && step.event.kind !== 'start';
  const isAnnouncing = after.c === node && getRecipients(step, 'NewCoordinator').length > 0;
  if (!isNew && !(isAnnouncing && before.stage === 'halting')) return null;
  if (after.h !== node)
    return `${formatNode(node)} became the coordinator without halting itself (h = ${formatNode(after.h ?? 'none')})`;
  const calledNodes = called.get(node) ?? [];
  const uncalledNode = step.world.candidates.find((id) => id !== node && !calledNodes.includes(id));
  if (uncalledNode === undefined) return null;
  const why = `${formatNode(node)} became the coordinator without calling ${formatNode(uncalledNode)}`;
  return { why, nodes: [node, uncalledNode] };
}

/** A candidate must abandon its election when a higher node replies. */
function checkYieldsToHigherNode(step: Step, { node, before, after }: Transition): RuleViolation {
  const hasHigherReply =
    before.stage === 'higher' && isExpectedReply(step, before, 'AreYouThereReply');
  if (!hasHigherReply || (after.stage === null && after.s === before.s)) return null;
  return `${formatNode(node)} continued its election even though ${formatNode(step.from)} replied to AreYouThere`;
}

/**
 * Checks that a node stops when it receives Halt. Afterward it may accept only the sender as
 * coordinator, and a task only from its coordinator.
 */
function checkObeysHaltingNode(step: Step, { node, before, after }: Transition): RuleViolation {
  const { from } = step;
  if (step.event.kind === 'start') return null;
  const isNew = after.c !== before.c && after.c !== null && after.c !== node;
  const mayAccept =
    isDeliveryOf(step, 'NewCoordinator') && before.h === from && before.s === 'ELECTION';
  if (isNew && !(mayAccept && after.c === from))
    return `${formatNode(node)} accepted ${formatNode(after.c)} as coordinator without having been halted by that node`;
  const becomesNormal = after.s === 'NORMAL' && before.s !== 'NORMAL' && after.c !== node;
  const mayBecomeNormal =
    isDeliveryOf(step, 'Ready') && before.c === from && before.s === 'REORGANIZATION';
  if (becomesNormal && !mayBecomeNormal)
    return `${formatNode(node)} entered the NORMAL state without a task from its coordinator`;
  if (!isDeliveryOf(step, 'Halt')) return null;
  const yields = after.s === 'ELECTION' && after.h === from && after.c === null;
  return yields
    ? null
    : `${formatNode(node)} received Halt from ${formatNode(from)} but did not stop`;
}

/** The type of a reply is the type of its call followed by `Reply`. */
const CALL_TYPES = ['AreYouThere', 'AreYouNormal', 'Halt', 'NewCoordinator', 'Ready'];

/** A node must reply to every call immediately and report its state truthfully. */
function checkRepliesCorrectly(step: Step, { node, before }: Transition): RuleViolation {
  const type = CALL_TYPES.find((callType) => isDeliveryOf(step, callType));
  const { from } = step;
  if (type === undefined || from === null) return null;
  if (!getRecipients(step, `${type}Reply`).includes(from)) {
    const why = `${formatNode(node)} did not reply to ${formatNode(from)}`;
    return { why, nodes: [node, from] };
  }
  if (type !== 'AreYouNormal') return null;
  const isMisreported = step.effects.some((effect) => {
    if (effect.do !== 'send' || effect.message.type !== 'AreYouNormalReply') return false;
    const { normal } = effect.message as unknown as AreYouNormalReply;
    return normal !== (before.s === 'NORMAL');
  });
  return isMisreported
    ? `${formatNode(node)} misreported its state in reply to AreYouNormal`
    : null;
}

/** Halt may be sent only to lower nodes, and NewCoordinator and Ready only to nodes that have halted. */
function checkRecipients(step: Step, { node, after }: Transition, rank: Rank): RuleViolation {
  const higher = getRecipients(step, 'Halt').find((to) => rank(to) > rank(node));
  if (higher !== undefined) {
    const why = `${formatNode(node)} sent Halt to ${formatNode(higher)}, which has a higher ID`;
    return { why, nodes: [node, higher] };
  }
  const notified = [...getRecipients(step, 'NewCoordinator'), ...getRecipients(step, 'Ready')];
  const unhaltedNode = notified.find((to) => !after.up.includes(to));
  if (unhaltedNode === undefined) return null;
  const why = `${formatNode(node)} acted as coordinator of ${formatNode(unhaltedNode)} without halting it first`;
  return { why, nodes: [node, unhaltedNode] };
}

/** A coordinator that learns that a node is not NORMAL must start an election. */
function checkElectsIfNotNormal(step: Step, { node, before }: Transition): RuleViolation {
  if (!isExpectedReply(step, before, 'AreYouNormalReply')) return null;
  const { normal } = step.message as unknown as AreYouNormalReply;
  if (normal || step.effects.some((effect) => effect.do === 'attempt')) return null;
  return `${formatNode(node)} learned that ${formatNode(step.from)} is not in the NORMAL state but did not start an election`;
}

/** Returns the timer that must be running in this state, so that the node never waits forever. */
function getExpectedTimer({ stage, s, c }: State, node: NodeId): string {
  if (stage !== null) return stage === 'asking' ? 'pingWait' : 'callWait';
  if (s === 'ELECTION' || (c === node && s === 'REORGANIZATION')) return 'coordWait';
  return c === node ? 'check' : 'silence';
}

function checkTimerIsRunning(step: Step, { node, after }: Transition): RuleViolation {
  const expectedTimer = getExpectedTimer(after, node);
  if (expectedTimer === 'check' && step.world.candidates.length === 1) return null;
  // Under textbook timing, only a pending call has a timer.
  if (after.stage === null && (step.params as Params).waitsToStart) return null;
  if (step.world.node(node).timers.some(({ name }) => name === expectedTimer)) return null;
  return `${formatNode(node)} will wait forever because its ${expectedTimer} timer is not running`;
}

/** A node must wait for the full call timeout before giving up, unless the timer is fired manually. */
function checkFullTimeoutElapsed(
  step: Step,
  { node, before }: Transition,
  pendingCalls: RewindableMap<NodeId, PendingReply>,
  timeUnit?: TimeUnit,
): RuleViolation {
  const { event } = step;
  const pending = pendingCalls.get(node);
  const isEnd = event.kind === 'timer' && event.timer?.name === 'callWait';
  const isOpen = before.stage !== null && before.stage !== 'asking';
  if (!isEnd || !isOpen || step.byHand || pending === undefined) return null;
  const waitedUs = step.world.node(node).clock.localUs - pending.localUs;
  if (waitedUs >= pending.waitUs) return null;
  return `${formatNode(node)} gave up on a call after only ${formatRoundedTime(waitedUs / 1000, timeUnit, pending.waitUs / 1000)} instead of ${formatRoundedTime(pending.waitUs / 1000, timeUnit, waitedUs / 1000)}`;
}

function trackPendingCalls(
  step: Step,
  { node, after }: Transition,
  pendingCalls: RewindableMap<NodeId, PendingReply>,
): void {
  const calls = step.effects.some(
    (effect) => effect.do === 'send' && CALL_TYPES.includes(effect.message.type),
  );
  if (after.stage === null || step.event.kind === 'start') pendingCalls.delete(node);
  else if (calls) {
    const { okWaitUs } = step.params as Params;
    pendingCalls.set(node, { localUs: step.world.node(node).clock.localUs, waitUs: okWaitUs });
  }
}

export const followsProcedures = defineProperty({
  id: 'B9',
  isInternal: true,
  claim:
    'No node becomes the coordinator until it has checked every higher node and halted every lower node.',
  source: 'Garcia-Molina 1982, procedures of the Bully algorithm',
  appliesTo: (run) => isGarciaMolina(run.params),
  memory: ({ rank, timeUnit }) => ({
    rank,
    timeUnit,
    called: createRewindableMap<NodeId, readonly NodeId[]>(),
    pendingCalls: createRewindableMap<NodeId, PendingReply>(),
  }),
  holds(step, { rank, timeUnit, called, pendingCalls }, facts) {
    for (const fact of facts) {
      if (fact.fact === 'crashed' || fact.fact === 'clock') pendingCalls.delete(fact.node);
    }
    const transition = readNodeTransition<State>(step);
    if (transition === null) return true;
    trackCalledNodes(step, transition.node, called);
    const violation =
      checkCalledAllNodes(step, transition, called) ??
      checkYieldsToHigherNode(step, transition) ??
      checkObeysHaltingNode(step, transition) ??
      checkRepliesCorrectly(step, transition) ??
      checkRecipients(step, transition, rank) ??
      checkElectsIfNotNormal(step, transition) ??
      checkFullTimeoutElapsed(step, transition, pendingCalls, timeUnit) ??
      checkTimerIsRunning(step, transition);
    trackPendingCalls(step, transition, pendingCalls);
    return violation ?? true;
  },
});
