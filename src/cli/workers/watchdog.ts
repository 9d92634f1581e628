/** Runs a job in a worker thread, and stops the thread if a user's program hangs in it. Its own limits are CPU time, so a busy machine only takes longer. */
import type { Worker } from 'node:worker_threads';
import { ProgramError } from '../../lib/programs/programError';
import { describeHungCall } from '../../programs/callMonitor';
import { PROGRAM_LIMITS } from '../../programs/limits';
import { readCallCounters, readCallSite, shareWatchdogMemory } from './watchdogMemory';
import type { WorkerJobRequest, WorkerJobResponse } from './workerProtocol';
import { startWorker, toJobError } from './workerProtocol';

const POLL_MS = 250;
/** About 20 times what a call of a program, or 10,000 steps in one, usually takes. */
const ALLOWANCE_PER_CALL_MS = 3;

export interface WatchdogOptions {
  /** The longest time that one event may take. */
  readonly eventLimitMs?: number;
  /** Restarts an event's time whenever it takes more steps, so that the step limit decides about a slow loop. */
  readonly waitsForStepLimit?: boolean;
  /** The longest time between two progress messages, plus an allowance for each call of the program. Unlimited by default. */
  readonly progressLimitMs?: number;
  /** Receives each value that the job posts to its parent as `{ progress }`. */
  readonly onProgress?: (progress: never) => void;
  /** Stops the job at this value of `performance.now()`, however busy the machine is. */
  readonly deadlineMs?: number;
  readonly start?: () => Worker;
}

let runningJobs = 0;

function readCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Call the result once per poll. Node has no clock for one thread, so it gives each job an equal share of the process's. */
function startJobClock(): () => number {
  let [cpuMs, elapsedMs] = [readCpuMs(), 0];
  return () => {
    const previousMs = cpuMs;
    cpuMs = readCpuMs();
    return (elapsedMs += Math.min(POLL_MS, (cpuMs - previousMs) / runningJobs));
  };
}

/**
 * Resolves to the result of a job from `worker.ts`. Threads that the job starts are watched too. Rejects with a
 * `ProgramError` of the kind `timeout` if an event hangs, and with a plain error at `progressLimitMs`.
 */
export async function runJobUnderWatchdog<T>(
  kind: string,
  job: object,
  options: WatchdogOptions = {},
): Promise<T> {
  const {
    eventLimitMs = PROGRAM_LIMITS.watchdogMs,
    waitsForStepLimit = false,
    progressLimitMs = Infinity,
    deadlineMs = Infinity,
    onProgress,
    start = startWorker,
  } = options;
  const { memory, started: worker } = shareWatchdogMemory(start);
  let timer: NodeJS.Timeout | undefined;
  let outcome: WorkerJobResponse | { readonly hungThread: number };
  runningJobs++;
  try {
    outcome = await new Promise<typeof outcome>((resolve, reject) => {
      const readClock = startJobClock();
      const countCalls = (): number =>
        readCallCounters(memory, true).reduce((sum, counter) => sum + counter / 2, 0);
      let [nowMs, progressAtMs, callsAtProgress] = [0, 0, 0];
      let calls: { readonly counter: number; readonly sinceMs: number }[] = [];
      timer = setInterval(() => {
        if (performance.now() >= deadlineMs) reject(new Error('The time limit was reached.'));
        nowMs = readClock();
        calls = readCallCounters(memory, waitsForStepLimit).map((counter, index) =>
          calls[index]?.counter === counter ? calls[index] : { counter, sinceMs: nowMs },
        );
        const hungThread = calls.findIndex(
          ({ counter, sinceMs }) => (counter & 1) === 1 && nowMs - sinceMs >= eventLimitMs,
        );
        if (hungThread >= 0) resolve({ hungThread });
        const elapsedMs = nowMs - progressAtMs;
        const allowanceMs = (countCalls() - callsAtProgress) * ALLOWANCE_PER_CALL_MS;
        if (elapsedMs >= progressLimitMs + allowanceMs) {
          const seconds = Math.round(elapsedMs / 1000);
          reject(new Error(`It was still running after ${seconds} seconds of CPU time.`));
        }
      }, POLL_MS);
      worker.on('message', (message: WorkerJobResponse | { readonly progress: never }) => {
        [progressAtMs, callsAtProgress] = [nowMs, countCalls()];
        if ('progress' in message) onProgress?.(message.progress);
        else resolve(message);
      });
      worker.on('error', reject);
      worker.on('exit', (code) => reject(new Error(`A worker thread exited with code ${code}`)));
      worker.postMessage({ kind, job } satisfies WorkerJobRequest);
    });
  } finally {
    runningJobs--;
    clearInterval(timer);
    await worker.terminate();
  }
  if ('hungThread' in outcome)
    throw new ProgramError(
      describeHungCall(readCallSite(memory, outcome.hungThread), eventLimitMs),
    );
  if ('failed' in outcome) throw toJobError(outcome);
  return outcome.answer as T;
}
