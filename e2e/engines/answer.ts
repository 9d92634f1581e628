/**
 * What `scripts/compareEngines.mjs` asks of every JavaScript engine, in the same words whether it reaches it by
 * a call, a message to a worker, or a call into a page.
 */
import { computeGoldenHashes, recordGoldenRun } from '../../src/tests/golden/goldenRuns';

/**
 * Requests either the hashes of all golden runs, given each run's expected event count, or one run
 * event by event.
 */
export type EngineRequest =
  | { readonly ask: 'quarters'; readonly expected: readonly number[] }
  | { readonly ask: 'record'; readonly name: string };

/** Runs the request in the current engine and returns serializable data. */
export function answer(request: EngineRequest): Promise<unknown> {
  return request.ask === 'quarters'
    ? computeGoldenHashes(request.expected)
    : recordGoldenRun(request.name);
}
