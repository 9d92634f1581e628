/** The worker jobs of the `check` subcommand. */
import { buildCoverageReport } from '../../fuzz/coverageReport';
import type { SwarmFuzzJob } from '../../fuzz/swarmFuzzing';
import { shrinkFailedTrial } from '../../fuzz/shrink/shrinkFailedTrial';
import { generateSwarmTrial, runSwarmFuzzJob } from '../../fuzz/swarmFuzzing';
import { loadProperties } from '../../properties/registry';
import { loadAlgorithmWithWorkload } from '../../scenario/loadWorkload';

/** Shrinking costs hundreds of replays, and many failures in one job usually have one cause. */
const MAX_SHRUNK_FAILURES_PER_JOB = 3;

export async function runSwarmJob(job: SwarmFuzzJob): Promise<unknown> {
  const algorithm = await loadAlgorithmWithWorkload(job.algorithm, job.workload);
  if (algorithm === null) throw new Error(`Unknown algorithm '${job.algorithm}'`);
  const properties = await loadProperties(job.algorithm, job.workload);
  const result = runSwarmFuzzJob(job, algorithm, properties);
  const failures = result.failures.map((failure, index) => {
    if (index >= MAX_SHRUNK_FAILURES_PER_JOB) return { ...failure, shrunk: null };
    const trial = generateSwarmTrial(algorithm, Number(failure.seed));
    return { ...failure, shrunk: shrinkFailedTrial(trial, algorithm, properties) };
  });
  return { ...result, failures };
}

export async function runCoverageJob({
  algorithm: id,
  workload,
  seedsASide,
}: FuzzCoverageJob): Promise<unknown> {
  const algorithm = await loadAlgorithmWithWorkload(id, workload);
  if (algorithm === null) throw new Error(`Unknown algorithm '${id}'`);
  return buildCoverageReport(algorithm, await loadProperties(id, workload), seedsASide);
}

/** Runs the coverage goals and fault experiments of one algorithm. */
export interface FuzzCoverageJob {
  readonly algorithm: string;
  /**
   * The workload to run on top of the algorithm. If set, the workload's checks run instead of the
   * algorithm's.
   */
  readonly workload?: string;
  readonly seedsASide: number;
}
