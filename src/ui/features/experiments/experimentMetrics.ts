/** The metrics that an experiment can show, and how to read each from a run's results. */
import type { LabRow } from '../../../lab/batch';
import type { LabReport, MetricDistribution, LabMetric } from '../../../lab/statistics';
import { computeDistribution, readMetric, readWorkloadMetric } from '../../../lab/statistics';

export interface ExperimentMetric {
  readonly id: string;
  readonly isTime: boolean;
  /** True if the metric is measured over the whole run instead of one election. */
  readonly coversWholeRun: boolean;
  /** The metric's name in the workload, or null for a built-in metric. */
  readonly workloadMetric: string | null;
  /** `Infinity` if the run never recovered; null if it had no election. */
  readonly getValue: (row: LabRow) => number | null;
  readonly measure: (report: LabReport) => MetricDistribution;
}

function defineMetric(id: LabMetric, coversWholeRun: boolean): ExperimentMetric {
  return {
    id,
    isTime: id.endsWith('Ms'),
    coversWholeRun,
    workloadMetric: null,
    getValue: (row) => readMetric(row, id),
    measure: ({ measures }) => measures[id],
  };
}

const BUILT_IN_METRICS: readonly ExperimentMetric[] = [
  defineMetric('downtimeMs', false),
  defineMetric('messages', false),
  defineMetric('rounds', false),
  defineMetric('leaderlessMs', true),
  defineMetric('splitBrainMs', true),
];

/** Returns the built-in metrics followed by the workload's. */
export function getExperimentMetrics({ measures }: LabReport): readonly ExperimentMetric[] {
  const workloadMetrics = Object.keys(measures.workload ?? {}).map((name): ExperimentMetric => ({
    id: `workload.${name}`,
    isTime: name.endsWith('Ms'),
    coversWholeRun: true,
    workloadMetric: name,
    getValue: (row) => readWorkloadMetric(row, name),
    measure: (report) => report.measures.workload?.[name] ?? computeDistribution([]),
  }));
  return [...BUILT_IN_METRICS, ...workloadMetrics];
}

/** One statistic of a metric: `Infinity` if it falls among the runs that never recovered, null if there is no data. */
export function readStatistic(
  spread: MetricDistribution,
  name: Exclude<keyof MetricDistribution, 'neverRecovered'>,
): number | null {
  return spread[name] ?? (spread.neverRecovered > 0 ? Infinity : null);
}
