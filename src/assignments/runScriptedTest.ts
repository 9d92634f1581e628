/** Runs a test's steps with each of its seeds, and shrinks the first run that fails. */
import { confirmViolation } from '../fuzz/search/searchGoal';
import { minimizeList } from '../fuzz/shrink/deltaDebugging';
import { cutAtViolation } from '../fuzz/shrink/reductions';
import { measureScenario, shrinkCounterexample } from '../fuzz/shrink/shrinkCounterexample';
import { ProgramError } from '../lib/programError';
import { playSteps } from './playSteps';
import type { RunFailure } from './playSteps';
import type { PreparedProgram } from './prepareProgram';
import { convertCounterexample } from './runSearchTest';
import type { TestOutcome } from './runSearchTest';
import { createRunBudget } from './testLimits';
import { DEFAULT_SEEDS, isCommandStep, splitIntoPhases } from './testSteps';
import type { ScriptedTest, TestProgress, TestStep } from './types';

/** An expected leader takes the effect of these commands into account, so leaving one out keeps a test fair. */
const REMOVABLE_COMMANDS: readonly string[] = ['crash', 'restart', 'partition', 'heal'];

/** Leaves out the phases that the last step does not need in order to fail. */
function shrinkSteps(
  subject: PreparedProgram,
  steps: readonly TestStep[],
  failure: RunFailure,
): RunFailure {
  const last = steps.at(-1);
  if (last === undefined || !('expect' in last) || last.expect !== 'leader') return failure;
  const phases = splitIntoPhases(steps);
  const removable = phases
    .slice(1, -1)
    .filter((phase) =>
      phase.filter(isCommandStep).every((step) => REMOVABLE_COMMANDS.includes(step.do)),
    );
  let smallest = failure;
  minimizeList(removable, (kept) => {
    const fewer = phases
      .filter((phase) => !removable.includes(phase) || kept.includes(phase))
      .flat();
    const played = playSteps(subject, subject.scenario, fewer);
    if (played.failure?.property !== null || played.steps < fewer.length) return false;
    smallest = {
      ...played.failure,
      shrunkFrom: measureScenario(failure.scenario, failure.event + 1),
    };
    return true;
  });
  return smallest;
}

function shrinkViolation(
  subject: PreparedProgram,
  failure: RunFailure,
  property: string,
): RunFailure {
  const scenario = cutAtViolation(failure.scenario, failure);
  const violation = confirmViolation(subject, scenario, property);
  // The shrinker replays fewer events than a test may have.
  if (violation === null) return { ...failure, scenario };
  return convertCounterexample(
    shrinkCounterexample(subject, scenario, violation, subject.scenario),
  );
}

/** Throws `ProgramError` if a run uses up its work budget. */
export function runScriptedTest(
  prepared: PreparedProgram,
  { steps: once, repeat = 1, seeds = DEFAULT_SEEDS }: ScriptedTest,
  onProgress: (progress: TestProgress) => void,
): TestOutcome {
  const steps = Array.from({ length: repeat }, () => once).flat();
  // Commands take effect only in the time that passes after them.
  if (isCommandStep(steps.at(-1) as TestStep)) steps.push({ do: 'wait', forTimeouts: 1 });
  const budget = createRunBudget(prepared.scenario, prepared.timeoutMs, repeat);
  for (let runs = 1; runs <= seeds; runs++) {
    const subject = { ...prepared, scenario: { ...prepared.scenario, seed: String(runs) } };
    budget.renew();
    const { failure, steps: started } = budget.apply(() =>
      playSteps(subject, subject.scenario, steps),
    );
    onProgress({ phase: failure === null ? 'running' : 'shrinking', done: runs / seeds });
    if (failure === null) continue;
    if (failure.isOverLimit === true) return { runs, failure };
    const shrink = (): RunFailure =>
      failure.property === null
        ? shrinkSteps(subject, steps.slice(0, started), failure)
        : shrinkViolation(subject, failure, failure.property);
    budget.renew();
    try {
      return { runs, failure: budget.apply(shrink) };
    } catch (error) {
      // Shrinking is optional: if it takes too much work, the original run shows the failure.
      if (error instanceof ProgramError && error.details.kind === 'workLimit')
        return { runs, failure };
      throw error;
    }
  }
  return { runs: seeds, failure: null };
}
