/**
 * Checks the rules that every ring node must follow under any fault (properties G1 and G5). The
 * checks inspect states and messages, and do not trust the rule IDs that handlers report. Each
 * `check` function describes the violation, or returns null if there is none.
 */
import type { NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { CheckerRunInfo } from '../../../properties/types';
import {
  hasStartedElection,
  getReceivedMessage,
  isAnnouncement,
  getParams,
  getSentMessages,
  getTransition,
} from './stateAccessors';
import type { Transition } from './stateAccessors';

type Rank = CheckerRunInfo['rank'];

/**
 * True if the node's own message has returned after a full lap, which entitles the node to announce
 * a leader.
 */
function hasOwnMessageReturned(step: Step, { node, before }: Transition, rank: Rank): boolean {
  const message = getReceivedMessage(step);
  if (message === null) return false;
  const own = rank(node);
  switch (getParams(step).variant) {
    case 'list':
    case 'highest-id':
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
function checkAnnouncement(step: Step, transition: Transition, rank: Rank): string | null {
  const message = getReceivedMessage(step);
  if (message !== null && isAnnouncement(message)) return null;
  // A resend after an ACK timeout is not a new announcement.
  if (step.event.kind === 'timer' && step.event.timer?.name === 'ackWait') return null;
  const announced = getSentMessages(step).find(isAnnouncement);
  // The current leader may repeat its announcement.
  const isAlreadyLeader =
    transition.before.leader === transition.node && transition.after.leader === transition.node;
  if (announced === undefined || isAlreadyLeader || hasOwnMessageReturned(step, transition, rank))
    return null;
  return `${formatNode(transition.node)} announced a coordinator before its own message had returned`;
}

/** In the list variant, the announced leader must be the top-ranked node on the list. */
function checkListWinner(step: Step, { node }: Transition, rank: Rank): string | null {
  const { variant, winner } = getParams(step);
  const announced = variant === 'list' ? getSentMessages(step).find(isAnnouncement) : undefined;
  if (announced === undefined || step.message?.type !== 'ELECTION') return null;
  const list = announced['list'] as readonly NodeId[];
  const leader = announced['leader'] as NodeId;
  const better = list.find((member) =>
    winner === 'max' ? rank(member) > rank(leader) : rank(member) < rank(leader),
  );
  if (better === undefined) return null;
  return `${formatNode(node)} announced ${formatNode(leader)} as coordinator even though ${formatNode(better)} is on the list and outranks it`;
}

/** In the `highest-id` variant, a node announces exactly the ID that it has received. */
function checkAnnouncedId(step: Step, { node }: Transition): string | null {
  const received = getReceivedMessage(step);
  if (getParams(step).variant !== 'highest-id' || received === null) return null;
  const announced = getSentMessages(step).find(isAnnouncement);
  if (announced === undefined || announced['id'] === received['id']) return null;
  return `${formatNode(node)} announced ID ${Number(announced['id'])} even though it received ID ${Number(received['id'])}`;
}

/**
 * A node may become the leader only if it won, was announced, is the scenario's initial leader, or
 * found no other live node.
 */
function checkBecomesLeader(step: Step, transition: Transition, rank: Rank): string | null {
  const { node, before, after } = transition;
  if (after.leader !== node || before.leader === node) return null;
  const message = getReceivedMessage(step);
  const isNamed =
    message !== null &&
    isAnnouncement(message) &&
    (message['leader'] === node || message['id'] === rank(node));
  const isAlone = step.event.kind === 'timer' || step.event.kind === 'start';
  if (isNamed || isAlone || hasOwnMessageReturned(step, transition, rank)) return null;
  // Skip a timeout that the user fired manually. It appears as a command without a message.
  if (step.event.kind === 'command' && message === null) return null;
  return `${formatNode(node)} became the coordinator before its ID had returned`;
}

export const winRequiresFullLap = defineProperty({
  id: 'G1',
  isInternal: true,
  claim:
    'A coordinator is announced only after an election message has traveled all the way around the ring.',
  source: 'Chang, Roberts 1979; S. Merz, TLA+ specification: Correctness',
  memory: ({ rank }) => ({ rank }),
  holds(step, { rank }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    return (
      checkAnnouncement(step, transition, rank) ??
      checkListWinner(step, transition, rank) ??
      checkAnnouncedId(step, transition) ??
      checkBecomesLeader(step, transition, rank) ??
      true
    );
  },
});

/** A candidate must not forward an ID that loses to its own. */
function checkDiscardsWorseId(step: Step, { node, before }: Transition, rank: Rank): string | null {
  const { variant, winner } = getParams(step);
  const type = variant === 'hirschberg-sinclair' ? 'PROBE' : 'ELECTION';
  const mayForwardAll = variant === 'list' || variant === 'peterson';
  const isRelay = variant === 'passive' && before.status !== 'running' && before.leader !== node;
  if (mayForwardAll || isRelay || getReceivedMessage(step)?.type !== type) return null;
  const own = rank(node);
  for (const message of getSentMessages(step)) {
    const id = Number(message['id']);
    const isWorse = winner === 'max' ? id < own : id > own;
    if (message.type !== type || !isWorse) continue;
    return `${formatNode(node)} forwarded ID ${id} even though its own ID, ${own}, outranks it`;
  }
  return null;
}

/** In the `highest-id` variant, the ID in a message never gets worse. */
function checkKeepsBetterId(step: Step, { node }: Transition): string | null {
  const { variant, winner } = getParams(step);
  const received = getReceivedMessage(step);
  if (variant !== 'highest-id' || received === null) return null;
  const sent = getSentMessages(step).find(({ type }) => type === 'ELECTION');
  if (sent === undefined) return null;
  const [before, after] = [Number(received['id']), Number(sent['id'])];
  if (winner === 'max' ? after >= before : after <= before) return null;
  return `${formatNode(node)} replaced ID ${before} with ID ${after}, which loses to it`;
}

/**
 * A node forwards at most one message per message received, unless it starts an election or a new
 * phase.
 */
function checkNoExtraMessages(step: Step, { node, before, after }: Transition): string | null {
  if (hasStartedElection(step) || after.phase > before.phase) return null;
  const isResend = step.event.kind === 'timer' || step.event.kind === 'command';
  const receivedCount = getReceivedMessage(step) !== null || isResend ? 1 : 0;
  const sentCount = getSentMessages(step).length;
  if (sentCount <= receivedCount) return null;
  return `${formatNode(node)} sent more ring messages (${sentCount}) than it received (${receivedCount})`;
}

export const forwardingRules = defineProperty({
  id: 'G5',
  isInternal: true,
  claim:
    'No node forwards an ID that it should discard, and forwarding never creates extra messages.',
  source: 'Chang, Roberts 1979; Hirschberg, Sinclair 1980',
  memory: ({ rank }) => ({ rank }),
  holds(step, { rank }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    return (
      checkDiscardsWorseId(step, transition, rank) ??
      checkKeepsBetterId(step, transition) ??
      checkNoExtraMessages(step, transition) ??
      true
    );
  },
});
