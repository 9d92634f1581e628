/**
 * The jobs that a worker thread can run, by kind. Jobs and results are plain data, and a result
 * depends only on its job, so it does not matter which thread runs it or when.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { AssignmentJob } from '../../assignments/types';
import type { BatchJobHandler } from '../../experiments/batchJobHandlers';
import { ProgramError } from '../../lib/programs/programError';
import { allowAllPrograms } from '../../programs/allowPrograms';
import { reportCallsToWatchdog } from './watchdogMemory';
import { POOL_WORKER_MARKER } from './workerProtocol';
import type { WorkerJobRequest, WorkerJobResponse } from './workerProtocol';

type JobHandlers = { readonly [kind: string]: BatchJobHandler };

/** Each imports its own code, because a thread runs only one kind of job. */
const JOB_HANDLERS: JobHandlers = {
  swarm: async (job) => (await import('./fuzzCheckJobs')).runSwarmJob(job),
  teach: async (job) => (await import('./fuzzCheckJobs')).runCoverageJob(job),
  command: async (job) => (await import('./guardedCommandLine')).runCommandInWorker(job),
  search: async (job) => (await import('../../fuzz/search/searchJobs')).loadAndRunSearchJob(job),
  assignment: async ({ assignment, program, language }: AssignmentJob) =>
    (await import('../../assignments/runAssignment')).runAssignment(
      assignment,
      program,
      (progress) => parentPort?.postMessage({ progress }),
      language,
    ),
};

const loadBatchJobHandlers = async (): Promise<JobHandlers> =>
  (await import('../../experiments/batchJobHandlers')).BATCH_JOB_HANDLERS;

/** Runs one job in the current thread. Rejects if the job throws. */
export async function performWorkerJob(kind: string, job: object): Promise<unknown> {
  const handler = JOB_HANDLERS[kind] ?? (await loadBatchJobHandlers())[kind];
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
