/** Finds the messages that led to an event. It reads nothing after that event. */
import { isReplyShape } from '../../narration/rounds/roundSummary';
import { findTimerSetter } from '../../narration/steps/timerSetter';
import { listEventSends } from '../../narration/steps/traffic';
import type { RunView } from '../../session/types';
import { findSendingHandler, getSentMessageAppearance } from '../messages/messageAppearance';
import type { StepMessage } from '../steps/stepMessages';
import type { KnownFate } from './types';

/** Bounds a search through the trace, so that heavy traffic cannot slow down a step. */
const MAX_EVENTS_SCANNED = 2000;
const MAX_TRAIL = 60;
/** Two nodes may answer each other forever. */
const MAX_REPLY_DEPTH = 3;

export function readMessage(run: RunView, sent: number): StepMessage {
  return { face: getSentMessageAppearance(run, sent).face, ...run.trace.sent(sent) };
}

export const listSent = (run: RunView, event: number): readonly StepMessage[] =>
  listEventSends(run, event).map(({ index }) => readMessage(run, index));

/** A routine message has no shape that says so. It is a reply if it answers a request of its receiver. */
export function isReplyMessage(
  run: RunView,
  message: StepMessage,
  depth = MAX_REPLY_DEPTH,
): boolean {
  const { face, to, type, sentBy } = message;
  if (face.shape !== 'routine' || face.color === 'lead') return isReplyShape(face.shape);
  const cause = run.trace.messageOf(findSendingHandler(run, sentBy));
  if (cause < 0 || depth === 0) return false;
  const request = readMessage(run, cause);
  return request.from === to && request.type !== type && !isReplyMessage(run, request, depth - 1);
}

/** Returns what is known of a message after `events` events. */
export function getKnownFate({ endedBy, fate }: StepMessage, events: number): KnownFate {
  if (endedBy < 0 || endedBy >= events) return 'flying';
  return fate === 'delivered' ? 'delivered' : 'lost';
}

/** Lists a handler's event, and those before `until` in which its disk writes let it go on. */
export function listHandlerEvents({ trace }: RunView, handler: number, until: number): number[] {
  const events = [handler];
  for (let event = handler + 1; event < Math.min(until, handler + MAX_EVENTS_SCANNED); event++) {
    if (trace.actorOf(event) !== trace.actorOf(handler)) continue;
    if (trace.kind(event) === 'written') events.push(event);
    else if (!['arrive', 'drop'].includes(trace.kind(event))) break;
  }
  return events;
}

/** Returns the event whose handler set the timer that fires in an event, or -1 if none did. */
function findSettingHandler(run: RunView, fired: number): number {
  const setter = findTimerSetter(run, fired);
  return setter?.timerUs === undefined ? -1 : findSendingHandler(run, setter.event);
}

/** Returns the message at which a request or its reply had got stuck by an event, or null if neither had. */
function findStuckMessage(run: RunView, request: StepMessage, by: number): StepMessage | null {
  if (getKnownFate(request, by) !== 'delivered') return request;
  const reply = listHandlerEvents(run, request.endedBy, by)
    .flatMap((event) => listSent(run, event))
    .find(({ to }) => to === request.from);
  return reply && getKnownFate(reply, by) !== 'delivered' ? reply : null;
}

/** Returns the last lost message that would have restarted a timer, as `heard` did. */
function listMissed(run: RunView, heard: number, setter: number, fired: number): StepMessage[] {
  const { trace } = run;
  const { from, to, type } = trace.sent(heard);
  for (let event = fired - 1; event > Math.max(setter, fired - MAX_EVENTS_SCANNED); event--) {
    if (trace.kind(event) !== 'drop' || trace.messageOf(event) < 0) continue;
    const lost = trace.sent(trace.messageOf(event));
    if (lost.from === from && lost.to === to && lost.type === type)
      return [readMessage(run, lost.index)];
  }
  return [];
}

/** Lists what a timeout waited for in vain: requests of a type that got no reply, or else a heartbeat. */
function listAwaited(run: RunView, fired: number): readonly StepMessage[] {
  let setter = findSettingHandler(run, fired);
  // A timer that only sets another one prolongs the same wait.
  if (setter >= 0 && run.trace.kind(setter) === 'timer' && listSent(run, setter).length === 0)
    setter = findSettingHandler(run, setter);
  if (setter < 0) return [];
  const requests = listHandlerEvents(run, setter, fired)
    .flatMap((event) => listSent(run, event))
    .filter((one) => !isReplyMessage(run, one) && one.from !== one.to);
  const heard = run.trace.messageOf(setter);
  if (requests.length === 0) return heard < 0 ? [] : listMissed(run, heard, setter, fired);
  const stuck = requests.map((request) => findStuckMessage(run, request, fired));
  const answered = new Set(requests.filter((_, at) => stuck[at] === null).map(({ type }) => type));
  return requests.flatMap(({ type }, at) => (answered.has(type) ? [] : (stuck[at] ?? [])));
}

/** Lists the message that an event handles, or those that its timer waited for. */
export function listCauses(run: RunView, event: number): readonly StepMessage[] {
  const { trace } = run;
  const handler = trace.kind(event) === 'written' ? findSendingHandler(run, event) : event;
  if (trace.kind(handler) === 'timer') return listAwaited(run, handler);
  const { command } = trace.event(handler);
  const message = run.commands[command ?? -1]?.outcome?.message ?? trace.messageOf(handler);
  return message < 0 ? [] : [readMessage(run, message)];
}

/** Lists the votes that were counted before a delivered one: the earlier replies to the same broadcast. */
export function listEarlierReplies(run: RunView, reply: StepMessage): readonly StepMessage[] {
  const { trace } = run;
  const [firstSent, endSent] = trace.event(reply.endedBy).sends;
  if (!isReplyMessage(run, reply) || (reply.face.color !== 'yes' && endSent - firstSent < 2))
    return [];
  const findBroadcast = (sentBy: number): number => {
    const request = trace.messageOf(findSendingHandler(run, sentBy));
    return request < 0 || trace.sent(request).from !== reply.to ? -1 : trace.sent(request).sentBy;
  };
  const broadcast = findBroadcast(reply.sentBy);
  if (broadcast < 0) return [];
  const found: StepMessage[] = [];
  const first = Math.max(broadcast, reply.endedBy - MAX_EVENTS_SCANNED);
  for (let event = reply.endedBy - 1; event > first; event--) {
    if (trace.kind(event) !== 'deliver' || trace.messageOf(event) < 0) continue;
    const { index, to, type, sentBy } = trace.sent(trace.messageOf(event));
    if (to === reply.to && type === reply.type && findBroadcast(sentBy) === broadcast)
      found.push(readMessage(run, index));
  }
  return found.filter(({ face }) => face.color === reply.face.color);
}

/** Lists the hops that led to the messages, the latest first. */
export function listEarlierHops(
  run: RunView,
  messages: readonly StepMessage[],
): readonly StepMessage[] {
  const hops = new Map<number, StepMessage>();
  for (let level = messages; level.length > 0 && hops.size < MAX_TRAIL;) {
    level = level
      .flatMap(({ sentBy }) => listCauses(run, sentBy))
      .filter(({ index }) => !hops.has(index) && !getSentMessageAppearance(run, index).routine);
    for (const hop of level) hops.set(hop.index, hop);
  }
  return [...hops.values()].sort((a, b) => b.index - a.index);
}
