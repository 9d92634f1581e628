/**
 * Splits a range of seeds into jobs and combines their results into one report. The caller supplies
 * the job runner, which does not affect the result.
 */
import type { Scenario } from '../scenario/types';
import type { Property } from '../properties/types';
import type { BatchResult, LabJob, LabRow, Stopped } from './batch';
import { claimReports } from './claims';
import type { LabReport } from './measures';
import { report } from './measures';
import type { Selection } from './selection';

/** Runs the jobs on any threads and in any order, and resolves to their results in job order. */
export type RunJobs = <T>(kind: string, jobs: readonly object[]) => Promise<readonly T[]>;

export interface LabOrder {
  /** Must already be validated against its algorithm. */
  readonly scenario: Scenario;
  readonly runs: number;
  readonly firstSeed: number;
  readonly election: Selection;
  /** The properties to check in every run. If absent, none are checked. */
  readonly properties?: readonly Property[];
}

/**
 * Jobs are large enough to amortize messaging, and small enough that the workers finish at about
 * the same time.
 */
const JOB_RUNS_MAX = 250;
const JOBS_MIN = 40;

/** `runs` consecutive seeds, starting at `firstSeed`. */
export interface Seeds {
  readonly firstSeed: number;
  readonly runs: number;
}

/** Returns one range per job. The split does not affect the results. */
export function seedRanges({ runs, firstSeed }: Seeds): readonly Seeds[] {
  const size = Math.min(JOB_RUNS_MAX, Math.max(1, Math.ceil(runs / JOBS_MIN)));
  const ranges: Seeds[] = [];
  for (let from = 0; from < runs; from += size) {
    ranges.push({ firstSeed: firstSeed + from, runs: Math.min(size, runs - from) });
  }
  return ranges;
}

export function labJobs({ scenario, election, properties, ...seeds }: LabOrder): readonly LabJob[] {
  const claims = properties !== undefined && { claims: true };
  return seedRanges(seeds).map((range) => ({ scenario, ...range, election, ...claims }));
}

/** `stopped` lists the runs that reached a resource limit. Their rows are in the report too. */
export interface LabOutcome {
  readonly report: LabReport;
  readonly stopped: readonly Stopped[];
}

/** Rejects if the job runner rejects. */
export async function runLab(order: LabOrder, runJobs: RunJobs): Promise<LabOutcome> {
  const results = await runJobs<BatchResult>('lab', labJobs(order));
  const rows: LabRow[] = results.flatMap((one) => one.rows);
  const stopped = results.flatMap((one) => one.stopped);
  const { properties } = order;
  const claims =
    properties &&
    claimReports(
      properties,
      results.flatMap((one) => one.broken),
    );
  return { report: { ...report(rows, order.runs), ...(claims && { claims }) }, stopped };
}
