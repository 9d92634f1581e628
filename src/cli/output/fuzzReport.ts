/** The JSON report of a search, for the CLI and the library. */
import type { Algorithm } from '../../engine/protocol';
import { explainViolation } from '../../diagnosis/explainFailure';
import type { Explanation } from '../../diagnosis/types';
import { addLinkToResult } from '../../fuzz/search/counterexampleLink';
import type { FuzzResult } from '../../fuzz/search/counterexampleLink';
import type { SearchResult } from '../../fuzz/search/types';

/** Only a program's counterexample has a `cause`. */
export type FuzzReport = FuzzResult & { readonly cause?: Explanation };

export function buildFuzzReport(result: SearchResult, algorithm: Algorithm): FuzzReport {
  const cause = result.found ? explainViolation(result.scenario, algorithm, result) : null;
  return { ...addLinkToResult(result, algorithm), ...(cause !== null && { cause }) };
}
