/** Tests one program in a worker thread of its own, so that no program can stop the caller or affect another's result. */
import type { Worker } from 'node:worker_threads';
import { testInThreads } from '../../assignments/testInThreads';
import type { AssignmentJob, AssignmentReport, TestResult } from '../../assignments/types';
import { runJobUnderWatchdog } from './watchdog';
import { startWorker } from './workerProtocol';

/**
 * The CPU time of one test, beyond the watchdog's allowance for its events. The work budget normally
 * ends a test much earlier, but it cannot count work in built-in functions.
 */
const TEST_LIMIT_MS = 120_000;
const HEAP_LIMIT_MIB = 1024;

export interface GuardedTestOptions {
  readonly onResult?: (result: TestResult) => void;
  /** The script that the thread runs, instead of the CLI. */
  readonly bundle?: string;
  readonly testLimitMs?: number;
  /** A value of `performance.now()`. */
  readonly deadlineMs?: number;
  readonly heapLimitMiB?: number;
}

export function testUnderWatchdog(
  job: AssignmentJob,
  {
    onResult,
    bundle,
    testLimitMs = TEST_LIMIT_MS,
    deadlineMs = Infinity,
    heapLimitMiB = HEAP_LIMIT_MIB,
  }: GuardedTestOptions = {},
): Promise<AssignmentReport> {
  // The caller's Node.js options, such as `--input-type`, may not be valid for a thread.
  const start = (): Worker =>
    startWorker(bundle, {
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: heapLimitMiB },
    });
  const limits = { waitsForStepLimit: true, progressLimitMs: testLimitMs, deadlineMs };
  return testInThreads(
    job,
    (part, onProgress) => runJobUnderWatchdog('assignment', part, { ...limits, onProgress, start }),
    onResult,
  );
}
