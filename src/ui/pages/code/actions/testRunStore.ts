/** Runs an assignment's tests in web workers under the watchdog, and holds their results. */
import { createStore } from 'zustand/vanilla';
import { skipTest, stopsLaterTests } from '../../../../assignments/testLimits';
import { failWithoutRun } from '../../../../assignments/testResults';
import type { TestJob, TestProgress, TestResult } from '../../../../assignments/types';
import { findWebAssemblyProblem } from '../../../../lib/programs/interpreterErrors';
import { ProgramError } from '../../../../lib/programs/programError';
import { getWorkerCount } from '../../../lib/workers/workerCount';
import { createDedicatedWorkers } from '../../../lib/workers/workerPool';
import { assignmentStore } from '../drafts/assignmentStore';
import type { AssignmentChoice } from '../drafts/assignmentStore';
import type { Draft } from '../../../state/programs/storedPrograms';
import { draftStore, getDraftLanguage } from '../drafts/draftStore';

export interface TestRun {
  readonly choice: AssignmentChoice;
  /** The draft as it was tested. */
  readonly draft: Draft;
  /** One entry for each of the assignment's tests. */
  readonly results: readonly (TestResult | 'running' | 'waiting')[];
  /** For each search test that has begun, by its index, the share that is done. */
  readonly progress: Readonly<Record<number, number>>;
  readonly isRunning: boolean;
  /** Why the tests could not run, if the program is not at fault. */
  readonly error: string | null;
}

export type TestStatus = 'passed' | 'failed' | 'running' | 'waiting';

interface TestRunState {
  readonly run: TestRun | null;
  /** The index of the test whose details are shown. */
  readonly chosen: number | null;
}

export const testRunStore = createStore<TestRunState>(() => ({ run: null, chosen: null }));

export const chooseTest = (chosen: number | null): void => testRunStore.setState({ chosen });

export function getTestStatus(run: TestRun | null, index: number): TestStatus {
  const result = run?.results[index] ?? 'waiting';
  return typeof result === 'string' ? result : result.passed ? 'passed' : 'failed';
}

export const hasPassedAllTests = (run: TestRun): boolean =>
  run.results.every((_, index) => getTestStatus(run, index) === 'passed');

let stopWorkers = (): void => undefined;

function updateRun(change: (run: TestRun) => Partial<TestRun>): void {
  testRunStore.setState(({ run }) => ({ run: run && { ...run, ...change(run) } }));
}

/** Keeps the results so far. */
export function stopTests(): void {
  stopWorkers();
  updateRun(({ results }) => ({
    isRunning: false,
    results: results.map((result) => (result === 'running' ? 'waiting' : result)),
  }));
}

/** Calling this is the user's consent to run the draft. `onEnd` is not called if the tests are canceled. */
export function runTests(choice: AssignmentChoice, onEnd: (run: TestRun) => void): void {
  stopWorkers();
  const workers = createDedicatedWorkers();
  stopWorkers = () => workers.stop();
  const { assignment } = choice;
  const { draft } = draftStore.getState();
  const results = assignment.tests.map(() => 'waiting' as const);
  const problem = findWebAssemblyProblem();
  testRunStore.setState({
    run: { choice, draft, results, progress: {}, isRunning: problem === null, error: problem },
    chosen: null,
  });
  if (problem !== null) return;
  const end = (): void => {
    stopTests();
    onEnd(testRunStore.getState().run!);
  };
  const report = (test: number, result: TestResult | 'running'): void =>
    updateRun((run) => ({ results: run.results.with(test, result) }));

  const queue = [...assignment.tests.entries()];
  let lastTest = Infinity;
  // Includes tests that other workers have started, so that the results match the CLI's.
  const skipTestsAfter = (test: number, stopped: TestResult): void => {
    lastTest = test;
    queue.length = 0;
    for (const [later, { name }] of assignment.tests.entries())
      if (later > test) report(later, skipTest(name, stopped));
  };
  const work = async (worker: number): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [test, definition] = next;
      const { name } = definition;
      report(test, 'running');
      const job: TestJob = {
        assignment,
        program: draft.source,
        language: getDraftLanguage(draft),
        test,
      };
      const onProgress = ({ done }: TestProgress): void => {
        if ('search' in definition)
          updateRun(({ progress }) => ({ progress: { ...progress, [test]: done } }));
      };
      try {
        const result = await workers.run<TestResult, TestProgress>(
          worker,
          'assignmentTest',
          job,
          onProgress,
        );
        if (test > lastTest) continue;
        report(test, result);
        if (stopsLaterTests(result)) skipTestsAfter(test, result);
      } catch (error) {
        if (error instanceof ProgramError) report(test, failWithoutRun(name, error.details));
        else updateRun(() => ({ error: (error as Error).message }));
        // A program that hangs would keep each remaining test waiting for the watchdog too.
        return end();
      }
    }
    if (testRunStore.getState().run?.results.includes('running') === false) end();
  };
  for (let worker = 0; worker < Math.min(getWorkerCount(true), results.length); worker++)
    void work(worker);
}

// Without their assignment, running tests would have no Cancel button.
assignmentStore.subscribe(({ choice }) => {
  if (choice?.reference === testRunStore.getState().run?.choice.reference) return;
  stopTests();
  chooseTest(null);
});
