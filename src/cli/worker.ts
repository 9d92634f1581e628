/**
 * The jobs that a worker thread can run, by kind. Jobs and results are plain data, and a result
 * depends only on its job, so it does not matter which thread runs it or when.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { BatchJobHandler } from '../lab/batchJobHandlers';
import type { SwarmFuzzJob } from '../fuzz/swarmFuzzing';
import { BATCH_JOB_HANDLERS } from '../lab/batchJobHandlers';
import { buildCoverageReport } from '../fuzz/coverageReport';
import { ProgramError } from '../lib/programError';
import { allowAllPrograms } from '../programs/allowPrograms';
import { runAssignment } from '../assignments/runAssignment';
import type { AssignmentJob } from '../assignments/types';
import { reportCallsToWatchdog } from './watchdogMemory';
import { POOL_WORKER_MARKER } from './workerProtocol';
import type { WorkerJobRequest, WorkerJobResponse } from './workerProtocol';
import { loadAndRunSearchJob } from '../fuzz/search/searchJobs';
import { shrinkFailedTrial } from '../fuzz/shrink/shrinkFailedTrial';
import { generateSwarmTrial, runSwarmFuzzJob } from '../fuzz/swarmFuzzing';
import { loadProperties } from '../properties/registry';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';

/** Shrinking costs hundreds of replays, and many failures in one job usually have one cause. */
const MAX_SHRUNK_FAILURES_PER_JOB = 3;

async function swarm(job: SwarmFuzzJob): Promise<unknown> {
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

async function teach({ algorithm: id, workload, seedsASide }: FuzzCoverageJob): Promise<unknown> {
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

const JOB_HANDLERS: { readonly [kind: string]: BatchJobHandler } = {
  ...BATCH_JOB_HANDLERS,
  swarm,
  teach,
  // Imported lazily, because the other jobs do not need the subcommands.
  command: async (job: never) => (await import('./guardedCommandLine')).runCommandInWorker(job),
  search: loadAndRunSearchJob,
  assignment: ({ assignment, program, language }: AssignmentJob) =>
    runAssignment(
      assignment,
      program,
      (progress) => parentPort?.postMessage({ progress }),
      language,
    ),
};

/** Runs one job in the current thread. Rejects if the job throws. */
export async function performWorkerJob(kind: string, job: object): Promise<unknown> {
  const handler = JOB_HANDLERS[kind];
  if (handler === undefined) throw new Error(`Unknown job type '${kind}'`);
  return handler(job as never);
}

/** True in a thread that the pool started. */
export function isPoolWorkerThread(): boolean {
  return parentPort !== null && workerData === POOL_WORKER_MARKER;
}

/**
 * Handles job requests from the pool. A job that throws is reported back and does not end the
 * thread.
 */
export function listenForWorkerJobs(): void {
  allowAllPrograms();
  reportCallsToWatchdog();
  parentPort?.on('message', ({ kind, job }: WorkerJobRequest) => {
    performWorkerJob(kind, job).then(
      (answer) => parentPort?.postMessage({ answer } satisfies WorkerJobResponse),
      (error: unknown) => {
        const failed = error instanceof Error ? error.message : String(error);
        const stack = error instanceof Error ? (error.stack ?? '') : '';
        const details = error instanceof ProgramError && { programError: error.details };
        parentPort?.postMessage({ failed, stack, ...details } satisfies WorkerJobResponse);
      },
    );
  });
}
