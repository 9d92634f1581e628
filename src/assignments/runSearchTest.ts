/** Runs the counterexample search as a test, within the assignment's fault model. */
import { findCounterexample } from '../fuzz/search/findCounterexample';
import { runSearchJob } from '../fuzz/search/searchJobs';
import type { Counterexample, SearchJob, SearchJobResult } from '../fuzz/search/types';
import { WorkBudget } from '../programs/workBudget';
import type { RunFailure } from './playSteps';
import type { PreparedProgram } from './prepareProgram';
import { RUN_WORK, SEARCH_WORK_PER_EVENT } from './testLimits';
import { DEFAULT_SEARCH } from './testSteps';
import type { Assignment, SearchTest, TestProgress } from './types';

export interface TestOutcome {
  readonly runs: number;
  readonly failure: RunFailure | null;
}

export function convertCounterexample(found: Counterexample): RunFailure {
  const { claim, explanation, property, event, atMs, scenario, before } = found;
  return {
    expected: claim,
    actual: `${explanation}.`,
    property,
    event,
    atMs,
    scenario,
    shrunkFrom: before,
  };
}

/** Rejects with `ProgramError` if the program uses up its work budget. */
export async function runSearchTest(
  prepared: PreparedProgram,
  { faults, earlyTimeouts = false }: Assignment,
  test: SearchTest,
  onProgress: (progress: TestProgress) => void,
): Promise<TestOutcome> {
  const { runs, maxEvents } = { ...DEFAULT_SEARCH, ...test.search };
  const target = { ...prepared, forcesTimeouts: earlyTimeouts };
  // The budget counts events, because a limit on real time would make results depend on the machine.
  const signal = { aborted: false };
  const budget = new WorkBudget(RUN_WORK + maxEvents * SEARCH_WORK_PER_EVENT);
  let events = 0;
  let hasFinding = false;
  const runJob = (job: SearchJob): Promise<SearchJobResult> => {
    if (job.task === 'shrink') onProgress({ phase: 'shrinking', done: 1 });
    const result = budget.apply(() => runSearchJob(target, job));
    if (job.task === 'search' && 'findings' in result) {
      events += result.events;
      hasFinding ||= result.findings.length > 0;
      signal.aborted = events >= maxEvents && !hasFinding;
      onProgress({
        phase: 'running',
        done: Math.min(1, Math.max(job.to / runs, events / maxEvents)),
      });
    }
    return Promise.resolve(result);
  };
  const result = await findCounterexample(target, { faults, runs }, { runJob, signal });
  const isFailure = result.found && result.verdict !== 'lesson';
  return { runs: result.runs, failure: isFailure ? convertCounterexample(result) : null };
}
