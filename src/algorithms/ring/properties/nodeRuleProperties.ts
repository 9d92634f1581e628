/**
 * Checks the rules that every ring node must follow under any fault (properties G1 and G5). The
 * checks inspect states and messages, and do not trust the rule IDs that handlers report.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import { createViolation, createStatelessChecker } from '../../../properties/rewindableState';
import type { Violation, Property, CheckerRunInfo } from '../../../properties/types';
import {
  hasStartedElection,
  getReceivedRingMessage,
  isLeaderAnnouncement,
  getRingParams,
  getSentRingMessages,
  getRingNodeTransition,
} from './stateAccessors';
import type { RingNodeTransition } from './stateAccessors';

type Rank = CheckerRunInfo['rank'];

/**
 * True if the node's own message has returned after a full lap, which entitles the node to announce
 * a leader.
 */
function hasOwnMessageReturned(
  step: Step,
  { node, before }: RingNodeTransition,
  rank: Rank,
): boolean {
  const message = getReceivedRingMessage(step);
  if (message === null) return false;
  const own = rank(node);
  switch (getRingParams(step).variant) {
    case 'list':
      return message.type === 'ELECTION' && message['initiator'] === node;
    case 'hirschberg-sinclair':
      return message.type === 'PROBE' && message['id'] === own;
    case 'peterson':
      return (
        message.type === 'ELECTION' &&
        message['second'] === false &&
        message['id'] === (before.tid ?? own)
      );
    default:
      return message.type === 'ELECTION' && message['id'] === own;
  }
}

/** A node may announce a leader only after its own message has traveled around the ring. */
function checkAnnouncement(
  step: Step,
  transition: RingNodeTransition,
  rank: Rank,
): Violation | null {
  const message = getReceivedRingMessage(step);
  if (message !== null && isLeaderAnnouncement(message)) return null;
  // A resend after an ACK timeout is not a new announcement.
  if (step.event.kind === 'timer' && step.event.timer?.name === 'ackWait') return null;
  const announced = getSentRingMessages(step).find(isLeaderAnnouncement);
  // The current leader may repeat its announcement.
  const isAlreadyLeader =
    transition.before.leader === transition.node && transition.after.leader === transition.node;
  if (announced === undefined || isAlreadyLeader || hasOwnMessageReturned(step, transition, rank))
    return null;
  return createViolation(
    step,
    formatClause`${transition.node} announced a coordinator before its own message had returned`,
    [transition.node],
  );
}

/** In the list variant, the announced leader must be the top-ranked node on the list. */
function checkListWinner(step: Step, { node }: RingNodeTransition, rank: Rank): Violation | null {
  const { variant, winner } = getRingParams(step);
  const announced =
    variant === 'list' ? getSentRingMessages(step).find(isLeaderAnnouncement) : undefined;
  if (announced === undefined || step.message?.type !== 'ELECTION') return null;
  const list = announced['list'] as readonly NodeId[];
  const leader = announced['leader'] as NodeId;
  const better = list.find((member) =>
    winner === 'max' ? rank(member) > rank(leader) : rank(member) < rank(leader),
  );
  if (better === undefined) return null;
  return createViolation(
    step,
    formatClause`${node} announced ${leader} as coordinator even though ${better} is on the list and outranks it`,
    [node],
  );
}

/**
 * A node may become the leader only if it won, was announced, is the scenario's initial leader, or
 * found no other live node.
 */
function checkBecomesLeader(
  step: Step,
  transition: RingNodeTransition,
  rank: Rank,
): Violation | null {
  const { node, before, after } = transition;
  if (after.leader !== node || before.leader === node) return null;
  const message = getReceivedRingMessage(step);
  const isNamed =
    message !== null &&
    isLeaderAnnouncement(message) &&
    (message['leader'] === node || message['id'] === rank(node));
  const isAlone = step.event.kind === 'timer' || step.event.kind === 'start';
  if (isNamed || isAlone || hasOwnMessageReturned(step, transition, rank)) return null;
  // Skip a timeout that the user fired manually. It appears as a command without a message.
  if (step.event.kind === 'command' && message === null) return null;
  return createViolation(
    step,
    formatClause`${node} became the coordinator before its ID had returned`,
    [node],
  );
}

export const winRequiresFullLapProperty: Property = {
  id: 'G1',
  kind: 'MUST',
  isInternal: true,
  claim:
    'A coordinator is announced only after its ID, or the list, has traveled all the way around the ring.',
  assumes: '',
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Correctness',
  start: ({ rank }) =>
    createStatelessChecker((step) => {
      const transition = getRingNodeTransition(step);
      if (transition === null) return null;
      return (
        checkAnnouncement(step, transition, rank) ??
        checkListWinner(step, transition, rank) ??
        checkBecomesLeader(step, transition, rank)
      );
    }),
};

/** A candidate must not forward an ID that loses to its own. */
function checkDiscardsWorseId(
  step: Step,
  { node, before }: RingNodeTransition,
  rank: Rank,
): Violation | null {
  const { variant, winner } = getRingParams(step);
  const type = variant === 'hirschberg-sinclair' ? 'PROBE' : 'ELECTION';
  const mayForwardAll = variant === 'list' || variant === 'peterson';
  const isRelay = variant === 'passive' && before.status !== 'running' && before.leader !== node;
  if (mayForwardAll || isRelay || getReceivedRingMessage(step)?.type !== type) return null;
  const own = rank(node);
  for (const message of getSentRingMessages(step)) {
    const id = Number(message['id']);
    const isWorse = winner === 'max' ? id < own : id > own;
    if (message.type !== type || !isWorse) continue;
    return createViolation(
      step,
      formatClause`${node} forwarded ID ${id} even though its own ID, ${own}, outranks it`,
      [node],
    );
  }
  return null;
}

/**
 * A node forwards at most one message per message received, unless it starts an election or a new
 * phase.
 */
function checkNoExtraMessages(
  step: Step,
  { node, before, after }: RingNodeTransition,
): Violation | null {
  if (hasStartedElection(step) || after.phase > before.phase) return null;
  const isResend = step.event.kind === 'timer' || step.event.kind === 'command';
  const receivedCount = getReceivedRingMessage(step) !== null || isResend ? 1 : 0;
  const sentCount = getSentRingMessages(step).length;
  if (sentCount <= receivedCount) return null;
  return createViolation(
    step,
    formatClause`${node} sent more ring messages (${sentCount}) than it received (${receivedCount})`,
    [node],
  );
}

export const forwardingRulesProperty: Property = {
  id: 'G5',
  kind: 'MUST',
  isInternal: true,
  claim:
    'No node forwards an ID that it should discard, and forwarding never creates extra messages.',
  assumes: '',
  source: 'Chang, Roberts 1979; Hirschberg, Sinclair 1980',
  start: ({ rank }) =>
    createStatelessChecker((step) => {
      const transition = getRingNodeTransition(step);
      if (transition === null) return null;
      return checkDiscardsWorseId(step, transition, rank) ?? checkNoExtraMessages(step, transition);
    }),
};
