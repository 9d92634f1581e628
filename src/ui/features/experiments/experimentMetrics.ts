/** The metrics that an experiment can show, and how to read each from a run's results. */
import type { DurationUnit } from '../../../i18n/formatDuration';
import { chooseDurationUnit } from '../../../i18n/formatDuration';
import type { ClusterComparisonMetrics, ElectionResultRow } from '../../../lab/batchRunner';
import { isMetricCutOffByRunEnd } from '../../../lab/rightCensoredMetrics';
import type {
  BatchStatisticsReport,
  MetricDistribution,
  BatchMetricName,
} from '../../../lab/statistics';
import { computeDistribution, readRowMetric, readWorkloadMetric } from '../../../lab/statistics';
import type { Scenario } from '../../../scenario/types';

interface MetricDefinition {
  readonly id: string;
  /** What the metric covers. A comparison begins when every cluster has a leader. */
  readonly scope: 'election' | 'run' | 'comparison' | 'parameters';
  /** The metric's name in the workload, or null for a built-in metric. */
  readonly workloadMetric: string | null;
  /**
   * Reads the metric from one run's results. Returns `Infinity` if the run never recovered, and
   * null if it had no election.
   */
  readonly getValue: (row: ElectionResultRow) => number | null;
  readonly measure: (report: BatchStatisticsReport) => MetricDistribution;
}

export interface ExperimentMetric extends MetricDefinition {
  /** The unit in which every chart and table shows this metric, or null if it is not a time. */
  readonly unit: DurationUnit | null;
}

function defineMetric(id: BatchMetricName, scope: MetricDefinition['scope']): MetricDefinition {
  return {
    id,
    scope,
    workloadMetric: null,
    getValue: (row) => readRowMetric(row, id),
    measure: ({ measures }) => measures[id],
  };
}

const BUILT_IN_METRICS: readonly MetricDefinition[] = [
  defineMetric('downtimeMs', 'election'),
  defineMetric('messages', 'election'),
  defineMetric('rounds', 'election'),
  defineMetric('leaderlessMs', 'run'),
  defineMetric('splitBrainMs', 'run'),
];

function defineComparedMetric(
  id: string,
  key: Exclude<keyof ClusterComparisonMetrics, 'endsWithSplitAuthority'>,
  isCutOff = (row: ElectionResultRow): boolean => isMetricCutOffByRunEnd(row, id),
): MetricDefinition {
  const getValue = (row: ElectionResultRow): number =>
    isCutOff(row) ? Infinity : (row.compared?.[key] ?? 0);
  // The dialog renders on every progress update, and a report has up to 10,000 rows.
  const cache = new WeakMap<BatchStatisticsReport, MetricDistribution>();
  const measure = (report: BatchStatisticsReport): MetricDistribution => {
    const distribution = cache.get(report) ?? computeDistribution(report.perRun.map(getValue));
    cache.set(report, distribution);
    return distribution;
  };
  return { id, scope: 'comparison', workloadMetric: null, getValue, measure };
}

/** A comparison's totals are the columns of its table, and are measured from the same moment. */
const COMPARISON_METRICS: readonly MetricDefinition[] = [
  ...BUILT_IN_METRICS.filter(({ scope }) => scope === 'election'),
  { ...defineComparedMetric('detectionMs', 'detectionMs'), scope: 'parameters' },
  defineComparedMetric('leaderlessMs', 'leaderlessMs'),
  defineComparedMetric('splitBrainMs', 'splitBrainMs'),
  defineComparedMetric(
    'splitAuthorityMs',
    'splitAuthorityMs',
    ({ compared }) => compared?.endsWithSplitAuthority === true,
  ),
  defineComparedMetric('allMessages', 'messages'),
];

/** An exercise shows its answer in place of the messages of one election. */
const EXERCISE_METRICS: readonly MetricDefinition[] = [
  ...(['total', 'duration'] as const).map((key): MetricDefinition => ({
    id: `answer.${key}`,
    scope: 'run',
    workloadMetric: null,
    getValue: ({ answer }) => answer?.[key] ?? null,
    measure: ({ measures }) => measures.answer?.[key] ?? computeDistribution([]),
  })),
  ...BUILT_IN_METRICS.filter(({ id }) => id !== 'messages'),
];

/** Returns the built-in metrics followed by the workload's. */
export function getExperimentMetrics(
  reports: readonly (BatchStatisticsReport & { readonly scenario: Scenario })[],
  isComparison = false,
): readonly ExperimentMetric[] {
  const workloadMetrics = Object.keys(reports[0]?.measures.workload ?? {}).map(
    (name): MetricDefinition => ({
      id: `workload.${name}`,
      scope: 'run',
      workloadMetric: name,
      getValue: (row) => readWorkloadMetric(row, name),
      measure: (report) => report.measures.workload?.[name] ?? computeDistribution([]),
    }),
  );
  const areExercises = reports.every(({ measures }) => measures.answer);
  const timed = isComparison ? COMPARISON_METRICS : BUILT_IN_METRICS;
  return [...(areExercises ? EXERCISE_METRICS : timed), ...workloadMetrics].map((metric) => {
    const longest = reports
      .map(metric.measure)
      .map(({ max, p95, p75, p50, p25, p5 }) => max ?? p95 ?? p75 ?? p50 ?? p25 ?? p5);
    // Message delays have no larger unit.
    const unit = reports[0]?.scenario.timing === 'textbook' ? 'ms' : chooseDurationUnit(longest);
    return { ...metric, unit: metric.id.endsWith('Ms') ? unit : null };
  });
}

/** One statistic of a metric: `Infinity` if it falls among the runs that never recovered, null if there is no data. */
export function getDistributionStatistic(
  spread: MetricDistribution,
  name: Exclude<keyof MetricDistribution, 'neverRecovered'>,
): number | null {
  return spread[name] ?? (spread.neverRecovered > 0 ? Infinity : null);
}
