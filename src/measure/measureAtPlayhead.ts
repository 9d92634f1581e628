/** What a view may measure: a run up to its playhead, however far the run has been computed. */
import type { Playhead, RecordedRunView, TraceView } from './types';
import type { ClusterStatus } from './clusterStatus';
import type { MessageTotals } from './messageTotals';
import { MessageCounter, sumCounts } from './messageTotals';
import type { RangeTotals, Totals } from './metrics';
import { measureRanges, measureTotals } from './metrics';
import type { RunRange, StatusInterval } from './statusHistory';
import { RUN_START, getStatusAfter, listStatusIntervals } from './statusHistory';

const counters = new WeakMap<TraceView, { revision: number; counter: MessageCounter }>();

export function countMessages(
  { trace, revision }: Pick<RecordedRunView, 'trace' | 'revision'>,
  range: RunRange,
): MessageTotals {
  let cached = counters.get(trace);
  if (cached?.revision !== revision)
    counters.set(trace, (cached = { revision, counter: new MessageCounter(trace) }));
  return cached.counter.count(range);
}

export const getStatus = ({ statusChanges, playhead }: RecordedRunView): ClusterStatus =>
  getStatusAfter(statusChanges, playhead.event);

export const listIntervalsSoFar = ({
  statusChanges,
  playhead,
}: RecordedRunView): readonly StatusInterval[] =>
  listStatusIntervals(statusChanges, { from: RUN_START, to: playhead });

/** True if there are two active leaders, or have been for some time. */
export const hasHadConflict = (run: RecordedRunView): boolean =>
  [getStatus(run), ...listIntervalsSoFar(run)].some(({ conflicting }) => conflicting.length > 0);

export function measureRun(
  run: RecordedRunView,
  from: Playhead = RUN_START,
  to = run.playhead,
): Totals {
  const { statusChanges, facts } = run;
  const countElectionMessages = (range: RunRange): number =>
    sumCounts(countMessages(run, range).election);
  return measureTotals({ statusChanges, facts, countElectionMessages }, { from, to });
}

export const measureAfterCommands = (run: RecordedRunView, to = run.playhead): RangeTotals =>
  measureRanges(run.facts, to, ({ from }) => measureRun(run, from, to));
