/**
 * Tests the worker pool with real threads: result order, crash recovery and error reporting. The
 * threads run inline code, so no build is needed.
 */
import { Worker } from 'node:worker_threads';
import { describe, expect, it } from 'vitest';
import { runJobsInWorkerPool } from './workerPool';

/**
 * A worker that responds with `n * 10` after `rounds` event loop turns, or crashes or fails if the
 * job asks for it.
 */
const WORKER_SOURCE = `
const { parentPort, workerData } = require('node:worker_threads');
parentPort.on('message', async ({ kind, job }) => {
  const lives = new Int32Array(workerData);
  if (job.dies !== undefined && Atomics.add(lives, job.n, 1) < job.dies) process.exit(3);
  if (job.throws === true) setImmediate(() => { throw new Error('out of the blue'); });
  if (job.throws === true) return;
  for (let round = 0; round < (job.rounds ?? 0); round++) await new Promise(setImmediate);
  if (job.fails === true) parentPort.postMessage({ failed: 'no such luck', stack: 'there' });
  else parentPort.postMessage({ answer: kind + job.n * 10 });
  if (job.last === true) setImmediate(() => setImmediate(() => process.exit(4)));
});
`;

interface Job {
  readonly n: number;
  /** Event loop turns before the response, so that later jobs finish first. */
  readonly rounds?: number;
  /** The number of times that the job crashes its thread. */
  readonly dies?: number;
  readonly throws?: boolean;
  readonly fails?: boolean;
  /** If true, the worker thread exits right after it responds to this job. */
  readonly last?: boolean;
}

/** Runs the jobs on test workers, and also returns the number of threads started. */
async function runPool(jobs: readonly Job[], workers: number) {
  const lives = new SharedArrayBuffer(4 * jobs.length);
  let started = 0;
  const done: number[] = [];
  const answers = await runJobsInWorkerPool<string>('x', jobs, workers, {
    onDone: (count) => done.push(count),
    start: () => {
      started += 1;
      return new Worker(WORKER_SOURCE, { eval: true, workerData: lives });
    },
  });
  return { answers, started, done };
}

const jobs: readonly Job[] = Array.from({ length: 12 }, (_, n) => ({
  n,
  rounds: n % 3 === 0 ? 200 : 0,
}));
const expected = jobs.map(({ n }) => `x${n * 10}`);

describe('worker pool', () => {
  it.each([1, 2, 3])('returns results in job order with %s threads', async (workers) => {
    const { answers, started, done } = await runPool(jobs, workers);
    expect(answers).toEqual(expected);
    expect(started).toBe(workers);
    expect(done).toEqual(jobs.map((_, index) => index + 1));
  });

  it('retries a job whose thread crashed', async () => {
    const crashingOnce = jobs.map((job) => (job.n === 4 ? { ...job, dies: 1 } : job));
    const { answers, started } = await runPool(crashingOnce, 2);
    expect(answers).toEqual(expected);
    expect(started).toBe(3);
  });

  it('continues if a thread exits between two jobs', async () => {
    const exitingWhenIdle = jobs.map((job) =>
      job.n === 3 || job.n === 7 ? { ...job, last: true } : job,
    );
    expect((await runPool(exitingWhenIdle, 1)).answers).toEqual(expected);
    expect((await runPool(exitingWhenIdle, 2)).answers).toEqual(expected);
  });

  it('fails and names the job if it crashes two threads', async () => {
    const alwaysCrashing = jobs.map((job) => (job.n === 4 ? { ...job, dies: 9 } : job));
    await expect(runPool(alwaysCrashing, 2)).rejects.toThrow(
      'A worker thread crashed twice on job 5 of 12: exit code 3',
    );
    const throwing = jobs.map((job) => (job.n === 0 ? { ...job, throws: true } : job));
    await expect(runPool(throwing, 2)).rejects.toThrow(/crashed twice.*out of the blue/);
  });

  it("propagates a job's own error without retrying", async () => {
    const failing = jobs.map((job) => (job.n === 2 ? { ...job, fails: true } : job));
    await expect(runPool(failing, 2)).rejects.toMatchObject({
      message: 'no such luck',
      stack: 'there',
    });
  });

  it('rejects an unknown job type', async () => {
    await expect(runJobsInWorkerPool('tea', [{}], 1)).rejects.toThrow("Unknown job type 'tea'");
  });
});
