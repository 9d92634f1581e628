/**
 * Merges the reports of consecutive seed ranges. The statistics are recomputed from the rows, so
 * the result equals the report of an unsharded run.
 */
import type { Scenario, SimulatorVersions } from '../scenario/types';
import type { ElectionResultRow } from './batchRunner';
import { ELECTION_METRIC_NAMES } from './rightCensoredMetrics';
import type { BatchPropertyReport } from './batchPropertyChecks';
import type { BatchStatisticsReport } from './statistics';
import { buildBatchStatisticsReport } from './statistics';
import type { ElectionToMeasure } from './selectElectionsToMeasure';

/** A lab report as saved to a file, with the settings that produced it. */
export interface BatchReportFile extends BatchStatisticsReport {
  /** The election that is measured in each run. */
  readonly election: ElectionToMeasure;
  /** The scenario that was run. Each result row comes from running it with that row's seed. */
  readonly scenario: Scenario;
  /** The simulator versions that produced the report. Absent in older reports. */
  readonly made?: SimulatorVersions;
}

/** A shard's report, with the name to use in error messages. */
export interface ReportShard {
  readonly name: string;
  readonly file: BatchReportFile;
}

const firstSeed = ({ file }: ReportShard): number => Number(file.perRun[0]?.seed);
const lastSeed = ({ file }: ReportShard): number => Number(file.perRun.at(-1)?.seed);

/** Explains why two adjacent shards cannot be merged, or returns null if they can. */
function findShardMismatch(before: ReportShard, after: ReportShard): string | null {
  const same = (select: (file: BatchReportFile) => unknown): boolean =>
    JSON.stringify(select(before.file)) === JSON.stringify(select(after.file));
  const both = `${before.name} and ${after.name}`;
  if (!same(({ scenario }) => scenario)) return `${both} come from different scenarios.`;
  if (!same(({ made }) => made)) {
    return `${both} were created by different versions of Conclave. Run all shards with the same version.`;
  }
  if (!same(({ election }) => election))
    return `${both} measure different elections. Use the same --election for all shards.`;
  if (!same(({ claims = [] }) => claims.map(({ id }) => id))) {
    return `${both} did not check the same properties. Use --claims for all shards or for none.`;
  }
  const [end, start] = [lastSeed(before), firstSeed(after)];
  if (start <= end) return `${both} overlap. Both contain seed ${start}.`;
  if (start === end + 1) return null;
  const missing = start === end + 2 ? `seed ${end + 1}` : `seeds ${end + 1} to ${start - 1}`;
  return `A shard is missing between ${both}. No report contains ${missing}.`;
}

/** Sums each property's counts across all shards. */
function mergePropertyReports(
  files: readonly BatchReportFile[],
): readonly BatchPropertyReport[] | undefined {
  return files[0]?.claims?.map(({ id, claim: statement }, index) => {
    const same = files.flatMap(({ claims = [] }) => claims[index] ?? []);
    const sum = (select: (claim: BatchPropertyReport) => number): number =>
      same.reduce((total, claim) => total + select(claim), 0);
    const unmet = same.find((claim) => claim.unmet !== undefined)?.unmet;
    const why = same.find((claim) => claim.inconclusive)?.inconclusive?.why;
    const runs = sum(({ inconclusive }) => inconclusive?.runs ?? 0);
    return {
      id,
      claim: statement,
      broken: sum(({ broken }) => broken),
      bugs: sum(({ bugs }) => bugs),
      stalled: sum(({ stalled }) => stalled),
      lessons: sum(({ lessons }) => lessons),
      firstSeed: same.find((claim) => claim.firstSeed !== null)?.firstSeed ?? null,
      ...(unmet !== undefined && { unmet }),
      ...(why !== undefined && { inconclusive: { runs, why } }),
    };
  });
}

/**
 * Adds the `outcome` field to a result row from an older version. Such a row shows that an election
 * was unfinished, but not how the run ended.
 */
function upgradeRow(
  row: Omit<ElectionResultRow, 'outcome'> & Partial<ElectionResultRow>,
): ElectionResultRow {
  if (row.outcome !== undefined) return { ...row, outcome: row.outcome };
  const isOpen = row.startMs !== null && row.endMs === null;
  return { ...row, outcome: 'unknown', ...(isOpen && { neverRecovered: ELECTION_METRIC_NAMES }) };
}

/** Merges the shards, given in any order. Returns an error message if they do not fit together. */
export function mergeReportShards(shards: readonly ReportShard[]): BatchReportFile | string {
  const inOrder = [...shards].sort((a, b) => firstSeed(a) - firstSeed(b));
  const [first] = inOrder;
  if (first === undefined) return 'There are no reports to merge.';
  for (const [index, shard] of inOrder.entries()) {
    const before = inOrder[index - 1];
    const mismatch = before === undefined ? null : findShardMismatch(before, shard);
    if (mismatch !== null) return mismatch;
  }
  const files = inOrder.map(({ file }) => file);
  const runs = files.reduce((sum, file) => sum + file.runs, 0);
  const claims = mergePropertyReports(files);
  const { election, scenario, made } = first.file;
  const rows = files.flatMap(({ perRun }) => perRun.map(upgradeRow));
  return {
    ...buildBatchStatisticsReport(rows, runs),
    election,
    scenario,
    ...(made && { made }),
    ...(claims && { claims }),
  };
}
