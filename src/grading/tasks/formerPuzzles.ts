/** Up to version 0.6, a puzzle without `forbidsOthers` allowed every action. Work from then keeps its points. */
import { isPuzzle } from '../../lessons/taskActionKinds';
import type { LessonTask } from '../../lessons/types';

/** Returns the task as those versions graded it, or null if nothing has changed. */
export const toFormerPuzzle = (task: LessonTask): LessonTask | null =>
  isPuzzle({ task }) && task.forbidsOthers === undefined ? { ...task, forbidsOthers: false } : null;

export const describeKeptPuzzle = (foul: string): string =>
  `${foul} The student's version of Conclave allowed it, so the solution keeps its points.`;
