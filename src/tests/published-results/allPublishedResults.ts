/**
 * Collects the results and test cases that the literature gives for each algorithm. Their IDs start
 * with O- and C-. A test that reproduces one must have its ID in the title.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import { ALGORITHM_AND_WORKLOAD_IDS } from '../algorithmAndWorkloadIds';

/** A published result or test case. */
export interface PublishedResult {
  readonly id: string;
  readonly what: string;
  /** The reason why no test reproduces this published result. */
  readonly left?: string;
}

const files = import.meta.glob<{ readonly publishedResults: readonly PublishedResult[] }>(
  '../../{algorithms,workloads}/*/tests/publishedResults.ts',
  { eager: true },
);

export const ALL_PUBLISHED_RESULTS: readonly PublishedResult[] = ALGORITHM_AND_WORKLOAD_IDS.flatMap(
  (id) => findModuleByFolderId(files, id)?.publishedResults ?? [],
);
