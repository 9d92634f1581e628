/**
 * The requests that `scripts/compareEngines.mjs` sends to each JavaScript engine to check
 * determinism. The format is the same for a direct call, a worker message and a call into a page.
 */
import { computeGoldenHashes, recordGoldenRun } from '../../src/tests/golden/goldenRuns';

/**
 * A request for either the trace hashes of all golden (reference) runs, given each run's expected
 * event count, or an event-by-event recording of one run.
 */
export type JsEngineCheckRequest =
  | { readonly ask: 'quarters'; readonly expected: readonly number[] }
  | { readonly ask: 'record'; readonly name: string };

/** Runs the request in the current engine and returns serializable data. */
export function answer(request: JsEngineCheckRequest): Promise<unknown> {
  return request.ask === 'quarters'
    ? computeGoldenHashes(request.expected)
    : recordGoldenRun(request.name);
}
