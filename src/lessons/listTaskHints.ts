/** Lists a task's hints in the order in which a learner gets them. */
import type { LessonTask } from './types';

export const listTaskHints = ({ hint = '', moreHints = [] }: LessonTask): readonly string[] =>
  [hint, ...moreHints].filter((text) => text !== '');
