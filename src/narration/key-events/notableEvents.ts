/**
 * Separates notable messages and events from routine traffic such as heartbeats. The decision never
 * depends on what later happens to a message in flight.
 */
import type { AnyMessage, NodeId, SentMessageRecord, Micros } from '../../engine/protocol';
import type { InFlightMessage, RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { LeaderBelief } from '../runHistoryIndex';

/** True for a routine message that says nothing about the leader. */
function isBookkeeping({ trace, algorithm }: RunView, sent: number): boolean {
  const types = algorithm.presentation.bookkeeping;
  return types !== undefined && trace.isRoutine(sent) && types.includes(trace.typeOf(sent));
}

/**
 * Returns true if two nodes agree on the leader and its term or ballot. A heartbeat between them
 * then carries no news.
 */
function agreeOnLeader(a: LeaderBelief, b: LeaderBelief): boolean {
  return a.leader !== null && a.leader === b.leader && a.attempt === b.attempt;
}

/**
 * Returns true if a message is worth showing after `event` events. Non-routine messages always are.
 * A routine message, such as a heartbeat, is shown if it brings news of a leader, was lost, or
 * changed the receiver's role, leader or term. It is not shown if its receiver was already down
 * when it was sent.
 */
export function isNotableMessage(
  run: RunView,
  message: SentMessageRecord | InFlightMessage,
  event = run.playhead.event,
): boolean {
  if ('message' in message)
    return !run.trace.isRoutine(message.sent) || isInformative(run, message.sent, message, event);
  if (!run.trace.isRoutine(message.index)) return true;
  const { endedBy, fate, to } = message;
  if (endedBy < 0 || endedBy >= event) return isInformative(run, message.index, message, event);
  const history = getRunHistory(run);
  if (fate === 'crashed') return history.node(to).up.after(message.sentBy + 1);
  return fate !== 'delivered' || history.hasFacts(endedBy);
}

/**
 * Returns true if a message was worth showing at the time it was sent, regardless of what happened
 * to it later.
 */
export function wasNotableWhenSent(run: RunView, sent: SentMessageRecord): boolean {
  return !run.trace.isRoutine(sent.index) || isInformative(run, sent.index, sent, sent.sentBy + 1);
}

/**
 * Returns true if a routine message in flight is worth showing. It is if the two nodes are
 * connected but disagree on the leader, or if the sender still follows the receiver after the
 * receiver has crashed.
 */
function isInformative(
  run: RunView,
  sent: number,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  events: number,
): boolean {
  if (isBookkeeping(run, sent)) return false;
  const history = getRunHistory(run);
  if (!history.isCandidate(to)) return false;
  const sender = history.node(from);
  const receiver = history.node(to);
  const belief = sender.belief.after(events);
  if (belief.leader === null || !sender.up.after(events)) return false;
  if (!history.linked(from, to, events)) return false;
  if (!receiver.up.after(events)) return belief.leader === to;
  return !receiver.paused.after(events) && !agreeOnLeader(belief, receiver.belief.after(events));
}

/** Counts the messages sent at or before `us`. Their send indexes are [0, count). */
export function countSentUntil({ trace }: RunView, us: Micros): number {
  return trace.countSendsBefore(trace.countAt(us));
}

/**
 * Returns true if a notable message that was sent less than `spanUs` ago is still in flight at
 * `us`. `isIgnored` leaves out the messages that an event sent.
 */
export function hasNotableMessageInFlight(
  run: RunView,
  us: Micros,
  spanUs: Micros,
  isIgnored?: (run: RunView, event: number) => boolean,
): boolean {
  const end = countSentUntil(run, us);
  const first = countSentUntil(run, us - spanUs);
  if (first === end) return false;
  const history = getRunHistory(run);
  const events = run.trace.countAt(us);
  const agreed = history.agreed.at(us);
  for (let index = end - 1; index >= first; index--) {
    if (agreed && run.trace.isRoutine(index)) continue;
    const sent = run.trace.sent(index);
    if (sent.endedBy >= 0 && sent.endedUs <= us) continue;
    const isNotable = !run.trace.isRoutine(index) || isInformative(run, index, sent, events);
    if (isNotable && !isIgnored?.(run, sent.sentBy)) return true;
  }
  return false;
}

/**
 * Returns true for commands, events involving a notable message, and changes to roles, leaders or
 * network links.
 */
export function isNotableEvent(run: RunView, event: number): boolean {
  const { trace } = run;
  if (trace.isNotable(event)) return true;
  if (trace.kind(event) !== 'drop' || trace.messageOf(event) < 0) return false;
  const { fate, sentBy, to } = trace.sent(trace.messageOf(event));
  return (
    fate !== 'crashed' ||
    getRunHistory(run)
      .node(to)
      .up.after(sentBy + 1)
  );
}

/** Neighboring events replay together, whereas each message's sending may need a replay of its own. */
const readEndedMessage = (run: RunView, event: number): AnyMessage =>
  run.step(event).message ?? run.message(run.trace.messageOf(event));

/**
 * Returns true if a reply or a bookkeeping message changes nothing, because its receiver ignores it
 * or is down. A program's replies are exempt, since ignoring one may be its bug.
 */
export function isUnusedReply(run: RunView, event: number): boolean {
  const { trace, algorithm } = run;
  const sent = trace.messageOf(event);
  const history = getRunHistory(run);
  if (sent < 0 || algorithm.program !== undefined || history.hasFacts(event)) return false;
  const message = readEndedMessage(run, event);
  const shape = algorithm.presentation.messages[message.type]?.(message).shape;
  if (shape !== 'answer' && shape !== 'grant' && !isBookkeeping(run, sent)) return false;
  const { fate, to } = trace.sent(sent);
  if (trace.kind(event) !== 'deliver') return trace.kind(event) === 'drop' && fate === 'crashed';
  // A late answer can show that its receiver was wrong to declare itself the leader.
  if (shape === 'answer' && history.node(to).belief.after(event).leader === to) return false;
  const { effects, before, after } = run.step(event);
  return (
    effects.every((effect) => effect.do === 'rule') &&
    JSON.stringify(before) === JSON.stringify(after)
  );
}

/** True if the event delivers or drops a message of the election. */
export function endsElectionMessage(run: RunView, event: number): boolean {
  const sent = run.trace.messageOf(event);
  if (sent < 0 || !run.trace.isElectionMessage(sent)) return false;
  return !run.trace.isRoutine(sent) && isNotableEvent(run, event);
}
