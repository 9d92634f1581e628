/** The metrics that an experiment can show, and how to read each from a run's results. */
import { getShownAnswer } from '../../../experiments/getShownAnswer';
import type { DurationUnit } from '../../../i18n/timeFormatter';
import { chooseDurationUnit } from '../../../i18n/timeFormatter';
import type { ElectionResultRow } from '../../../experiments/batchRunner';
import { ANSWER_COLUMNS, listRangeSuffixes } from '../../../experiments/resultsCsv';
import type { BatchStatisticsReport, MetricDistribution } from '../../../experiments/statistics';
import {
  computeDistribution,
  readDisplayedMetric,
  readWorkloadMetric,
} from '../../../experiments/statistics';
import { getDisplayed, METRICS, listComparableMetrics } from '../../../measure/metrics';
import type { Metric, MetricId } from '../../../measure/metrics';
import type { Scenario } from '../../../scenario/types';

interface MetricDefinition {
  readonly id: string;
  /** The CSV column that has the values of `getValue`. */
  readonly column: string;
  /** Absent for an answer or a workload's metric, which cover the whole run. */
  readonly builtIn?: Metric;
  /** The metric's name in the workload, or null for a built-in metric. */
  readonly workloadMetric: string | null;
  /** Returns `Infinity` if the metric was still growing at the end of the run. */
  readonly getValue: (row: ElectionResultRow) => number;
  readonly measure: (report: BatchStatisticsReport) => MetricDistribution;
}

export interface ExperimentMetric extends MetricDefinition {
  /** The unit in which every chart and table shows this metric, or null if it is not a time. */
  readonly unit: DurationUnit | null;
}

const defineBuiltInMetric = (
  id: MetricId,
  rows: readonly ElectionResultRow[],
): MetricDefinition => ({
  id,
  column: `${id}${listRangeSuffixes(rows).at(-1)}`,
  builtIn: METRICS[id],
  workloadMetric: null,
  getValue: (row) => readDisplayedMetric(row, id),
  measure: ({ measures }) => getDisplayed(measures)![id],
});

const ANSWER_METRICS = (['total', 'duration'] as const).map((key): MetricDefinition => ({
  id: `answer.${key}`,
  column: ANSWER_COLUMNS[key],
  workloadMetric: null,
  getValue: ({ answer }) => answer![key],
  measure: ({ measures }) => measures.answer?.[key] ?? computeDistribution([]),
}));

/** Returns the built-in metrics followed by the workload's. */
export function getExperimentMetrics(
  reports: readonly (BatchStatisticsReport & { readonly scenario: Scenario })[],
): readonly ExperimentMetric[] {
  const workloadMetrics = Object.keys(reports[0]?.measures.workload ?? {}).map(
    (name): MetricDefinition => ({
      id: `workload.${name}`,
      column: name,
      workloadMetric: name,
      getValue: (row) => readWorkloadMetric(row, name),
      measure: (report) => report.measures.workload?.[name] ?? computeDistribution([]),
    }),
  );
  const areExercises = reports.every(({ measures, scenario }) =>
    getShownAnswer(measures, [scenario]),
  );
  const rows = reports.flatMap(({ perRun }) => perRun);
  // An exercise shows its answer in place of the election messages.
  const builtIn = listComparableMetrics(reports.map(({ scenario }) => scenario))
    .filter((id) => !areExercises || id !== 'electionMessages')
    .map((id) => defineBuiltInMetric(id, rows));
  return [...(areExercises ? ANSWER_METRICS : []), ...builtIn, ...workloadMetrics].map((metric) => {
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
