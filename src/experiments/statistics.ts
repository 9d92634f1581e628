/**
 * Statistics over many runs, without rounding. A run that never recovered counts as slower than
 * every other run, because leaving it out would make the percentiles look too good.
 */
import type { MetricId, Totals } from '../measure/metrics';
import { METRIC_IDS, getDisplayed } from '../measure/metrics';
import type { ElectionResultRow } from './batchRunner';
import type { ELECTION_METRIC_NAMES, ElectionOutcome } from './rightCensoredMetrics';
import { isMetricCutOffByRunEnd, ELECTION_OUTCOMES } from './rightCensoredMetrics';
import type { BatchPropertyReport } from './batchPropertyChecks';

/** The distribution of a metric. A statistic is null if there is no data, or if it depends on a run that never recovered. */
export interface MetricDistribution {
  readonly min: number | null;
  readonly p5: number | null;
  readonly p25: number | null;
  readonly p50: number | null;
  readonly p75: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
  readonly max: number | null;
  readonly mean: number | null;
  /** Runs in which the metric was still growing at the end. */
  readonly neverRecovered: number;
}

/** The report that the `lab` subcommand prints. */
export interface BatchStatisticsReport {
  readonly runs: number;
  /**
   * The number of elections still open at the end of their run, plus the runs without the requested
   * election.
   */
  readonly unfinished: number;
  /** The number of rows with each outcome. */
  readonly outcomes: Readonly<Record<ElectionOutcome, number>>;
  readonly measures: {
    /** These three are absent if the rows come from an older report. */
    readonly outageMs?: MetricDistribution;
    readonly twoActiveLeadersMs?: MetricDistribution;
    readonly afterFault?: Readonly<Record<MetricId, MetricDistribution>>;
    /** Absent if it would equal `afterFault`. */
    readonly afterIntervention?: Readonly<Record<MetricId, MetricDistribution>>;
    readonly electedMs: MetricDistribution;
    readonly rounds: MetricDistribution;
    /** The number of messages of all types sent during an election. */
    readonly messages: MetricDistribution;
    /** The workload's metrics by name. Absent if the scenario has no workload. */
    readonly workload?: { readonly [figure: string]: MetricDistribution };
    /** The messages and the time in each run's answer. Present only for an exercise. */
    readonly answer?: {
      readonly total: MetricDistribution;
      readonly duration: MetricDistribution;
    };
  };
  /** The results of the property checks. Absent unless they were requested. */
  readonly claims?: readonly BatchPropertyReport[];
  readonly perRun: readonly ElectionResultRow[];
}

/**
 * Nearest-rank percentile: the smallest value such that at least `percent`% of the values are no
 * larger. The result is always one of the values.
 */
export function computePercentile(sorted: ArrayLike<number>, percent: number): number | null {
  const rank = Math.max(1, Math.ceil((percent * sorted.length) / 100));
  return sorted[rank - 1] ?? null;
}

/** The values may be in any order. `Infinity` represents a run that never recovered. */
export function computeDistribution(values: readonly number[]): MetricDistribution {
  // oxlint-disable-next-line conclave/no-restricted-syntax -- a typed array sorts by number
  const sorted = new Float64Array(values).sort();
  // Summed in sorted order, so that floating-point rounding does not depend on the input order.
  const sum = sorted.reduce((total, value) => total + value, 0);
  const keepFinite = (value: number | null = null): number | null =>
    Number.isFinite(value) ? value : null;
  return {
    min: keepFinite(sorted[0]),
    p5: keepFinite(computePercentile(sorted, 5)),
    p25: keepFinite(computePercentile(sorted, 25)),
    p50: keepFinite(computePercentile(sorted, 50)),
    p75: keepFinite(computePercentile(sorted, 75)),
    p95: keepFinite(computePercentile(sorted, 95)),
    p99: keepFinite(computePercentile(sorted, 99)),
    max: keepFinite(sorted.at(-1)),
    mean: keepFinite(sum / sorted.length),
    neverRecovered: values.filter((value) => value === Infinity).length,
  };
}

export function countElectionMessages({ messages }: ElectionResultRow): number {
  // Key order does not affect a sum.

  return Object.values(messages).reduce((total, sends) => total + sends, 0);
}

