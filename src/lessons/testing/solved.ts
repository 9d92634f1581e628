/**
 * The solutions of the lessons that come with the page: `solutions/course/1-majority.json` for `course/1-majority`.
 * They stand here because no page loads what only tests use.
 */
import type { LoadedLesson } from '../read';
import { readSolutions } from '../solutions';
import type { Solutions } from '../solutions';

const files = import.meta.glob<object>(
  ['./solutions/course/*.json', '../../algorithms/*/tests/lessonSolutions.json'],
  { import: 'default' },
);

const loadersById = new Map(
  Object.entries(files).map(([path, load]) => [
    path.replace(/^\.\/solutions\/|^.*\/algorithms\/|(\/tests\/lessonSolutions)?\.json$/g, ''),
    load,
  ]),
);

/** The solutions of a lesson by its id on the shelf; none if it has no such file. */
export async function solutionsOf(id: string, lesson: LoadedLesson): Promise<Solutions> {
  const load = loadersById.get(id);
  const solutions = readSolutions(load === undefined ? {} : await load(), lesson);
  if (!solutions.ok) throw new Error(`${id}: ${JSON.stringify(solutions.problems)}`);
  return solutions.value;
}

/** The ids that there are solutions of. */
export const solvedIds: readonly string[] = [...loadersById.keys()];
