/**
 * What many seeds cost: ten thousand times "start, crash the leader, elect again" with five nodes of
 * Raft, against the yardstick doing the same ten thousand trials, and with two workers against one.
 */
import { availableParallelism } from 'node:os';
import { algorithm as raft } from '../src/algorithms/raft/index';
import { runJobs, startWorker } from '../src/cli/pool';
import { runBatch } from '../src/lab/batch';
import type { BatchResult } from '../src/lab/batch';
import { runLab } from '../src/lab/lab';
import type { Scenario } from '../src/scenario/types';
import { secondsOf } from './measure';
import type { Bench, BenchResult } from './types';
import { runYardstickTrial } from './yardstick';

const TRIALS = 10_000;
const ROUNDS = 16;
const CRASH_MS = 1000;
const END_MS = 2000;
/**
 * Enough for threads to be worth their start: in each of them the first ten thousand trials go by while
 * the code is still being compiled, which two threads on two cores do against each other.
 */
const THREADED_TRIALS = 4 * TRIALS;
const THREADED_ROUNDS = 5;
/** Jobs in a stretch: all of a thread's compiling falls into the first, so no round can spare another a part of it. */
const STRETCH_JOBS = 40;

/** The yardstick's own set-up: delays 10 to 15 ms, timeouts 100 to 200, heartbeat 50. */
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

const order = (runs: number) =>
  ({ scenario: SCENARIO, runs, firstSeed: 1, election: 'last' }) as const;

/** The trials in parts as large as a job of the lab; each part's first seed. */
const PART = 250;
const PARTS = Array.from({ length: TRIALS / PART }, (_, part) => 1 + part * PART);

/**
 * Seconds of all trials, for each way to do them: the sum, over the parts, of each part's quickest round. Small parts, and
 * the ways in turn, because whatever else the machine does hits some moments and spares others.
 */
function secondsOfAll(ways: readonly ((firstSeed: number) => number)[]): readonly number[] {
  const timed = ways.map((work) => ({ work, best: PARTS.map(() => Infinity) }));
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [part, firstSeed] of PARTS.entries()) {
      for (const { work, best } of timed) {
        let elected = 0;
        const seconds = secondsOf(() => {
          elected = work(firstSeed);
        });
        if (elected < 0.99 * PART) throw new Error(`only ${elected} of ${PART} trials elected`);
        best[part] = Math.min(best[part] ?? Infinity, seconds);
      }
    }
  }
  return timed.map(({ best }) => sum(best));
}

/** One part by the yardstick; how many trials elected again. */
function yardstickPart(firstSeed: number): number {
  let elected = 0;
  for (let seed = firstSeed; seed < firstSeed + PART; seed += 1) {
    const trial = runYardstickTrial(seed, CRASH_MS * 1000, END_MS * 1000);
    if (trial.reelectedUs !== null) elected += 1;
  }
  return elected;
}

/** One part by the lab, rows and all. */
function labPart(firstSeed: number): number {
  const { rows }: BatchResult = runBatch({ ...order(PART), firstSeed }, raft);
  return rows.filter(({ startMs, endMs }) => startMs === CRASH_MS && endMs !== null).length;
}

/**
 * The whole lab on so many workers, threads even where it is one: their start, the trials, rows brought home and
 * counted. Seconds of each of its stretches.
 */
async function threaded(workers: number): Promise<readonly number[]> {
  const marks = [performance.now()];
  const onDone = (done: number, of: number): void => {
    if (done < of && done % STRETCH_JOBS === 0) marks.push(performance.now());
  };
  const { report } = await runLab(order(THREADED_TRIALS), (kind, jobs) =>
    runJobs(kind, jobs, workers, { start: startWorker, onDone }),
  );
  marks.push(performance.now());
  if (report.perRun.length !== THREADED_TRIALS) throw new Error('the lab lost a row');
  return marks.slice(1).map((mark, at) => (mark - (marks[at] ?? NaN)) / 1000);
}

/** For each number of workers, the seconds of each stretch in its quickest round: for the same reason as above. */
async function stretchesOf(workers: readonly number[]): Promise<readonly (readonly number[])[]> {
  const timed = workers.map((count) => ({ count, best: [] as readonly number[] }));
  for (let round = 0; round < THREADED_ROUNDS; round += 1) {
    for (const way of timed) {
      const stretches = await threaded(way.count);
      way.best = stretches.map((seconds, at) => Math.min(seconds, way.best[at] ?? Infinity));
    }
  }
  return timed.map(({ best }) => best);
}

export const bench: Bench = {
  name: 'lab',
  run: async () => {
    const [yardstick = NaN, lab = NaN] = secondsOfAll([yardstickPart, labPart]);
    const results: BenchResult[] = [
      { id: 'lab/yardstick/10000-trials', value: 1000 * yardstick, unit: 'ms' },
      { id: 'lab/raft-5/10000-trials', value: 1000 * lab, unit: 'ms' },
      {
        id: 'lab/raft-5/times-yardstick',
        value: lab / yardstick,
        unit: 'ratio',
        baseline: { value: 5.7, better: 'lower' },
      },
    ];
    if (availableParallelism() < 2) return results;
    const [one = [], two = []] = await stretchesOf([1, 2]);
    const started = sum(one.slice(1)) / sum(two.slice(1));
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
      { id: 'lab/two-workers/once-started', value: started, unit: 'ratio' },
    ];
  },
};
