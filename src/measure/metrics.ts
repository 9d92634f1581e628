/** Every metric that users see. Views, experiments, the CLI and the manual all read this table. */
import { isFault, isIntervention } from '../engine/commands/commandTable';
import type { Fact } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import type { Playhead } from './types';
import type { ClusterStatus } from './clusterStatus';
import type { RunRange, StatusChange } from './statusHistory';
import { RUN_START, countChanges, getStatusAfter, listStatusIntervals } from './statusHistory';

export interface MeasuredRun {
  readonly statusChanges: readonly StatusChange[];
  readonly facts: readonly Fact[];
  countElectionMessages(range: RunRange): number;
}

export interface Metric {
  readonly name: string;
  readonly unit: 'ms' | 'count';
  readonly definition: string;
  readonly measure: (run: MeasuredRun, range: RunRange) => number;
  /** For a duration: true if it grows while the cluster has this status. */
  readonly grows?: (status: ClusterStatus) => boolean;
}

function defineDuration(
  name: string,
  definition: string,
  grows: NonNullable<Metric['grows']>,
): Metric {
  const measure: Metric['measure'] = ({ statusChanges }, range) =>
    listStatusIntervals(statusChanges, range)
      .filter(grows)
      .reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0) / 1000;
  return { name, unit: 'ms', definition, measure, grows };
}

export const METRICS: Readonly<Record<MetricId, Metric>> = {
  outageMs: defineDuration(
    'No working leader',
    'The time without a running leader that most nodes follow and can reach.',
    ({ working }) => working === null,
  ),
  twoActiveLeadersMs: defineDuration(
    'Two active leaders',
    'The time during which two or more running nodes could each act as the leader.',
    ({ conflicting }) => conflicting.length > 0,
  ),
  electionMessages: {
    name: 'Election messages',
    unit: 'count',
    definition: 'All messages sent, except heartbeats, renewals and replication.',
    measure: (run, range) => run.countElectionMessages(range),
  },
  attempts: {
    name: 'Election attempts',
    unit: 'count',
    definition:
      'The terms or ballots started or, in an algorithm without them, each node’s elections.',
    measure: ({ facts }, { from, to }) =>
      new Set(
        facts
          .slice(countChanges(facts, from.event), countChanges(facts, to.event))
          .filter((one) => one.fact === 'attempt')
          .map(({ key }) => key),
      ).size,
  },
};

export const METRIC_IDS = [
  'outageMs',
  'twoActiveLeadersMs',
  'electionMessages',
  'attempts',
] as const;

export type MetricId = (typeof METRIC_IDS)[number];

/** Each algorithm has its own kind of attempt, so attempts are compared only within one. */
export const listComparableMetrics = (scenarios: readonly Scenario[]): readonly MetricId[] =>
  METRIC_IDS.filter(
    (id) =>
      id !== 'attempts' || scenarios.every((one) => one.algorithm === scenarios[0]?.algorithm),
  );

export interface Totals extends Readonly<Record<MetricId, number>> {
  /** The durations that were still growing at the end of the range. */
  readonly ongoing: readonly MetricId[];
}

export function measureTotals(run: MeasuredRun, range: RunRange): Totals {
  const status = getStatusAfter(run.statusChanges, range.to.event);
  return {
    outageMs: METRICS.outageMs.measure(run, range),
    twoActiveLeadersMs: METRICS.twoActiveLeadersMs.measure(run, range),
    electionMessages: METRICS.electionMessages.measure(run, range),
    attempts: METRICS.attempts.measure(run, range),
    ongoing: METRIC_IDS.filter((id) => METRICS[id].grows?.(status)),
  };
}

/** Returns the range from the first fault to `to`. Before any fault, it starts with the run. */
function getRangeFromFirstFault(facts: readonly Fact[], to: Playhead): RunRange {
  const fault = facts.find((one) => one.fact === 'command' && isFault(one.action));
  return { from: fault !== undefined && fault.event < to.event ? fault : RUN_START, to };
}

/** True if the scenario's results are not measured from the start. See `getDisplayedRange`. */
export const hasIntervention = ({ commands = [] }: Scenario): boolean =>
  commands.some((one) => isFault(one) || (isIntervention(one) && one.atMs !== 0));

/**
 * Returns the range from the first intervention to `to`, which is the one that views show. A command
 * that is no fault and precedes the first leader sets up the run, so a later intervention comes first.
 */
export function getDisplayedRange(facts: readonly Fact[], to: Playhead): RunRange {
  let hasHadLeader = false;
  let early: Playhead | undefined;
  for (const one of facts) {
    if (one.event >= to.event) break;
    if (one.fact === 'seated') hasHadLeader = true;
    if (one.fact !== 'command' || !isIntervention(one.action)) continue;
    if (isFault(one.action) || (hasHadLeader && one.us > 0)) return { from: one, to };
    if (one.us > 0) early ??= one;
  }
  return { from: early ?? RUN_START, to };
}

export interface RangeTotals {
  /** The metrics from the first fault, or from the start if there is none. */
  readonly afterFault: Totals;
  /** The metrics from the first intervention. Absent if that is where `afterFault` starts. */
  readonly afterIntervention?: Totals;
}

export function measureRanges(
  facts: readonly Fact[],
  to: Playhead,
  measure: (range: RunRange) => Totals,
): RangeTotals {
  const [fromFault, displayed] = [getRangeFromFirstFault(facts, to), getDisplayedRange(facts, to)];
  return {
    afterFault: measure(fromFault),
    ...(displayed.from !== fromFault.from && { afterIntervention: measure(displayed) }),
  };
}

/** Selects the results that views show, from one run's totals or from the statistics of many. */
export const getDisplayed = <T>(results: {
  readonly afterFault?: T;
  readonly afterIntervention?: T;
}): T | undefined => results.afterIntervention ?? results.afterFault;
