/**
 * Published numbers (O-...) and published test cases (C-...) by id, from the folders of `subjects/`. A test
 * is named after what it reproduces: that is how `oracles.test.ts` finds it.
 */
import { findInFolder } from '../../lib/findInFolder';
import { SUBJECTS } from '../subjects';

/** One published figure or case. */
export interface Oracle {
  readonly id: string;
  readonly what: string;
  /** Why no test reproduces it. */
  readonly left?: string;
}

const files = import.meta.glob<{ readonly oracles: readonly Oracle[] }>(
  '../../{algorithms,workloads}/*/tests/publishedResults.ts',
  { eager: true },
);

export const all: readonly Oracle[] = SUBJECTS.flatMap(
  (id) => findInFolder(files, id)?.oracles ?? [],
);
