/** How a worker thread is started, and the messages that it exchanges with its parent. */
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { WorkerOptions } from 'node:worker_threads';
import { ProgramError } from '../../lib/programs/programError';
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { BUNDLE_FOLDER } from '../bundleFolder';

/** Passed as `workerData`, so that a thread can recognize that the pool started it. */
export const POOL_WORKER_MARKER = 'conclave:jobs';

/** The message that sends a job to a worker thread. */
export interface WorkerJobRequest {
  readonly kind: string;
  readonly job: object;
}

/** A worker's reply: the job's result, or the message and stack of its error. */
export type WorkerJobResponse =
  | { readonly answer: unknown }
  | {
      readonly failed: string;
      readonly stack: string;
      readonly programError?: ProgramErrorDetails;
    };

/** Starts a worker thread from the CLI bundle. It runs until it is terminated or the process exits. */
export function startWorker(
  bundle = join(BUNDLE_FOLDER, 'main.js'),
  options: WorkerOptions = {},
): Worker {
  return new Worker(bundle, { ...options, workerData: POOL_WORKER_MARKER });
}

/** Recreates the error that a job threw in its thread. */
export function toJobError({
  failed,
  stack,
  programError,
}: Extract<WorkerJobResponse, { failed: string }>): Error {
  return programError === undefined
    ? Object.assign(new Error(failed), { stack })
    : new ProgramError(programError);
}
