/**
 * Loads the solutions of the built-in lessons, such as `solutions/course/1-start-here.json` for
 * `course/1-start-here`. Only tests use them, so the app never loads them.
 */
import type { LoadedLesson } from '../readLesson';
import { readTaskSolutions } from '../readTaskSolutions';
import type { TaskSolutions } from '../readTaskSolutions';

const files = import.meta.glob<object>(
  ['./solutions/course/*.json', '../../algorithms/*/tests/lessonSolutions*.json'],
  { import: 'default' },
);

const loadersById = new Map(
  Object.entries(files).map(([path, load]) => [
    path.replace(/^\.\/solutions\/|^.*\/algorithms\/|\/tests\/lessonSolutions|\.json$/g, ''),
    load,
  ]),
);

/**
 * Loads the solutions for a catalog lesson ID. Returns an empty map if the lesson has no solutions
 * file.
 */
export async function loadBuiltInSolutions(
  id: string,
  lesson: LoadedLesson,
): Promise<TaskSolutions> {
  const load = loadersById.get(id);
  const solutions = readTaskSolutions(load === undefined ? {} : await load(), lesson);
  if (!solutions.ok) throw new Error(`${id}: ${JSON.stringify(solutions.problems)}`);
  return solutions.value;
}

export const LESSON_IDS_WITH_SOLUTIONS: readonly string[] = [...loadersById.keys()];
