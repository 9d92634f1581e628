/**
 * The jobs that a worker thread can run, by kind. Jobs and results are plain data, and a result
 * depends only on its job, so it does not matter which thread runs it or when.
 */
import { parentPort, workerData } from 'node:worker_threads';
import type { Perform } from '../lab/jobs';
import type { SwarmJob } from '../fuzz/swarm';
import { LAB_JOBS } from '../lab/jobs';
import { reachAndTeach } from '../fuzz/reachAndTeach';
import { runSwarm } from '../fuzz/swarm';
import { loadProperties } from '../properties/registry';
import { loadWithWorkload } from '../scenario/withWorkload';

async function swarm(job: SwarmJob): Promise<unknown> {
  const algorithm = await loadWithWorkload(job.algorithm, job.workload);
  if (algorithm === null) throw new Error(`Unknown algorithm '${job.algorithm}'`);
  return runSwarm(job, algorithm, await loadProperties(job.algorithm, job.workload));
}

async function teach({ algorithm: id, workload, seedsASide }: TeachJob): Promise<unknown> {
  const algorithm = await loadWithWorkload(id, workload);
  if (algorithm === null) throw new Error(`Unknown algorithm '${id}'`);
  return reachAndTeach(algorithm, await loadProperties(id, workload), seedsASide);
}

/** Runs the coverage goals and fault experiments of one algorithm. */
export interface TeachJob {
  readonly algorithm: string;
  /** If set, the checks of this workload are run instead, on top of the algorithm. */
  readonly workload?: string;
  readonly seedsASide: number;
}

const KINDS: { readonly [kind: string]: Perform } = { ...LAB_JOBS, swarm, teach };

/** Runs one job in the current thread. Rejects if the job throws. */
export async function perform(kind: string, job: object): Promise<unknown> {
  const does = KINDS[kind];
  if (does === undefined) throw new Error(`Unknown job type '${kind}'`);
  return does(job as never);
}

/** Passed as `workerData`, so that a thread can recognize that the pool started it. */
export const WORKER_DATA = 'conclave:jobs';

/** True in a thread that the pool started. */
export function isWorker(): boolean {
  return parentPort !== null && workerData === WORKER_DATA;
}

/** The message that sends a job to a worker thread. */
export interface Asked {
  readonly kind: string;
  readonly job: object;
}

/** A worker's reply: the job's result, or the message and stack of its error. */
export type Answered =
  | { readonly answer: unknown }
  | { readonly failed: string; readonly stack: string };

/**
 * Handles job requests from the pool. A job that throws is reported back and does not end the
 * thread.
 */
export function serve(): void {
  parentPort?.on('message', ({ kind, job }: Asked) => {
    perform(kind, job).then(
      (answer) => parentPort?.postMessage({ answer } satisfies Answered),
      (error: unknown) => {
        const failed = error instanceof Error ? error.message : String(error);
        const stack = error instanceof Error ? (error.stack ?? '') : '';
        parentPort?.postMessage({ failed, stack } satisfies Answered);
      },
    );
  });
}
