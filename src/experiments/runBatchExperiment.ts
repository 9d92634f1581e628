/**
 * Splits a range of seeds into jobs and combines their results into one report. The caller supplies
 * the job runner, which does not affect the result.
 */
import type { Scenario } from '../scenario/types';
import type { Property } from '../properties/types';
import type { BatchResult, BatchRunJob, ElectionResultRow, RunStoppedAtLimit } from './batchRunner';
import { buildPropertyReports } from './batchPropertyChecks';
import type { BatchStatisticsReport } from './statistics';
import { buildBatchStatisticsReport } from './statistics';
import type { ElectionToMeasure } from './selectElectionsToMeasure';

/** Runs the jobs on any threads and in any order, and resolves to their results in job order. */
export type JobRunner = <T>(kind: string, jobs: readonly object[]) => Promise<readonly T[]>;

export interface BatchExperimentRequest {
  /** Must already be validated against its algorithm. */
  readonly scenario: Scenario;
  readonly runs: number;
  readonly firstSeed: number;
  readonly election: ElectionToMeasure;
  /** The properties to check in every run. If absent, none are checked. */
  readonly properties?: readonly Property[];
}

/**
 * Jobs are large enough to amortize messaging, and small enough that the workers finish at about
 * the same time.
 */
const MAX_RUNS_PER_JOB = 250;
const JOBS_MIN = 40;

/** A range of consecutive seeds. */
export interface SeedRange {
  readonly firstSeed: number;
  readonly runs: number;
}

/** Returns one range per job. The split does not affect the results. */
export function splitSeedRange({ runs, firstSeed }: SeedRange): readonly SeedRange[] {
  const size = Math.min(MAX_RUNS_PER_JOB, Math.max(1, Math.ceil(runs / JOBS_MIN)));
  const ranges: SeedRange[] = [];
  for (let from = 0; from < runs; from += size) {
    ranges.push({ firstSeed: firstSeed + from, runs: Math.min(size, runs - from) });
  }
  return ranges;
}

export function createBatchJobs({
  scenario,
  election,
  properties,
  ...seeds
}: BatchExperimentRequest): readonly BatchRunJob[] {
  const claims = properties !== undefined && { claims: true };
  return splitSeedRange(seeds).map((range) => ({ scenario, ...range, election, ...claims }));
}

/**
 * The statistics report of a batch, and the runs that stopped at a resource limit. The report
 * includes those runs.
 */
export interface BatchExperimentResult {
  readonly report: BatchStatisticsReport;
  readonly stopped: readonly RunStoppedAtLimit[];
}

/**
 * Runs a scenario with many seeds and builds the statistics report. Rejects if the job runner
 * rejects.
 */
export async function runBatchExperiment(
  request: BatchExperimentRequest,
  runJobs: JobRunner,
): Promise<BatchExperimentResult> {
  const results = await runJobs<BatchResult>('lab', createBatchJobs(request));
  const rows: ElectionResultRow[] = results.flatMap((one) => one.rows);
  const stopped = results.flatMap((one) => one.stopped);
  const { properties } = request;
  const claims =
    properties &&
    buildPropertyReports(
      properties,
      results.flatMap((one) => one.broken),
    );
  return {
    report: { ...buildBatchStatisticsReport(rows, request.runs), ...(claims && { claims }) },
    stopped,
  };
}
