/** The examples that solve a built-in assignment. The page offers each one only after its tests have passed in this browser. */
import type { ExampleId } from '../../../../programs/examples';
import { isCompleted, markCompleted } from '../../../state/catalog/achievements';
import { markAsLatest } from '../../../state/stores/latestActivity';
import { hasPassedAllTests, testRunStore } from '../actions/testRunStore';

/** By the ID of the assignment. */
const SOLUTIONS: { readonly [id: string]: readonly ExampleId[] } = {
  ring: ['chang-roberts'],
  'echo-election': ['echo-election'],
  bully: ['bully'],
  // One line is all that the second one lacks.
  'raft-election': ['raft-election', 'raft-with-bug'],
};

testRunStore.subscribe(({ run }) => {
  if (run === null || !Object.hasOwn(SOLUTIONS, run.choice.key)) return;
  const lab = { kind: 'assignment', id: run.choice.key } as const;
  markAsLatest(lab);
  if (hasPassedAllTests(run)) markCompleted(lab);
});

export const listEarnedSolutions = (id: string): readonly ExampleId[] =>
  isCompleted({ kind: 'assignment', id }) ? (SOLUTIONS[id] ?? []) : [];
