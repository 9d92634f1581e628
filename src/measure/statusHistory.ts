/** Records the changes of a cluster's status, and reads them back as intervals. */
import type { Algorithm, Micros, NodeId, WorldView } from '../engine/protocol';
import type { Playhead } from './types';
import type { ClusterStatus } from './clusterStatus';
import { NO_LEADER, getClusterStatus } from './clusterStatus';

/** The status after the event with this number. */
export interface StatusChange extends ClusterStatus, Playhead {}

/** The events from `from.event` up to but excluding `to.event`, and the time between the two positions. */
export interface RunRange {
  readonly from: Playhead;
  readonly to: Playhead;
}

export interface TimeSpan {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

export interface StatusInterval extends ClusterStatus, TimeSpan {}

export const RUN_START: Playhead = { event: 0, us: 0 };

const isSameList = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id, at) => id === b[at]);

const isSameStatus = (a: ClusterStatus, b: ClusterStatus): boolean =>
  a.working === b.working &&
  isSameList(a.conflicting, b.conflicting) &&
  isSameList(a.stale, b.stale);

export class StatusRecorder {
  readonly changes: StatusChange[] = [];

  constructor(private readonly algorithm: Algorithm) {}

  /** The kernel calls this after every event that can change the status. */
  readonly record = (world: WorldView): void => {
    const status = getClusterStatus({ algorithm: this.algorithm, world });
    if (isSameStatus(status, this.changes.at(-1) ?? NO_LEADER)) return;
    const { working, conflicting, stale } = status;
    this.changes.push({ working, conflicting, stale, event: world.events - 1, us: world.us });
  };

  truncate(events: number): void {
    this.changes.length = countChanges(this.changes, events);
  }
}

/** Counts the changes, or other records in event order, that the first `events` events made. */
export function countChanges(
  changes: readonly { readonly event: number }[],
  events: number,
): number {
  let [low, high] = [0, changes.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (changes[middle]!.event < events) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const getStatusAfter = (changes: readonly StatusChange[], events: number): ClusterStatus =>
  changes[countChanges(changes, events) - 1] ?? NO_LEADER;

/** The intervals cover the range without gaps. A status that lasts no time has no interval. */
export function listStatusIntervals(
  changes: readonly StatusChange[],
  { from, to }: RunRange,
): readonly StatusInterval[] {
  const [first, end] = [countChanges(changes, from.event), countChanges(changes, to.event)];
  const intervals: StatusInterval[] = [];
  for (let at = first; at <= end; at++) {
    const { working, conflicting, stale } = changes[at - 1] ?? NO_LEADER;
    const fromUs = at === first ? from.us : changes[at - 1]!.us;
    const toUs = at === end ? to.us : changes[at]!.us;
    if (toUs > fromUs) intervals.push({ working, conflicting, stale, fromUs, toUs });
  }
  return intervals;
}

/** Joins neighboring intervals with the same key, and leaves out those whose key is null. */
export function mergeIntervals(
  intervals: readonly StatusInterval[],
  getKey: (status: ClusterStatus) => string | null,
): readonly StatusInterval[] {
  const merged: StatusInterval[] = [];
  for (const interval of intervals) {
    const [key, last] = [getKey(interval), merged.at(-1)];
    if (key === null) continue;
    if (last?.toUs !== interval.fromUs || getKey(last) !== key) merged.push(interval);
    else merged[merged.length - 1] = { ...interval, fromUs: last.fromUs };
  }
  return merged;
}

/** Lists the periods of each working leader. Those without one are the outages. */
export const listLeaders = (intervals: readonly StatusInterval[]): readonly StatusInterval[] =>
  mergeIntervals(intervals, ({ working }) => working ?? '');

/** Lists the times at which other nodes began to lead than before, with or without an outage in between. */
export const listLeaderChanges = (
  changes: readonly StatusChange[],
  range: RunRange,
): readonly Micros[] =>
  listStatusIntervals(changes, range)
    .map(({ working, conflicting, fromUs }) => ({ leaders: conflicting.join() || working, fromUs }))
    .filter(({ leaders }) => leaders !== null)
    .filter(({ leaders }, at, all) => at > 0 && leaders !== all[at - 1]!.leaders)
    .map(({ fromUs }) => fromUs);

/** Returns the position at which the outage at `position` began, or null if a leader is working. */
export function findOutageStart(
  changes: readonly StatusChange[],
  position: Playhead,
): Playhead | null {
  let start: Playhead | null = null;
  for (let at = countChanges(changes, position.event) - 1; at >= 0; at--) {
    const change = changes[at]!;
    if (change.working === null) start = change;
    else if (start === null || change.us < start.us) return start;
  }
  return RUN_START;
}
