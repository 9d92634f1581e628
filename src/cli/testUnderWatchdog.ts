/** Tests one program in a worker thread of its own, so that no program can stop the caller or affect another's result. */
import type { Worker } from 'node:worker_threads';
import { buildReport, failWithoutRun } from '../assignments/testResults';
import type { Assignment, AssignmentReport, TestResult } from '../assignments/types';
import { ProgramError } from '../lib/programError';
import { runJobUnderWatchdog } from './watchdog';
import { startWorker } from './workerProtocol';

/** About 30 times what a correct solution to a built-in assignment needs. */
const JOB_LIMIT_MS = 120_000;
const HEAP_LIMIT_MIB = 1024;
/** After a stopped test, the next one gets a new thread. After this many, the remaining tests fail without running. */
const MAX_STOPPED_TESTS = 2;

export interface AssignmentJob {
  readonly assignment: Assignment;
  readonly program: string;
}

export interface GuardedTestOptions {
  readonly onResult?: (result: TestResult) => void;
  /** The CLI bundle, if the caller is not part of it. */
  readonly bundle?: string;
}

/** Never rejects: whatever ends the thread becomes a failed test. */
export async function testUnderWatchdog(
  { assignment, program }: AssignmentJob,
  { onResult, bundle }: GuardedTestOptions = {},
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
    const job = { assignment: { ...assignment, tests: tests.slice(results.length) }, program };
    try {
      await runJobUnderWatchdog('assignment', job, {
        jobLimitMs: JOB_LIMIT_MS,
        onProgress: record,
        start,
      });
    } catch (error) {
      const cause =
        error instanceof ProgramError
          ? error.details
          : `Conclave could not finish this test: ${error instanceof Error ? error.message : String(error)}`;
      const stopped = tests[results.length];
      if (stopped !== undefined) record(failWithoutRun(stopped.name, cause));
    }
  }
  for (const { name } of tests.slice(results.length))
    record(
      failWithoutRun(
        name,
        `Not run, because ${MAX_STOPPED_TESTS} earlier tests had to be stopped.`,
      ),
    );
  return buildReport(assignment, results);
}
