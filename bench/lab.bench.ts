/**
 * The cost of many runs: 10,000 trials of five-node Raft that elect a leader, crash it and elect another. Compares
 * the lab with the reference loop on the same trials, and two workers with one.
 */
import { availableParallelism } from 'node:os';
import { algorithm as raft } from '../src/algorithms/raft/index';
import { runJobsInWorkerPool } from '../src/cli/workerPool';
import { startWorker } from '../src/cli/workerProtocol';
import { runScenarioBatch } from '../src/lab/batchRunner';
import type { BatchResult } from '../src/lab/batchRunner';
import { runBatchExperiment } from '../src/lab/runBatchExperiment';
import type { Scenario } from '../src/scenario/types';
import { measureSeconds } from './measure';
import type { Bench, BenchResult } from './types';
import { runReferenceTrial } from './reference';

const TRIALS = 10_000;
const ROUNDS = 16;
const CRASH_MS = 1000;
const END_MS = 2000;
/** Enough trials to amortize thread startup. Each thread spends about its first 10,000 trials in JIT warm-up. */
const THREADED_TRIALS = 4 * TRIALS;
const THREADED_ROUNDS = 5;
/**
 * Jobs per timed segment. The first segment must contain the whole JIT warm-up, so that taking minimums cannot hide
 * it.
 */
const SEGMENT_JOBS = 40;

/** The same settings as the reference loop: delays of 10 to 15 ms, timeouts of 100 to 200 ms, heartbeats every 50 ms. */
const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  params: { electionTimeoutMs: [100, 200], heartbeatMs: 50 },
  network: { delayMs: [10, 15] },
  commands: [{ atMs: CRASH_MS, do: 'crash', node: 'leader' }],
  untilMs: END_MS,
};

const sum = (seconds: readonly number[]): number => seconds.reduce((all, one) => all + one, 0);

const createRequest = (runs: number) =>
  ({ scenario: SCENARIO, runs, firstSeed: 1, election: 'last' }) as const;

/** Trials are timed in batches of the same size as a lab job. */
const BATCH_SIZE = 250;
const BATCH_FIRST_SEEDS = Array.from(
  { length: TRIALS / BATCH_SIZE },
  (_, batch) => 1 + batch * BATCH_SIZE,
);

/**
 * Returns the total seconds for each implementation, as the sum of each batch's fastest round. Short, interleaved
 * batches reduce noise from other processes.
 */
function timeInterleaved(
  implementations: readonly ((firstSeed: number) => number)[],
): readonly number[] {
  const timed = implementations.map((work) => ({
    work,
    best: BATCH_FIRST_SEEDS.map(() => Infinity),
  }));
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [batch, firstSeed] of BATCH_FIRST_SEEDS.entries()) {
      for (const { work, best } of timed) {
        let elected = 0;
        const seconds = measureSeconds(() => {
          elected = work(firstSeed);
        });
        if (elected < 0.99 * BATCH_SIZE)
          throw new Error(`only ${elected} of ${BATCH_SIZE} trials elected a new leader`);
        best[batch] = Math.min(best[batch] ?? Infinity, seconds);
      }
    }
  }
  return timed.map(({ best }) => sum(best));
}

/** Returns the number of trials that elected a new leader. */
function runReferenceBatch(firstSeed: number): number {
  let elected = 0;
  for (let seed = firstSeed; seed < firstSeed + BATCH_SIZE; seed += 1) {
    const trial = runReferenceTrial(seed, CRASH_MS * 1000, END_MS * 1000);
    if (trial.reelectedUs !== null) elected += 1;
  }
  return elected;
}

/** Returns the number of trials that elected a new leader. Includes the cost of building the result rows. */
function runLabBatch(firstSeed: number): number {
  const { rows }: BatchResult = runScenarioBatch({ ...createRequest(BATCH_SIZE), firstSeed }, raft);
  return rows.filter(({ startMs, endMs }) => startMs === CRASH_MS && endMs !== null).length;
}

/** Runs the whole lab in worker threads, including startup and aggregation. Returns the seconds of each segment. */
async function timeSegments(workers: number): Promise<readonly number[]> {
  const marks = [performance.now()];
  const onDone = (done: number, total: number): void => {
    if (done < total && done % SEGMENT_JOBS === 0) marks.push(performance.now());
  };
  const { report } = await runBatchExperiment(createRequest(THREADED_TRIALS), (kind, jobs) =>
    runJobsInWorkerPool(kind, jobs, workers, { start: startWorker, onDone }),
  );
  marks.push(performance.now());
  if (report.perRun.length !== THREADED_TRIALS) throw new Error('the lab report is missing a run');
  return marks.slice(1).map((mark, index) => (mark - (marks[index] ?? NaN)) / 1000);
}

/** For each worker count, returns the seconds of each segment in its fastest round. */
async function timeBestSegments(
  workers: readonly number[],
): Promise<readonly (readonly number[])[]> {
  const timed = workers.map((count) => ({ count, best: [] as readonly number[] }));
  for (let round = 0; round < THREADED_ROUNDS; round += 1) {
    for (const entry of timed) {
      const segments = await timeSegments(entry.count);
      entry.best = segments.map((seconds, index) =>
        Math.min(seconds, entry.best[index] ?? Infinity),
      );
    }
  }
  return timed.map(({ best }) => best);
}

export const bench: Bench = {
  name: 'lab',
  run: async () => {
    const [reference = NaN, lab = NaN] = timeInterleaved([runReferenceBatch, runLabBatch]);
    const results: BenchResult[] = [
      { id: 'lab/reference/10000-trials', value: 1000 * reference, unit: 'ms' },
      { id: 'lab/raft-5/10000-trials', value: 1000 * lab, unit: 'ms' },
      {
        id: 'lab/raft-5/times-reference',
        value: lab / reference,
        unit: 'ratio',
        baseline: { value: 5.7, better: 'lower' },
      },
    ];
    if (availableParallelism() < 2) return results;
    const [one = [], two = []] = await timeBestSegments([1, 2]);
    const warmSpeedup = sum(one.slice(1)) / sum(two.slice(1));
    return [
      ...results,
      { id: 'lab/one-worker/40000-trials', value: 1000 * sum(one), unit: 'ms' },
      { id: 'lab/two-workers/40000-trials', value: 1000 * sum(two), unit: 'ms' },
      {
        id: 'lab/two-workers',
        value: sum(one) / sum(two),
        unit: 'ratio',
        baseline: { value: 1.7, better: 'higher' },
      },
      { id: 'lab/two-workers/once-started', value: warmSpeedup, unit: 'ratio' },
    ];
  },
};
