/** The parts of a lesson, as its scenes open them, and how far each has been gone through. */
import type { Scene } from '../../../lessons';

export interface Part {
  /** Empty: scenes before the first part that has a name. */
  readonly title: string;
  readonly scenes: number;
  /** Of these, the ones that lie behind or stand now. */
  readonly gone: number;
}

/** `at`: index of the scene that stands. */
export function partsOf(scenes: readonly Pick<Scene, 'part'>[], at: number): readonly Part[] {
  const parts: Part[] = [];
  scenes.forEach(({ part }, index) => {
    const gone = index <= at ? 1 : 0;
    const last = parts.at(-1);
    if (last === undefined || part !== undefined)
      parts.push({ title: part ?? '', scenes: 1, gone });
    else parts[parts.length - 1] = { ...last, scenes: last.scenes + 1, gone: last.gone + gone };
  });
  return parts;
}

/** The part in which the scene of that index stands. */
export function partAt(scenes: readonly Pick<Scene, 'part'>[], at: number): string {
  return scenes.slice(0, at + 1).findLast(({ part }) => part !== undefined)?.part ?? '';
}
