/**
 * A pool of worker threads that runs a list of jobs. Results are returned in job order, regardless
 * of which thread finishes first.
 */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Answered, Asked } from './worker';
import { WORKER_DATA, perform } from './worker';

/** The pool fails once the same job has crashed this many threads. */
const DEATHS_MAX = 2;

export interface PoolOptions {
  /** Called whenever a job finishes. `job` is its index. */
  readonly onDone?: (done: number, of: number, job: number) => void;
  /**
   * Starts a thread. By default, the thread loads the CLI bundle, whose entry point detects that it
   * runs as a worker.
   */
  readonly start?: () => Worker;
}

/**
 * Starts a worker thread from the CLI bundle. It runs until it is terminated or the process exits.
 */
export function startWorker(): Worker {
  return new Worker(fileURLToPath(import.meta.url), { workerData: WORKER_DATA });
}

/** Tracks pending jobs and the results of finished ones. */
class Board<T> {
  private readonly answers: T[] = [];
  private readonly deaths = new Map<number, number>();
  private readonly again: number[] = [];
  private next = 0;
  private done = 0;

  constructor(
    readonly jobs: readonly object[],
    private readonly onDone: PoolOptions['onDone'],
  ) {}

  /** Returns the index of the next unassigned job, or null if there is none. */
  take(): number | null {
    return this.again.shift() ?? (this.next < this.jobs.length ? this.next++ : null);
  }

  put(job: number, answer: T): void {
    this.answers[job] = answer;
    this.done += 1;
    this.onDone?.(this.done, this.jobs.length, job);
  }

  /** Requeues a job whose thread crashed. Throws on the job's second crash. */
  died(job: number, why: string): void {
    const deaths = (this.deaths.get(job) ?? 0) + 1;
    if (deaths >= DEATHS_MAX) {
      const which = `${job + 1} of ${this.jobs.length}`;
      throw new Error(`A worker thread crashed twice on job ${which}: ${why}`);
    }
    this.deaths.set(job, deaths);
    this.again.push(job);
  }

  get all(): T[] {
    return this.answers;
  }
}

/** A worker thread exited before it responded. */
class Died extends Error {}

interface Waiting {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A worker thread that handles one request at a time. It may crash at any moment, even while idle.
 */
class Thread {
  private waiting: Waiting | null = null;
  private deadOf: string | null = null;

  constructor(private readonly worker: Worker) {
    worker.on('message', (answered: Answered) => this.hear(answered));
    worker.on('messageerror', (error) => this.die(error.message));
    worker.on('error', (error: Error) => this.die(error.message));
    worker.on('exit', (code) => this.die(`exit code ${code}`));
  }

  /**
   * Resolves to the job's result. Rejects with `WorkerCrashError` if the thread has crashed or
   * crashes on this job.
   */
  ask(asked: Asked): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.waiting = { resolve, reject };
      if (this.deadOf === null) this.worker.postMessage(asked);
      else this.die(this.deadOf);
    });
  }

  async end(): Promise<void> {
    await this.worker.terminate();
  }

  private hear(answered: Answered): void {
    const { waiting } = this;
    this.waiting = null;
    if ('answer' in answered) waiting?.resolve(answered.answer);
    else waiting?.reject(Object.assign(new Error(answered.failed), { stack: answered.stack }));
  }

  private die(why: string): void {
    this.deadOf ??= why;
    this.waiting?.reject(new Died(this.deadOf));
    this.waiting = null;
  }
}

/** Runs jobs on one thread until none are left, replacing the thread if it crashes. */
async function workThrough<T>(
  kind: string,
  board: Board<T>,
  start: () => Worker,
  isOver: () => boolean,
): Promise<void> {
  let thread: Thread | null = null;
  try {
    for (let job = board.take(); job !== null && !isOver(); job = board.take()) {
      thread ??= new Thread(start());
      try {
        board.put(job, (await thread.ask({ kind, job: board.jobs[job] as object })) as T);
      } catch (error) {
        if (!(error instanceof Died)) throw error;
        await thread.end();
        thread = null;
        board.died(job, error.message);
      }
    }
  } finally {
    await thread?.end();
  }
}

/** Used when there is only one worker or one job. */
async function inThisThread<T>(kind: string, board: Board<T>): Promise<T[]> {
  for (let job = board.take(); job !== null; job = board.take()) {
    board.put(job, (await perform(kind, board.jobs[job] as object)) as T);
  }
  return board.all;
}

/**
 * Runs the jobs on at most `workers` threads (1 or more) and resolves to their results in job
 * order. `kind` selects the worker's job handler. A single worker or job runs in the current
 * thread. If a thread crashes, it is replaced and its job is retried once. After a second crash, or
 * if a job throws, all threads are terminated and the promise rejects.
 */
export async function runJobs<T>(
  kind: string,
  jobs: readonly object[],
  workers: number,
  { onDone, start }: PoolOptions = {},
): Promise<T[]> {
  const board = new Board<T>(jobs, onDone);
  const threads = Math.min(workers, jobs.length);
  if (threads <= 1 && start === undefined) return inThisThread(kind, board);
  let over = false;
  const place = (): Promise<void> =>
    workThrough(kind, board, start ?? startWorker, () => over).catch((error: unknown) => {
      over = true;
      throw error;
    });
  // Wait for all threads to exit before reporting success or failure.
  const ends = await Promise.allSettled(Array.from({ length: threads }, place));
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
  return board.all;
}
