/** Compares events by their timers and messages, which needs no replay. */
import type { RunView } from '../../session/types';
import { createEventCache } from './eventCache';

/** The size of the sample of routine events that later events are compared with. */
const SAMPLED_EVENTS_PER_NODE = 50;

/** Names what an event received and sent. */
export function describeTraffic({ trace }: RunView, event: number): string {
  const { message, timer, sends } = trace.event(event);
  const sent = Array.from({ length: sends[1] - sends[0] }, (_, at) => sends[0] + at);
  const messages = [...(message === null ? [] : [message]), ...sent].map((one) => trace.sent(one));
  return [timer?.name, ...messages.map(({ type, from, to }) => `${type} ${from} ${to}`)].join();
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
