/** The metrics that an experiment can show, and how to read each from a run's results. */
import type { LabRow } from '../../../lab/batch';
import type { LabReport, Measure, Metric } from '../../../lab/measures';
import { measure, readMetric, readWorkloadMetric } from '../../../lab/measures';

export interface Figure {
  readonly id: string;
  readonly isTime: boolean;
  /** True if the metric is measured over the whole run instead of one election. */
  readonly isWhole: boolean;
  /** The metric's name in the workload, or null for a built-in metric. */
  readonly own: string | null;
  /** `Infinity` if the run never recovered; null if it had no election. */
  readonly of: (row: LabRow) => number | null;
  readonly measure: (report: LabReport) => Measure;
}

function defineFigure(id: Metric, isWhole: boolean): Figure {
  return {
    id,
    isTime: id.endsWith('Ms'),
    isWhole,
    own: null,
    of: (row) => readMetric(row, id),
    measure: ({ measures }) => measures[id],
  };
}

const FIGURES: readonly Figure[] = [
  defineFigure('downtimeMs', false),
  defineFigure('messages', false),
  defineFigure('rounds', false),
  defineFigure('leaderlessMs', true),
  defineFigure('splitBrainMs', true),
];

/** Returns the built-in metrics followed by the workload's. */
export function figuresOf({ measures }: LabReport): readonly Figure[] {
  const own = Object.keys(measures.workload ?? {}).map((name): Figure => ({
    id: `workload.${name}`,
    isTime: name.endsWith('Ms'),
    isWhole: true,
    own: name,
    of: (row) => readWorkloadMetric(row, name),
    measure: (report) => report.measures.workload?.[name] ?? measure([]),
  }));
  return [...FIGURES, ...own];
}

/** One statistic of a metric: `Infinity` if it falls among the runs that never recovered, null if there is no data. */
export function readStatistic(
  spread: Measure,
  name: Exclude<keyof Measure, 'neverRecovered'>,
): number | null {
  return spread[name] ?? (spread.neverRecovered > 0 ? Infinity : null);
}
