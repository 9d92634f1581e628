/** Compares events by their timers and messages, which needs no replay. */
import type { RunView } from '../../session/types';
import { createEventCache } from './eventCache';

/** This many routine events in a row, for each node, show what the cluster's routine is. */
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

/** True if the cluster has long been quiet since the event `since`, and this event's traffic is as usual. */
export function repeatsRoutine(run: RunView, event: number, since: number): boolean {
  const end = Math.max(since, run.trace.findNotable(event, -1)) + getSampleSize(run);
  return event >= end && sampleTrafficBefore(run, end).has(describeTraffic(run, event));
}
