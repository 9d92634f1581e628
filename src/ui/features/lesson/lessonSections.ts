/** Groups a lesson's scenes into sections, and tracks the progress through each. */
import type { LessonScene } from '../../../lessons';

export interface LessonSectionProgress {
  /**
   * The section's title. Empty for the scenes that come before the lesson's first named section.
   */
  readonly title: string;
  readonly scenes: number;
  /** Number of this section's scenes up to and including the current one. */
  readonly gone: number;
}

/**
 * Returns each section of a lesson with the progress through it. `at` is the index of the current
 * scene.
 */
export function getLessonSections(
  scenes: readonly Pick<LessonScene, 'part'>[],
  at: number,
): readonly LessonSectionProgress[] {
  const sections: LessonSectionProgress[] = [];
  scenes.forEach(({ part }, index) => {
    const gone = index <= at ? 1 : 0;
    const last = sections.at(-1);
    if (last === undefined || part !== undefined)
      sections.push({ title: part ?? '', scenes: 1, gone });
    else
      sections[sections.length - 1] = { ...last, scenes: last.scenes + 1, gone: last.gone + gone };
  });
  return sections;
}

export function getSectionTitleAt(
  scenes: readonly Pick<LessonScene, 'part'>[],
  at: number,
): string {
  return scenes.slice(0, at + 1).findLast(({ part }) => part !== undefined)?.part ?? '';
}
