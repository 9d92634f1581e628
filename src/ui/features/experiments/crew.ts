/**
 * Workers that do the jobs of the lab, so that the page stays quick. The answers come in the order of the jobs,
 * whichever worker was first. Whoever stops it gets what is known by then.
 */
import type { RunJobs } from '../../../lab/lab';
import { trusted } from '../../lib/workers/trusted';
import type { Answered, Asked } from '../../lib/workers/worker';

const WORKERS_MAX = 8;

export interface Crew {
  /** Resolves to the answers, or, once it was stopped, to those that there are. Rejects where a job fails. */
  readonly runJobs: RunJobs;
  stop(): void;
}

/** What a worker is here: told apart from the real one by tests. */
export type Hand = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;

const startHand = (): Hand => new Worker(trusted('many'), { type: 'module' });

/** One core is left to the page. */
const handsFree = (): number =>
  Math.min(WORKERS_MAX, Math.max(1, navigator.hardwareConcurrency - 1));

/** `onDone`: a job is done. `start`, `most`: who does them. */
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
