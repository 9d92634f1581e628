/** Finds the section that a lesson's scene belongs to. */
import type { LessonScene } from '../../../../lessons';

export function getSectionTitleAt(
  scenes: readonly Pick<LessonScene, 'part'>[],
  at: number,
): string {
  return scenes.slice(0, at + 1).findLast(({ part }) => part !== undefined)?.part ?? '';
}
