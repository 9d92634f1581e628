/**
 * Separates notable messages and events from routine traffic such as heartbeats. The decision never
 * depends on what later happens to a message in flight.
 */
import type { AnyMessage, NodeId, SentMessageRecord, Micros } from '../../engine/protocol';
import { isRoutineMessage } from '../../measure/markNotableEvent';
import type { InFlightMessage, RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import type { LeaderBelief } from '../runHistoryIndex';

/**
 * Classification of a message by its content alone: 0 is not yet classified, 1 is routine, 2 is
 * never routine, 3 is routine and says nothing about the leader.
 */
const ROUTINE = 1;
const SPECIAL = 2;
const BOOKKEEPING = 3;

interface MessageKindCache {
  readonly revision: number;
  kinds: Uint8Array;
  /** The number of sent messages when the messages in flight were last classified. */
  end: number;
}

const caches = new WeakMap<RunView, MessageKindCache>();

function getMessageKindCache(run: RunView, size: number): MessageKindCache {
  let cache = caches.get(run);
  if (cache === undefined || cache.revision !== run.revision) {
    cache = { revision: run.revision, kinds: new Uint8Array(Math.max(1024, size)), end: -1 };
    caches.set(run, cache);
  }
  if (cache.kinds.length < size) {
    const wider = new Uint8Array(size * 2);
    wider.set(cache.kinds);
    cache.kinds = wider;
  }
  return cache;
}

/** Classifies a message by its send index using `isRoutineMessage`, and caches the result. */
function classifyMessage(run: RunView, sent: number, message?: AnyMessage): number {
  const { kinds } = getMessageKindCache(run, Math.max(run.trace.sends, sent + 1));
  const known = kinds[sent] ?? 0;
  if (known !== 0) return known;
  const content = message ?? run.message(sent);
  const routine = run.algorithm.presentation.bookkeeping?.includes(content.type)
    ? BOOKKEEPING
    : ROUTINE;
  const kind = isRoutineMessage(run.algorithm, content) ? routine : SPECIAL;
  kinds[sent] = kind;
  return kind;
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
  if ('message' in message) {
    if (classifyMessage(run, message.sent, message.message) === SPECIAL) return true;
    return isInformative(run, message.sent, message, event);
  }
  if (classifyMessage(run, message.index) === SPECIAL) return true;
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
  if (classifyMessage(run, sent.index) === SPECIAL) return true;
  return isInformative(run, sent.index, sent, sent.sentBy + 1);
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
  if (classifyMessage(run, sent) === BOOKKEEPING) return false;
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
export function countSentUntil(run: RunView, us: Micros): number {
  const { trace } = run;
  const count = trace.countAt(us);
  return count < trace.length ? trace.event(count).sends[0] : trace.sends;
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
  if (us === run.playhead.us) classifyMessagesInFlight(run, end);
  const { kinds } = getMessageKindCache(run, run.trace.sends);
  const history = getRunHistory(run);
  const events = run.trace.countAt(us);
  const agreed = history.agreed.at(us);
  for (let index = end - 1; index >= first; index--) {
    if (agreed && kinds[index] === ROUTINE) continue;
    const sent = run.trace.sent(index);
    if (sent.endedBy >= 0 && sent.endedUs <= us) continue;
    const isNotable =
      classifyMessage(run, index) === SPECIAL || isInformative(run, index, sent, events);
    if (isNotable && !isIgnored?.(run, sent.sentBy)) return true;
  }
  return false;
}

/**
 * Classifies the messages now in flight as routine or not. Doing this now avoids replaying the run
 * later to read their content.
 */
function classifyMessagesInFlight(run: RunView, end: number): void {
  const cache = getMessageKindCache(run, run.trace.sends);
  if (cache.end === end) return;
  cache.end = end;
  for (const { sent, message } of run.flights()) classifyMessage(run, sent, message);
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
  if (
    shape !== 'answer' &&
    shape !== 'grant' &&
    classifyMessage(run, sent, message) !== BOOKKEEPING
  )
    return false;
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
  return (
    isNotableEvent(run, event) && !isRoutineMessage(run.algorithm, readEndedMessage(run, event))
  );
}
