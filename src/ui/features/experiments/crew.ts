/**
 * Runs simulation jobs on a pool of web workers, so that the page stays responsive. Results are
 * returned in job order. Stopping the pool returns the results so far.
 */
import type { RunJobs } from '../../../lab/lab';
import { trusted } from '../../lib/workers/trusted';
import type { Answered, Asked } from '../../lib/workers/worker';

const WORKERS_MAX = 8;

export interface Crew {
  /**
   * Resolves to all results, or to the partial results if the pool is stopped. Rejects if a job
   * fails.
   */
  readonly runJobs: RunJobs;
  stop(): void;
}

/** The subset of `Worker` that the pool uses, so that tests can supply a fake. */
export type Hand = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;

const startHand = (): Hand => new Worker(trusted('many'), { type: 'module' });

/** Leaves one core free for the page. */
const handsFree = (): number =>
  Math.min(WORKERS_MAX, Math.max(1, navigator.hardwareConcurrency - 1));

/** `onDone` is called after each job. `start` creates a worker. */
export function createCrew(
  onDone: () => void,
  start: () => Hand = startHand,
  most: number = handsFree(),
): Crew {
  const hands: Hand[] = [];
  let isStopped = false;
  let leave = (): void => undefined;

  const end = (): void => {
    for (const hand of hands.splice(0)) hand.terminate();
  };

  const runJobs: RunJobs = <T>(kind: string, jobs: readonly object[]): Promise<readonly T[]> =>
    new Promise((resolve, reject) => {
      const answers = new Map<number, T>();
      let next = 0;
      const finish = (): void => {
        end();
        resolve(jobs.flatMap((_, job) => (answers.has(job) ? [answers.get(job) as T] : [])));
      };
      const fail = (why: string): void => {
        end();
        reject(new Error(why));
      };
      const give = (hand: Hand): void => {
        const number = next++;
        const job = jobs[number];
        if (job === undefined) return;
        hand.onmessage = ({ data }: MessageEvent<Answered>) => {
          if ('failed' in data) return fail(data.failed);
          answers.set(number, data.answer as T);
          onDone();
          if (answers.size === jobs.length) finish();
          else give(hand);
        };
        hand.postMessage({ kind, job } satisfies Asked);
      };
      leave = finish;
      if (isStopped || jobs.length === 0) return finish();
      for (let count = Math.min(most, jobs.length); count > 0; count--) {
        const hand = start();
        hand.onerror = ({ message }) => fail(message || 'A worker could not be started.');
        hands.push(hand);
        give(hand);
      }
    });

  return {
    runJobs,
    stop: () => {
      isStopped = true;
      leave();
    },
  };
}
