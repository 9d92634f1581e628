/** Loads small lessons for tests of questions and templates. */
import type { Result } from '../../scenario/types';
import { readLesson } from '../readLesson';
import type { LoadedLesson, LoadedLessonScene } from '../readLesson';

export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

/** Scenes are titled "1", "2" and so on, and default to Tanenbaum's Bully exercise. */
const readScenes = (scenes: readonly object[]): Promise<Result<LoadedLesson>> =>
  readLesson(
    {
      v: 1,
      title: 'Test',
      scenes: scenes.map((scene, at) => ({
        title: String(at + 1),
        ...(!('continues' in scene) && { scenario: 'bully/tanenbaum' }),
        ...scene,
      })),
    },
    'link',
  );

export const loadScenes = async (...scenes: object[]): Promise<LoadedLesson> =>
  unwrap(await readScenes(scenes));

export const loadScene = async (scene: object): Promise<LoadedLessonScene> =>
  (await loadScenes(scene)).scenes[0]!;

/** Returns the validation errors as one text, which is empty if the scenes are valid. */
export async function listProblems(...scenes: object[]): Promise<string> {
  const read = await readScenes(scenes);
  return read.ok
    ? ''
    : read.problems.map(({ path, problem, hint }) => `${path}: ${problem} ${hint}`).join('\n');
}

export const ask = (type: string, of: string, more: object = {}): object => ({
  ask: { text: 'Well?', answer: { type, of, ...more } },
});
