/**
 * The cost of many runs: 10,000 trials of five-node Raft that elect a leader, crash it and elect another. Compares
 * the lab with the reference loop on the same trials, and a pool of two workers with two separate workers.
 */
import { availableParallelism } from 'node:os';
import { algorithm as raft } from '../src/algorithms/raft/index';
import { runJobsInWorkerPool } from '../src/cli/workers/workerPool';
import { startWorker } from '../src/cli/workers/workerProtocol';
import { runScenarioBatch } from '../src/experiments/batchRunner';
import type { BatchResult } from '../src/experiments/batchRunner';
import { runBatchExperiment } from '../src/experiments/runBatchExperiment';
import type { Scenario } from '../src/scenario/types';
import { measureBestOfEach, measureCpuMs } from './measure';
import type { Bench, BenchResult } from './types';
import { runReferenceTrial } from './reference';

const TRIALS = 10_000;
const CRASH_MS = 1000;
const END_MS = 2000;
const THREADED_ROUNDS = 2;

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

const createRequest = (runs: number) =>
  ({ scenario: SCENARIO, runs, firstSeed: 1, election: 'last' }) as const;

const BATCH_SIZE = 500;

/** Returns the total time of each implementation. They take turns, so that a slow spell of the machine affects all. */
function measureInTurnsMs(
  implementations: readonly ((firstSeed: number) => number)[],
): readonly number[] {
  const timed = implementations.map((runBatch) => ({ runBatch, ms: 0 }));
  for (let firstSeed = 1; firstSeed <= TRIALS; firstSeed += BATCH_SIZE) {
    for (const entry of timed) {
      entry.ms += measureCpuMs(() => {
        const elected = entry.runBatch(firstSeed);
        if (elected < 0.99 * BATCH_SIZE)
          throw new Error(`only ${elected} of ${BATCH_SIZE} trials elected a new leader`);
      });
    }
  }
  return timed.map(({ ms }) => ms);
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

/** Splits the trials among pools that run at the same time. The wall time includes startup and aggregation. */
async function measurePoolsMs(pools: number, workers: number): Promise<number> {
  const runs = TRIALS / pools;
  const runPool = async (): Promise<void> => {
    const { report } = await runBatchExperiment(createRequest(runs), (kind, jobs) =>
      runJobsInWorkerPool(kind, jobs, workers, { start: startWorker }),
    );
    if (report.perRun.length !== runs) throw new Error('the lab report is missing a run');
  };
  const startMs = performance.now();
  await Promise.all(Array.from({ length: pools }, runPool));
  return performance.now() - startMs;
}

/** Two separate workers show what a second core gives on this machine. A pool should give the same. */
async function measureThreads(): Promise<BenchResult[]> {
  let [one, pooled, separate] = [Infinity, Infinity, Infinity];
  for (let round = 0; round < THREADED_ROUNDS; round += 1) {
    one = Math.min(one, await measurePoolsMs(1, 1));
    pooled = Math.min(pooled, await measurePoolsMs(1, 2));
    separate = Math.min(separate, await measurePoolsMs(2, 1));
  }
  return [
    { id: 'lab/two-workers/speedup', value: one / pooled, unit: 'ratio' },
    { id: 'lab/two-workers/times-separate', value: pooled / separate, unit: 'ratio', atMost: 1.3 },
  ];
}

export const bench: Bench = {
  name: 'lab',
  run: async () => {
    const [reference = NaN, lab = NaN] = measureBestOfEach(() =>
      measureInTurnsMs([runReferenceBatch, runLabBatch]),
    );
    return [
      { id: 'lab/reference/10000-trials', value: reference, unit: 'ms' },
      { id: 'lab/raft-5/10000-trials', value: lab, unit: 'ms' },
      { id: 'lab/raft-5/times-reference', value: lab / reference, unit: 'ratio', atMost: 16 },
      ...(availableParallelism() < 2 ? [] : await measureThreads()),
    ];
  },
};
