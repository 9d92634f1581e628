/** Tests one program in a worker thread of its own, so that no program can stop the caller or affect another's result. */
import type { Worker } from 'node:worker_threads';
import { buildReport, failWithoutRun, leaveUngraded } from '../assignments/testResults';
import type { AssignmentReport, TestJob, TestResult } from '../assignments/types';
import { ProgramError } from '../lib/programError';
import { runJobUnderWatchdog } from './watchdog';
import { startWorker } from './workerProtocol';

/**
 * The CPU time of one test, beyond the watchdog's allowance for its events. The work budget normally
 * ends a test much earlier, but it cannot count work in built-in functions.
 */
const TEST_LIMIT_MS = 120_000;
const HEAP_LIMIT_MIB = 1024;
/** After a hang, the next one gets a new thread. After this many, the remaining tests fail without running. */
const MAX_STOPPED_TESTS = 2;

const UNGRADED_HINT =
  'Test it again, on a faster machine if you can, or look for operations on huge arrays or strings.';

export type AssignmentJob = Omit<TestJob, 'test'>;

export interface GuardedTestOptions {
  readonly onResult?: (result: TestResult) => void;
  /** The CLI bundle, if the caller is not part of it. */
  readonly bundle?: string;
  readonly testLimitMs?: number;
}

/** Never rejects. A hang fails its test. Anything else that ends the thread may be due to the machine, so it gives no verdict. */
export async function testUnderWatchdog(
  { assignment, ...code }: AssignmentJob,
  { onResult, bundle, testLimitMs = TEST_LIMIT_MS }: GuardedTestOptions = {},
): Promise<AssignmentReport> {
  const { tests } = assignment;
  const results: TestResult[] = [];
  const record = (result: TestResult): void => {
    results.push(result);
    onResult?.(result);
  };
  // The caller's Node.js options, such as `--input-type`, may not be valid for a thread.
  const start = (): Worker =>
    startWorker(bundle, {
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: HEAP_LIMIT_MIB },
    });
  for (let stops = 0; stops < MAX_STOPPED_TESTS && results.length < tests.length; stops++) {
    const job = { assignment: { ...assignment, tests: tests.slice(results.length) }, ...code };
    try {
      await runJobUnderWatchdog('assignment', job, {
        waitsForStepLimit: true,
        progressLimitMs: testLimitMs,
        onProgress: record,
        start,
      });
    } catch (error) {
      const [stopped, ...later] = tests.slice(results.length);
      if (stopped === undefined) break;
      if (error instanceof ProgramError) {
        record(failWithoutRun(stopped.name, error.details));
        continue;
      }
      const cause = (error instanceof Error ? error.message : String(error)).replace(/\.?$/, '.');
      record(
        leaveUngraded(
          stopped.name,
          `Conclave could not finish this test. ${cause} ${UNGRADED_HINT}`,
        ),
      );
      for (const { name } of later)
        record(
          leaveUngraded(name, `Not run, because the test "${stopped.name}" could not be finished.`),
        );
    }
  }
  for (const { name } of tests.slice(results.length))
    record(
      failWithoutRun(
        name,
        `Not run, because ${MAX_STOPPED_TESTS} earlier tests had to be stopped.`,
      ),
    );
  return buildReport(assignment, results, code.program);
}
