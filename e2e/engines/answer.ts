/**
 * What `scripts/compareEngines.mjs` asks of every JavaScript engine, in the same words whether it reaches it by
 * a call, a message to a worker, or a call into a page.
 */
import { goldenQuarters, goldenRecord } from '../../src/tests/golden/goldenRuns';

/**
 * Requests either the hashes of all golden runs, given each run's expected event count, or one run
 * event by event.
 */
export type Question =
  | { readonly ask: 'quarters'; readonly expected: readonly number[] }
  | { readonly ask: 'record'; readonly name: string };

/** Runs the request in the current engine and returns serializable data. */
export function answer(question: Question): Promise<unknown> {
  return question.ask === 'quarters'
    ? goldenQuarters(question.expected)
    : goldenRecord(question.name);
}
