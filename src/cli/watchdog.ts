/** Runs a job in a worker thread, and stops the thread if a user's program hangs in it. */
import type { Worker } from 'node:worker_threads';
import { ProgramError } from '../lib/programError';
import { describeHungCall } from '../programs/callMonitor';
import { PROGRAM_LIMITS } from '../programs/limits';
import { readCallCounters, readCallSite, shareWatchdogMemory } from './watchdogMemory';
import type { WorkerJobRequest, WorkerJobResponse } from './workerProtocol';
import { startWorker, toJobError } from './workerProtocol';

const POLL_MS = 250;

export interface WatchdogOptions {
  /** The longest time that one event may take. */
  readonly eventLimitMs?: number;
  /** The longest time that the whole job may take. Unlimited by default. */
  readonly jobLimitMs?: number;
  /** Receives each value that the job posts to its parent as `{ progress }`. */
  readonly onProgress?: (progress: never) => void;
  readonly start?: () => Worker;
}

/**
 * Resolves to the result of a job from `worker.ts`. Threads that the job starts are watched too. Rejects with a
 * `ProgramError` of the kind `timeout` if a limit is exceeded.
 */
export async function runJobUnderWatchdog<T>(
  kind: string,
  job: object,
  options: WatchdogOptions = {},
): Promise<T> {
  const {
    eventLimitMs = PROGRAM_LIMITS.watchdogMs,
    jobLimitMs = Infinity,
    onProgress,
    start = startWorker,
  } = options;
  const { memory, started: worker } = shareWatchdogMemory(start);
  let timer: NodeJS.Timeout | undefined;
  let outcome: WorkerJobResponse | { readonly hungThread: number } | 'jobLimit';
  try {
    outcome = await new Promise<typeof outcome>((resolve, reject) => {
      // Count polls instead of reading the clock, so that suspending the process does not look like a hang.
      let polls = 0;
      let calls: { readonly counter: number; readonly sincePoll: number }[] = [];
      timer = setInterval(() => {
        polls++;
        calls = readCallCounters(memory).map((counter, index) =>
          calls[index]?.counter === counter ? calls[index] : { counter, sincePoll: polls },
        );
        const hungThread = calls.findIndex(
          ({ counter, sincePoll }) =>
            (counter & 1) === 1 && (polls - sincePoll) * POLL_MS >= eventLimitMs,
        );
        if (hungThread >= 0) resolve({ hungThread });
        else if (polls * POLL_MS >= jobLimitMs) resolve('jobLimit');
      }, POLL_MS);
      worker.on('message', (message: WorkerJobResponse | { readonly progress: never }) =>
        'progress' in message ? onProgress?.(message.progress) : resolve(message),
      );
      worker.on('error', reject);
      worker.on('exit', (code) => reject(new Error(`A worker thread exited with code ${code}`)));
      worker.postMessage({ kind, job } satisfies WorkerJobRequest);
    });
  } finally {
    clearInterval(timer);
    await worker.terminate();
  }
  if (outcome === 'jobLimit') {
    const message = `The program was stopped because it ran for more than ${jobLimitMs / 1000} seconds.`;
    throw new ProgramError({
      kind: 'timeout',
      message,
      hint: 'Do less work in each handler, or send fewer messages.',
    });
  }
  if ('hungThread' in outcome)
    throw new ProgramError(
      describeHungCall(readCallSite(memory, outcome.hungThread), eventLimitMs),
    );
  if ('failed' in outcome) throw toJobError(outcome);
  return outcome.answer as T;
}
