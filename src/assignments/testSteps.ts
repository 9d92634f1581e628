/** The defaults of an assignment file, and helpers for its steps. */
import type { CommandAction } from '../engine/protocol';
import type { AssignmentTest, TestStep } from './types';

export const DEFAULT_NODES = 5;
export const DEFAULT_SEEDS = 3;
export const DEFAULT_TIME_LIMIT_MS = 5000;
export const DEFAULT_MAX_TIMEOUT_MS = 5000;
export const DEFAULT_SEARCH = { runs: 600, maxEvents: 150_000 } as const;

export const isCommandStep = (step: TestStep): step is CommandAction =>
  'do' in step && !['wait', 'delayAll', 'deliverAll'].includes(step.do);

/** Returns a test's steps, followed by its other steps. */
export const listSteps = (test: AssignmentTest): readonly TestStep[] =>
  'steps' in test ? [...test.steps, ...(test.otherSteps ?? [])] : [];

/** Splits steps into phases: some commands, and the waits and expectations that follow them. */
export function splitIntoPhases(steps: readonly TestStep[]): readonly (readonly TestStep[])[] {
  const phases: TestStep[][] = [[]];
  for (const [index, step] of steps.entries()) {
    const previous = steps[index - 1];
    if (isCommandStep(step) && (previous === undefined || !isCommandStep(previous)))
      phases.push([]);
    phases.at(-1)?.push(step);
  }
  return phases;
}
