/**
 * The requests that `scripts/compareEngines.mjs` sends to each JavaScript engine to check
 * determinism. The format is the same for a direct call, a worker message and a call into a page.
 */
import { computeGoldenHashes, recordGoldenRun } from '../../src/tests/golden/goldenRuns';

/**
 * A request to a JavaScript engine. It asks for the trace hashes of all reference runs, or for a
 * recording of every event in one run.
 */
export type JsEngineCheckRequest =
  | { readonly ask: 'quarters'; readonly expected: readonly number[] }
  | { readonly ask: 'record'; readonly name: string };

/**
 * Handles a determinism check request in the current JavaScript engine, and returns serializable
 * data.
 */
export function answer(request: JsEngineCheckRequest): Promise<unknown> {
  return request.ask === 'quarters'
    ? computeGoldenHashes(request.expected)
    : recordGoldenRun(request.name);
}
