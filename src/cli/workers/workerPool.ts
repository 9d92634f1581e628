/**
 * A pool of worker threads that runs a list of jobs. Results are returned in job order, regardless
 * of which thread finishes first.
 */
import type { Worker } from 'node:worker_threads';
import { performWorkerJob } from './worker';
import { startWorker, toJobError } from './workerProtocol';
import type { WorkerJobRequest, WorkerJobResponse } from './workerProtocol';

/** The pool fails once the same job has crashed this many threads. */
const MAX_CRASHES_PER_JOB = 2;

export interface WorkerPoolOptions {
  /** Called whenever a job finishes. `job` is its index. */
  readonly onDone?: (done: number, of: number, job: number) => void;
  /**
   * Starts a thread. By default, the thread loads the CLI bundle, whose entry point detects that it
   * runs as a worker.
   */
  readonly start?: () => Worker;
}

/** Tracks pending jobs and the results of finished ones. */
class JobQueue<T> {
  private readonly answers: T[] = [];
  private readonly deaths = new Map<number, number>();
  private readonly retries: number[] = [];
  private next = 0;
  private done = 0;

  constructor(
    readonly jobs: readonly object[],
    private readonly onDone: WorkerPoolOptions['onDone'],
  ) {}

  /** Returns the index of the next unassigned job, or null if there is none. */
  take(): number | null {
    return this.retries.shift() ?? (this.next < this.jobs.length ? this.next++ : null);
  }

  put(job: number, answer: T): void {
    this.answers[job] = answer;
    this.done += 1;
    this.onDone?.(this.done, this.jobs.length, job);
  }

  /** Requeues a job whose thread crashed. Throws on the job's second crash. */
  recordCrash(job: number, why: string): void {
    const deaths = (this.deaths.get(job) ?? 0) + 1;
    if (deaths >= MAX_CRASHES_PER_JOB) {
      const which = `${job + 1} of ${this.jobs.length}`;
      throw new Error(`A worker thread crashed twice on job ${which}: ${why}`);
    }
    this.deaths.set(job, deaths);
    this.retries.push(job);
  }

  get all(): T[] {
    return this.answers;
  }
}

/** A worker thread exited before it responded. */
class WorkerCrashError extends Error {}

interface PendingRequest {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A worker thread that handles one request at a time. It may crash at any moment, even while idle.
 */
class WorkerThread {
  private waiting: PendingRequest | null = null;
  private crashReason: string | null = null;

  constructor(private readonly worker: Worker) {
    worker.on('message', (response: WorkerJobResponse) => this.handleResponse(response));
    worker.on('messageerror', (error) => this.handleCrash(error.message));
    worker.on('error', (error: Error) => this.handleCrash(error.message));
    worker.on('exit', (code) => this.handleCrash(`exit code ${code}`));
  }

  /**
   * Resolves to the job's result. Rejects with `WorkerCrashError` if the thread has crashed or
   * crashes on this job.
   */
  send(request: WorkerJobRequest): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.waiting = { resolve, reject };
      if (this.crashReason === null) this.worker.postMessage(request);
      else this.handleCrash(this.crashReason);
    });
  }

  async end(): Promise<void> {
    await this.worker.terminate();
  }

  private handleResponse(response: WorkerJobResponse): void {
    const { waiting } = this;
    this.waiting = null;
    if ('answer' in response) waiting?.resolve(response.answer);
    else waiting?.reject(toJobError(response));
  }

  private handleCrash(why: string): void {
    this.crashReason ??= why;
    this.waiting?.reject(new WorkerCrashError(this.crashReason));
    this.waiting = null;
  }
}

/** Runs jobs on one thread until none are left, replacing the thread if it crashes. */
async function drainQueue<T>(
  kind: string,
  queue: JobQueue<T>,
  start: () => Worker,
  isAborted: () => boolean,
): Promise<void> {
  let thread: WorkerThread | null = null;
  try {
    for (let job = queue.take(); job !== null && !isAborted(); job = queue.take()) {
      thread ??= new WorkerThread(start());
      try {
        queue.put(job, (await thread.send({ kind, job: queue.jobs[job] as object })) as T);
      } catch (error) {
        if (!(error instanceof WorkerCrashError)) throw error;
        await thread.end();
        thread = null;
        queue.recordCrash(job, error.message);
      }
    }
  } finally {
    await thread?.end();
  }
}

/** Worker threads for a caller that decides on each job after seeing the earlier results. */
export interface OpenWorkers {
  /** Runs a job on the thread with this index, which must be idle. Rejects if the thread crashes. */
  readonly run: <T>(kind: string, job: object, worker: number) => Promise<T>;
  readonly close: () => Promise<void>;
}

/** Each thread starts with its first job, and runs until `close` is called. */
export function openWorkers(): OpenWorkers {
  const threads = new Map<number, WorkerThread>();
  let isClosed = false;
  return {
    run: async <T>(kind: string, job: object, worker: number) => {
      if (isClosed) throw new Error('The worker threads have been closed');
      const thread = threads.get(worker) ?? new WorkerThread(startWorker());
      threads.set(worker, thread);
      return (await thread.send({ kind, job })) as T;
    },
    close: async () => {
      isClosed = true;
      await Promise.all([...threads.values()].map((thread) => thread.end()));
    },
  };
}

/** Runs the jobs without a worker thread. Used when there is only one worker or one job. */
async function runInCurrentThread<T>(kind: string, queue: JobQueue<T>): Promise<T[]> {
  for (let job = queue.take(); job !== null; job = queue.take()) {
    queue.put(job, (await performWorkerJob(kind, queue.jobs[job] as object)) as T);
  }
  return queue.all;
}

/**
 * Runs the jobs on at most `workers` threads (1 or more) and resolves to their results in job
 * order. `kind` selects the worker's job handler. A single worker or job runs in the current
 * thread. If a thread crashes, it is replaced and its job is retried once. After a second crash, or
 * if a job throws, all threads are terminated and the promise rejects.
 */
export async function runJobsInWorkerPool<T>(
  kind: string,
  jobs: readonly object[],
  workers: number,
  { onDone, start }: WorkerPoolOptions = {},
): Promise<T[]> {
  const queue = new JobQueue<T>(jobs, onDone);
  const threads = Math.min(workers, jobs.length);
  if (threads <= 1 && start === undefined) return runInCurrentThread(kind, queue);
  let hasFailed = false;
  const runSlot = (): Promise<void> =>
    drainQueue(kind, queue, start ?? startWorker, () => hasFailed).catch((error: unknown) => {
      hasFailed = true;
      throw error;
    });
  // Wait for all threads to exit before reporting success or failure.
  const results = await Promise.allSettled(Array.from({ length: threads }, runSlot));
  for (const end of results) if (end.status === 'rejected') throw end.reason;
  return queue.all;
}
