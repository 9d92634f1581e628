/**
 * Looks up and caches how each message is drawn. The narration module decides which messages are
 * routine, so that the cluster view, playback speed and Steps agree.
 */
import type { AnyMessage, MessageStyle } from '../../engine/protocol';
import type { InFlightMessage, RunView } from '../../session/types';

/** A message's style, and whether it is routine traffic that recurs in a healthy cluster. */
export interface MessageAppearance {
  readonly face: MessageStyle;
  /** The protocol's name for the message, such as `RequestVote`. */
  readonly type: string;
  readonly routine: boolean;
}

const DEFAULT_STYLE: MessageStyle = { word: '', initial: '', shape: 'answer', color: 'quiet' };
const appearanceByMessage = new WeakMap<AnyMessage, MessageAppearance>();

/**
 * Returns a message's appearance. A type that the algorithm does not describe is styled as a plain
 * reply.
 */
export function getMessageAppearance(run: RunView, message: AnyMessage): MessageAppearance {
  const cached = appearanceByMessage.get(message);
  if (cached !== undefined) return cached;
  const { presentation } = run.algorithm;
  const describe = presentation.messages[message.type];
  const found: MessageAppearance = {
    face: describe === undefined ? DEFAULT_STYLE : describe(message),
    type: message.type,
    routine: describe !== undefined && presentation.routine(message),
  };
  appearanceByMessage.set(message, found);
  return found;
}

interface AppearanceCache {
  readonly revision: number;
  readonly looks: Map<number, MessageAppearance>;
}

const cacheByRun = new WeakMap<RunView, AppearanceCache>();
/**
 * The cache is cleared when it exceeds this many messages. Evicted messages can be recovered by
 * replaying the run.
 */
const MAX_CACHE_SIZE = 20_000;

function getRunCache(run: RunView): Map<number, MessageAppearance> {
  let cache = cacheByRun.get(run);
  if (cache === undefined || cache.revision !== run.revision || cache.looks.size > MAX_CACHE_SIZE) {
    cache = { revision: run.revision, looks: new Map() };
    cacheByRun.set(run, cache);
  }
  return cache.looks;
}

/** Returns an in-flight message's appearance and caches it for use after delivery. */
export function getInFlightMessageAppearance(
  run: RunView,
  flight: InFlightMessage,
): MessageAppearance {
  const found = getMessageAppearance(run, flight.message);
  getRunCache(run).set(flight.sent, found);
  return found;
}

/**
 * Returns the appearance of any message sent so far. If it is not cached, the run is replayed to
 * recover the message.
 */
export function getSentMessageAppearance(run: RunView, sent: number): MessageAppearance {
  const cache = getRunCache(run);
  let found = cache.get(sent);
  if (found === undefined) {
    found = getMessageAppearance(run, run.message(sent));
    cache.set(sent, found);
  }
  return found;
}

/** True if the message was sent on receiving one from its receiver, or is styled as a reply. */
export function isReply(
  { trace }: RunView,
  { sent, to }: InFlightMessage,
  { face }: MessageAppearance,
): boolean {
  if (face.shape === 'answer' || face.shape === 'grant') return true;
  const cause = trace.messageOf(trace.sent(sent).sentBy);
  return (
    cause >= 0 &&
    trace.sent(cause).from === to &&
    trace.typeOf(cause) !== trace.typeOf(sent) &&
    face.color !== 'lead'
  );
}

/** A message that waited for a disk write leaves in a later event than the one whose handler sent it. */
export function findSendingHandler({ trace }: RunView, sentBy: number): number {
  const isHandler = (event: number): boolean =>
    trace.actorOf(event) === trace.actorOf(sentBy) &&
    !['written', 'arrive', 'drop'].includes(trace.kind(event));
  let event = sentBy;
  while (event > 0 && !isHandler(event)) event--;
  return event;
}
