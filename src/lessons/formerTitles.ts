/** A student's answer names its lesson by title, so answers made before a lesson was renamed carry the old title. */

/** The ID of each renamed built-in lesson, by its released title. Only lessons with a task can have answers. */
export const FORMER_TITLES: ReadonlyMap<string, string> = new Map([
  ['The herd: one dies, and everybody wakes up', 'course/3-the-herd'],
  ['Reads from an old leader', 'course/4-reads-from-an-old-leader'],
  ['What a leader costs', 'course/5-what-a-leader-costs'],
]);

/** Finds the lesson that has this title, or else the one that used to have it. */
export function findLessonByTitle<T extends { readonly id: string; readonly title: string }>(
  lessons: readonly T[],
  title: string | null,
): T | undefined {
  if (title === null) return undefined;
  return (
    lessons.find((lesson) => lesson.title === title) ??
    lessons.find(({ id }) => id === FORMER_TITLES.get(title))
  );
}
