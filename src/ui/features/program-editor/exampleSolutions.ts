/** The examples that solve a built-in assignment. The page offers each one only after its tests have passed in this browser. */
import { isCompleted, markCompleted } from '../../state/stores/completedActivities';
import { testRunStore } from './testRunStore';

/** By the ID of the assignment. */
const SOLUTIONS = {
  ring: ['chang-roberts'],
  'echo-election': ['echo-election'],
  bully: ['bully'],
  // One line is all that the second one lacks.
  'raft-election': ['raft-election', 'raft-with-bug'],
} as const;

export type SolutionId = (typeof SOLUTIONS)[keyof typeof SOLUTIONS][number];

testRunStore.subscribe(({ run }) => {
  if (run === null || !Object.hasOwn(SOLUTIONS, run.choice.key)) return;
  if (!run.results.every((result) => typeof result !== 'string' && result.passed)) return;
  markCompleted({ kind: 'assignment', id: run.choice.key });
});

export const listEarnedSolutions = (): readonly SolutionId[] =>
  Object.entries(SOLUTIONS).flatMap(([id, examples]): readonly SolutionId[] =>
    isCompleted({ kind: 'assignment', id }) ? examples : [],
  );
