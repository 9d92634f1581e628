/**
 * Looks up and caches the appearance of messages, and decides which routine messages are drawn as
 * ticks. The narration module decides which messages are significant, so the stage, playback pace
 * and step list agree.
 */
import type { AnyMessage, MessageFace } from '../engine/protocol';
import type { Flight, RunView } from '../session/types';

/** A message's style, and whether it is routine traffic that recurs in a healthy cluster. */
export interface Looks {
  readonly face: MessageFace;
  /** The protocol's name for the message, such as `RequestVote`. */
  readonly type: string;
  readonly routine: boolean;
}

const PLAIN: MessageFace = { word: '', initial: '', shape: 'answer', colour: 'quiet' };
const looks = new WeakMap<AnyMessage, Looks>();

/**
 * Returns a message's appearance. A type that the algorithm does not describe is styled as a plain
 * reply.
 */
export function looksOf(run: RunView, message: AnyMessage): Looks {
  const cached = looks.get(message);
  if (cached !== undefined) return cached;
  const { face } = run.algorithm;
  const describe = face.messages[message.type];
  const found: Looks = {
    face: describe === undefined ? PLAIN : describe(message),
    type: message.type,
    routine: describe !== undefined && face.routine(message),
  };
  looks.set(message, found);
  return found;
}

interface Seen {
  readonly revision: number;
  readonly looks: Map<number, Looks>;
}

const seen = new WeakMap<RunView, Seen>();
/** The cache is reset above this size. Evicted messages are recovered by replay. */
const SEEN_MAX = 20_000;

function seenOf(run: RunView): Map<number, Looks> {
  let known = seen.get(run);
  if (known === undefined || known.revision !== run.revision || known.looks.size > SEEN_MAX) {
    known = { revision: run.revision, looks: new Map() };
    seen.set(run, known);
  }
  return known.looks;
}

/** Returns an in-flight message's appearance and caches it for use after delivery. */
export function looksOfFlight(run: RunView, flight: Flight): Looks {
  const found = looksOf(run, flight.message);
  seenOf(run).set(flight.sent, found);
  return found;
}

/** Returns the appearance of any message sent so far, from the cache or else by replay. */
export function looksOfSent(run: RunView, sent: number): Looks {
  const known = seenOf(run);
  let found = known.get(sent);
  if (found === undefined) {
    found = looksOf(run, run.message(sent));
    known.set(sent, found);
  }
  return found;
}

/**
 * True if a routine message is drawn as a tick. Requests are drawn, and their replies are hidden.
 */
export function ticks(look: Looks): boolean {
  return look.face.shape !== 'answer' && look.face.shape !== 'grant';
}