/** Returns the names of the workload metrics in any row, in the order in which a run lists them. */
export function listWorkloadMetrics(rows: readonly ElectionResultRow[]): readonly string[] {
  const names = new Set<string>();
  // Key order is deterministic, because a workload always lists its metrics in the same order.

  for (const { workload = {} } of rows) for (const name of Object.keys(workload)) names.add(name);
  return [...names];
}

/** Leaves out the rows that had no election to measure. */
function measureElections(
  rows: readonly ElectionResultRow[],
  metric: (typeof ELECTION_METRIC_NAMES)[number],
  read: (row: ElectionResultRow) => number | null,
): MetricDistribution {
  const values = rows.map((row) => {
    if (isMetricCutOffByRunEnd(row, metric)) return Infinity;
    return row.endMs === null ? null : read(row);
  });
  return computeDistribution(values.filter((one) => one !== null));
}

/** Returns `Infinity` if the metric was still growing at the end. */
const readTotal = (totals: Totals | undefined, id: MetricId): number =>
  totals?.ongoing.includes(id) ? Infinity : (totals?.[id] ?? NaN);

/** Returns a metric from the first intervention, or `Infinity` if it was still growing at the end. */
export const readDisplayedMetric = (row: ElectionResultRow, id: MetricId): number =>
  readTotal(getDisplayed(row), id);

function measureStatuses(rows: readonly ElectionResultRow[]) {
  if (!rows.every(({ afterFault }) => afterFault)) return {};
  const measureWhole = (id: 'outageMs' | 'twoActiveLeadersMs'): MetricDistribution =>
    computeDistribution(rows.map((row) => (row.ongoing?.includes(id) ? Infinity : row[id]!)));
  const measureRange = (read: (row: ElectionResultRow, id: MetricId) => number) =>
    Object.fromEntries(
      METRIC_IDS.map((id) => [id, computeDistribution(rows.map((row) => read(row, id)))]),
    ) as Record<MetricId, MetricDistribution>;
  return {
    outageMs: measureWhole('outageMs'),
    twoActiveLeadersMs: measureWhole('twoActiveLeadersMs'),
    afterFault: measureRange((row, id) => readTotal(row.afterFault, id)),
    ...(rows.some((row) => row.afterIntervention) && {
      afterIntervention: measureRange(readDisplayedMetric),
    }),
  };
}

/** Returns `Infinity` if the workload never recovered. */
export function readWorkloadMetric(row: ElectionResultRow, name: string): number {
  return isMetricCutOffByRunEnd(row, `workload.${name}`) ? Infinity : (row.workload?.[name] ?? 0);
}

/** Computes the statistics over all rows, which must be in seed order. */
export function buildBatchStatisticsReport(
  rows: readonly ElectionResultRow[],
  runs: number,
): BatchStatisticsReport {
  // The rows of one run are adjacent and repeat its totals, so the totals are read from the first
  // row only.
  const firstOfRun = rows.filter((row, index) => row.seed !== rows[index - 1]?.seed);
  const answers = firstOfRun.flatMap(({ answer }) => answer ?? []);
  const metricNames = listWorkloadMetrics(firstOfRun);
  const workload = Object.fromEntries(
    metricNames.map((name) => [
      name,
      computeDistribution(firstOfRun.map((row) => readWorkloadMetric(row, name))),
    ]),
  );
  const outcomes = Object.fromEntries(
    ELECTION_OUTCOMES.map((name) => [name, rows.filter(({ outcome }) => outcome === name).length]),
  ) as BatchStatisticsReport['outcomes'];
  return {
    runs,
    unfinished: rows.filter(({ endMs }) => endMs === null).length,
    outcomes,
    measures: {
      ...measureStatuses(firstOfRun),
      electedMs: measureElections(rows, 'electedMs', (row) => row.electedMs),
      rounds: measureElections(rows, 'rounds', (row) => row.rounds),
      messages: measureElections(rows, 'messages', countElectionMessages),
      ...(metricNames.length > 0 && { workload }),
      // Merged shards of an older version have no answers.
      ...(answers.length > 0 &&
        answers.length === firstOfRun.length && {
          answer: {
            total: computeDistribution(answers.map(({ total }) => total)),
            duration: computeDistribution(answers.map(({ duration }) => duration)),
          },
        }),
    },
    perRun: rows,
  };
}

/** A command that suits one seed can miss in another, such as a crash of the leader during an election. */
export const countRunsWithSkippedCommands = ({ perRun }: BatchStatisticsReport): number =>
  new Set(perRun.filter((row) => row.skippedCommands).map(({ seed }) => seed)).size;
