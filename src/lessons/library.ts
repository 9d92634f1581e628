/**
 * The lessons that come with the page: those of the course, and one that an algorithm may have in its folder. They are
 * found by where they stand; nothing knows one by name.
 */
import { registry } from '../algorithms/registry';
import { readLesson } from './read';
import type { LoadedLesson } from './read';
import type { Lesson, Scene } from './types';

type Load = () => Promise<Lesson>;

/** A lesson on the shelf. */
export interface ShelfLesson {
  /** Stays the same while its file does: `course/1-why`, `raft`. */
  readonly id: string;
  /** The algorithm that it is about; null: it belongs to the course. */
  readonly algorithm: string | null;
  readonly title: string;
  readonly about: string;
  readonly scenes: readonly Scene[];
  /** Checks it and loads what its scenes need. Rejects if it is not as it should be: a test reads every one. */
  readonly load: () => Promise<LoadedLesson>;
}

interface Place {
  readonly id: string;
  readonly algorithm: string | null;
  readonly read: Load;
}

/** The name of the file without its ending, or of the folder where every file has the same name. */
function placeOf(path: string, read: Load): Place {
  const [file = '', folder = ''] = path.split('/').reverse();
  if (folder === 'course')
    return { id: `course/${file.replace(/\.json$/, '')}`, algorithm: null, read };
  return { id: folder, algorithm: folder, read };
}

/** The course in the order of its files' names, then the algorithms in the registry's order, then others. */
function places(): readonly Place[] {
  const files = {
    ...import.meta.glob<Lesson>('./course/*.json', { import: 'default' }),
    ...import.meta.glob<Lesson>('../algorithms/*/lesson.json', { import: 'default' }),
  };
  const rank = ({ algorithm }: Place): number => {
    if (algorithm === null) return -1;
    const at = registry.findIndex(({ id }) => id === algorithm);
    return at < 0 ? registry.length : at;
  };
  return Object.entries(files)
    .map(([path, read]) => placeOf(path, read))
    .sort((a, b) => rank(a) - rank(b) || (a.id < b.id ? -1 : 1));
}

/** The lessons that come with the page, in the order in which they are offered. */
export async function shelf(): Promise<readonly ShelfLesson[]> {
  return Promise.all(
    places().map(async ({ id, algorithm, read }) => {
      const document = await read();
      const load = async (): Promise<LoadedLesson> => {
        // As strict as a link: our own lessons have no excuse for unknown keys.
        const lesson = await readLesson(document, 'link');
        if (lesson.ok) return lesson.value;
        const [first] = lesson.problems;
        throw new Error(`The lesson ${id} is invalid: ${first?.path} ${first?.problem}`);
      };
      const { title, about = '', scenes } = document;
      return { id, algorithm, title, about, scenes, load };
    }),
  );
}
