/**
 * Separates notable messages and events from routine traffic such as heartbeats. Uses only what is
 * known at a given time, never the eventual fate of a message in flight.
 */
import type { AnyMessage, NodeId, Sent, Micros } from '../engine/protocol';
import type { Flight, RunView } from '../session/types';
import { chronicleOf } from './chronicle';
import type { Belief } from './chronicle';

/**
 * Classification of a message by its content alone: 0 is not yet classified, 1 is routine, 2 is
 * never routine.
 */
const ROUTINE = 1;
const SPECIAL = 2;

interface Looked {
  readonly revision: number;
  kinds: Uint8Array;
  /** The number of sent messages when the messages in flight were last classified. */
  end: number;
}

const looked = new WeakMap<RunView, Looked>();

function looksOf(run: RunView, size: number): Looked {
  let looks = looked.get(run);
  if (looks === undefined || looks.revision !== run.revision) {
    looks = { revision: run.revision, kinds: new Uint8Array(Math.max(1024, size)), end: -1 };
    looked.set(run, looks);
  }
  if (looks.kinds.length < size) {
    const wider = new Uint8Array(size * 2);
    wider.set(looks.kinds);
    looks.kinds = wider;
  }
  return looks;
}

/**
 * Returns true if the message, judged by content alone, is traffic that recurs in a healthy
 * cluster.
 */
export function isRoutine(run: RunView, message: AnyMessage): boolean {
  const { face } = run.algorithm;
  const describe = face.messages[message.type];
  if (describe === undefined || !face.routine(message)) return false;
  return describe(message).shape !== 'refusal';
}

/** Classifies a message by its send index using `isRoutineMessage`, and caches the result. */
function kindOf(run: RunView, sent: number, message?: AnyMessage): number {
  const { kinds } = looksOf(run, Math.max(run.trace.sends, sent + 1));
  const known = kinds[sent] ?? 0;
  if (known !== 0) return known;
  const kind = isRoutine(run, message ?? run.message(sent)) ? ROUTINE : SPECIAL;
  kinds[sent] = kind;
  return kind;
}

/**
 * Returns true if both beliefs name the same leader and attempt, in which case a routine message
 * only confirms them.
 */
function agree(a: Belief, b: Belief): boolean {
  return a.leader !== null && a.leader === b.leader && a.attempt === b.attempt;
}

/**
 * Returns true if a message is notable as of `event` events. Nonroutine messages always are. A
 * routine message is notable if its receiver does not yet share the sender's belief (a new leader's
 * first heartbeat), if it was lost, or if it changed a role, belief or attempt. It is not notable
 * if its receiver was already down when it was sent.
 */
export function story(run: RunView, message: Sent | Flight, event = run.playhead.event): boolean {
  if ('message' in message) {
    if (kindOf(run, message.sent, message.message) === SPECIAL) return true;
    return isNews(run, message.from, message.to, event);
  }
  if (kindOf(run, message.index) === SPECIAL) return true;
  const { endedBy, fate, from, to } = message;
  if (endedBy < 0 || endedBy >= event) return isNews(run, from, to, event);
  const chronicle = chronicleOf(run);
  if (fate === 'crashed') return chronicle.node(to).up.after(message.sentBy + 1);
  return fate !== 'delivered' || chronicle.hasFacts(endedBy);
}

/** Returns true if a message was notable just after it was sent, regardless of its fate. */
export function storyWhenSent(run: RunView, sent: Sent): boolean {
  if (kindOf(run, sent.index) === SPECIAL) return true;
  return isNews(run, sent.from, sent.to, sent.sentBy + 1);
}

/**
 * Returns true if a routine message in flight matters after `events` events: either sender and
 * receiver are connected and do not yet agree, or the receiver is a crashed leader that the sender
 * still follows.
 */
function isNews(run: RunView, from: NodeId, to: NodeId, events: number): boolean {
  const chronicle = chronicleOf(run);
  if (!chronicle.isCandidate(to)) return false;
  const sender = chronicle.node(from);
  const receiver = chronicle.node(to);
  const belief = sender.belief.after(events);
  if (belief.leader === null || !sender.up.after(events)) return false;
  if (!chronicle.linked(from, to, events)) return false;
  if (!receiver.up.after(events)) return belief.leader === to;
  return !receiver.paused.after(events) && !agree(belief, receiver.belief.after(events));
}

/** Counts the messages sent at or before `us`. Their send indexes are [0, count). */
function sentUntil(run: RunView, us: Micros): number {
  const { trace } = run;
  const count = trace.countAt(us);
  return count < trace.length ? trace.event(count).sends[0] : trace.sends;
}

/**
 * Returns true if a notable message that was sent less than `spanUs` ago is still in flight at
 * `us`.
 */
export function storyInFlight(run: RunView, us: Micros, spanUs: Micros): boolean {
  const end = sentUntil(run, us);
  const first = sentUntil(run, us - spanUs);
  if (first === end) return false;
  if (us === run.playhead.us) lookAtFlights(run, end);
  const { kinds } = looksOf(run, run.trace.sends);
  const chronicle = chronicleOf(run);
  const events = run.trace.countAt(us);
  const agreed = chronicle.agreed.at(us);
  for (let index = end - 1; index >= first; index--) {
    if (agreed && kinds[index] === ROUTINE) continue;
    const sent = run.trace.sent(index);
    if (sent.endedBy >= 0 && sent.endedUs <= us) continue;
    if (kindOf(run, index) === SPECIAL) return true;
    if (isNews(run, sent.from, sent.to, events)) return true;
  }
  return false;
}

/**
 * Classifies the messages in flight at the playhead, where their content is available without a
 * replay.
 */
function lookAtFlights(run: RunView, end: number): void {
  const looks = looksOf(run, run.trace.sends);
  if (looks.end === end) return;
  looks.end = end;
  for (const { sent, message } of run.flights()) kindOf(run, sent, message);
}

/**
 * Returns true if stepping in Focus mode should stop at this event: a change of role, belief,
 * leadership or links, any user or scripted command, or the sending, delivery or loss of a notable
 * message.
 */
export function isStoryEvent(run: RunView, event: number): boolean {
  const { trace } = run;
  const kind = trace.kind(event);
  if (kind === 'start' || kind === 'command' || kind === 'restart') return true;
  if (kind === 'request' || kind === 'act') return true;
  if (chronicleOf(run).hasFacts(event)) return true;
  const message = trace.messageOf(event);
  if (message >= 0 && endIsStory(run, message, event)) return true;
  const [first, end] = trace.event(event).sends;
  for (let sent = first; sent < end; sent++) if (kindOf(run, sent) === SPECIAL) return true;
  return false;
}

function endIsStory(run: RunView, index: number, event: number): boolean {
  if (kindOf(run, index) === SPECIAL) return true;
  const { kind, fate, sentBy, to } = { kind: run.trace.kind(event), ...run.trace.sent(index) };
  if (kind !== 'drop') return false;
  return (
    fate !== 'crashed' ||
    chronicleOf(run)
      .node(to)
      .up.after(sentBy + 1)
  );
}

/** Returns the event count just after the next notable event, or null if none is known. */
export function nextStory(run: RunView, events: number): number | null {
  for (let event = events; event < run.trace.length; event++) {
    if (isStoryEvent(run, event)) return event + 1;
  }
  return null;
}

/**
 * Returns the event count just after the notable event that precedes the last event shown, or 0 if
 * there is none.
 */
export function previousStory(run: RunView, events: number): number {
  for (let event = events - 2; event >= 0; event--) {
    if (isStoryEvent(run, event)) return event + 1;
  }
  return 0;
}
