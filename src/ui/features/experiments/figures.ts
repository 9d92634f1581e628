/** What is measured of many runs, as the page shows it: which figures there are, and what a run has of each. */
import type { LabRow } from '../../../lab/batch';
import type { LabReport, Measure, Metric } from '../../../lab/measures';
import { measure, readMetric, readWorkloadMetric } from '../../../lab/measures';

export interface Figure {
  readonly id: string;
  readonly isTime: boolean;
  /** Of a whole run, and not of one election. */
  readonly isWhole: boolean;
  /** Its name among the figures of the workload; null: it is one of ours. */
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

/** Ours, and those of what the leader is for. */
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
