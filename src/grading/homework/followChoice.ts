/** Keeps a student's choice with its option when the author later reorders, adds or removes options. */
import { hashText } from '../../lib/rollingHash';
import type { LoadedLessonScene } from '../../lessons/readLesson';

/** Returns a hash of each option's text, or undefined if the scene has no options. */
export const hashOptions = ({ scene }: LoadedLessonScene): readonly string[] | undefined =>
  scene.ask?.options?.map(({ text }) => hashText(text).toString(36));

/** Returns the current position of the option at `index` among the options `seen`, or -1 if its text is gone. */
export function followChoice(
  scene: LoadedLessonScene,
  index: number,
  seen: readonly string[],
): number {
  const current = hashOptions(scene) ?? [];
  return current[index] === seen[index] ? index : current.indexOf(seen[index] ?? '');
}

/** True if the other options `seen` are unchanged and in place, as after fixing a typo in the one at `index`. */
export function isOnlyChange(
  scene: LoadedLessonScene,
  index: number,
  seen: readonly string[],
): boolean {
  const current = hashOptions(scene) ?? [];
  return seen.every((hash, at) => at === index || hash === current[at]);
}
