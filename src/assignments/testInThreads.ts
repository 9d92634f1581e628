/** Tests one program in threads that the page or the CLI provides, and continues after a thread has been stopped. */
import { ProgramError } from '../lib/programs/programError';
import { buildReport, failWithoutRun, leaveUngraded } from './testResults';
import type { AssignmentJob, AssignmentReport, TestResult } from './types';

/** After a hang, the next one gets a new thread. After this many, the remaining tests fail without running. */
const MAX_STOPPED_TESTS = 2;

const UNGRADED_HINT =
  'Test it again, on a faster machine if you can, or look for operations on huge arrays or strings.';

/** Runs all tests of the job in a new thread. Rejects with a `ProgramError` if the program hangs. */
export type TestThread = (
  job: AssignmentJob,
  onResult: (result: TestResult) => void,
) => Promise<unknown>;

/** Never rejects. A hang fails its test. Anything else that ends the thread may be due to the machine, so it gives no verdict. */
export async function testInThreads(
  { assignment, ...code }: AssignmentJob,
  runThread: TestThread,
  onResult?: (result: TestResult) => void,
): Promise<AssignmentReport> {
  const { tests } = assignment;
  const results: TestResult[] = [];
  const record = (result: TestResult): void => {
    results.push(result);
    onResult?.(result);
  };
  for (let stops = 0; stops < MAX_STOPPED_TESTS && results.length < tests.length; stops++) {
    const job = { assignment: { ...assignment, tests: tests.slice(results.length) }, ...code };
    try {
      await runThread(job, record);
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
