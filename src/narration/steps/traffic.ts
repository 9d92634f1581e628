/** Lists the messages of events, and compares events by their timers and messages. It needs no replay. */
import type { SentMessageRecord } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { createEventCache } from './eventCache';

/** The size of the sample of routine events that later events are compared with. */
const SAMPLED_EVENTS_PER_NODE = 50;

export function listEventSends({ trace }: RunView, event: number): readonly SentMessageRecord[] {
  const [from, to] = trace.event(event).sends;
  return Array.from({ length: to - from }, (_, at) => trace.sent(from + at));
}

/** Lists the message that an event handles, if any, and then those that it sends. */
export function listEventMessages(run: RunView, event: number): readonly SentMessageRecord[] {
  const handled = run.trace.messageOf(event);
  return [...(handled < 0 ? [] : [run.trace.sent(handled)]), ...listEventSends(run, event)];
}

/** Names what an event received and sent. */
export function describeTraffic(run: RunView, event: number): string {
  const names = listEventMessages(run, event).map(({ type, from, to }) => `${type} ${from} ${to}`);
  return [run.trace.event(event).timer?.name, ...names].join();
}

const getSampleSize = ({ world }: RunView): number => SAMPLED_EVENTS_PER_NODE * world.ids.length;

const sampleTrafficBefore = createEventCache((run, end) => {
  const length = getSampleSize(run);
  return new Set(Array.from({ length }, (_, back) => describeTraffic(run, end - 1 - back)));
});

/**
 * True if the event's traffic already occurs in the sample. The sample starts at the last notable event, or at
 * `since` if that is later. Events within the sample are never repeats.
 */
export function repeatsRoutine(run: RunView, event: number, since: number): boolean {
  const end = Math.max(since, run.trace.findNotable(event, -1)) + getSampleSize(run);
  return event >= end && sampleTrafficBefore(run, end).has(describeTraffic(run, event));
}
