/** The metrics that an experiment can show, and how to read each from a run's results. */
import type { DurationUnit } from '../../../i18n/formatDuration';
import { chooseDurationUnit } from '../../../i18n/formatDuration';
import type { ElectionResultRow } from '../../../lab/batchRunner';
import type {
  BatchStatisticsReport,
  MetricDistribution,
  BatchMetricName,
} from '../../../lab/statistics';
import { computeDistribution, readRowMetric, readWorkloadMetric } from '../../../lab/statistics';
import type { Scenario } from '../../../scenario/types';

interface MetricDefinition {
  readonly id: string;
  /** True if the metric is measured over the whole run instead of one election. */
  readonly coversWholeRun: boolean;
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

function defineMetric(id: BatchMetricName, coversWholeRun: boolean): MetricDefinition {
  return {
    id,
    coversWholeRun,
    workloadMetric: null,
    getValue: (row) => readRowMetric(row, id),
    measure: ({ measures }) => measures[id],
  };
}

const BUILT_IN_METRICS: readonly MetricDefinition[] = [
  defineMetric('downtimeMs', false),
  defineMetric('messages', false),
  defineMetric('rounds', false),
  defineMetric('leaderlessMs', true),
  defineMetric('splitBrainMs', true),
];

/** An exercise shows its answer in place of the messages of one election. */
const EXERCISE_METRICS: readonly MetricDefinition[] = [
  ...(['total', 'duration'] as const).map((key): MetricDefinition => ({
    id: `answer.${key}`,
    coversWholeRun: true,
    workloadMetric: null,
    getValue: ({ answer }) => answer?.[key] ?? null,
    measure: ({ measures }) => measures.answer?.[key] ?? computeDistribution([]),
  })),
  ...BUILT_IN_METRICS.filter(({ id }) => id !== 'messages'),
];

/** Returns the built-in metrics followed by the workload's. */
export function getExperimentMetrics(
  reports: readonly (BatchStatisticsReport & { readonly scenario: Scenario })[],
): readonly ExperimentMetric[] {
  const workloadMetrics = Object.keys(reports[0]?.measures.workload ?? {}).map(
    (name): MetricDefinition => ({
      id: `workload.${name}`,
      coversWholeRun: true,
      workloadMetric: name,
      getValue: (row) => readWorkloadMetric(row, name),
      measure: (report) => report.measures.workload?.[name] ?? computeDistribution([]),
    }),
  );
  const areExercises = reports.every(({ measures }) => measures.answer);
  return [...(areExercises ? EXERCISE_METRICS : BUILT_IN_METRICS), ...workloadMetrics].map(
    (metric) => {
      const longest = reports
        .map(metric.measure)
        .map(({ max, p95, p75, p50, p25, p5 }) => max ?? p95 ?? p75 ?? p50 ?? p25 ?? p5);
      // Message delays have no larger unit.
      const unit = reports[0]?.scenario.timing === 'textbook' ? 'ms' : chooseDurationUnit(longest);
      return { ...metric, unit: metric.id.endsWith('Ms') ? unit : null };
    },
  );
}

/** One statistic of a metric: `Infinity` if it falls among the runs that never recovered, null if there is no data. */
export function getDistributionStatistic(
  spread: MetricDistribution,
  name: Exclude<keyof MetricDistribution, 'neverRecovered'>,
): number | null {
  return spread[name] ?? (spread.neverRecovered > 0 ? Infinity : null);
}
