/**
 * The outcomes that theory predicts for Consul under each fault, and the reasons why some
 * experiments differ.
 */
import type {
  ExpectedFaultResults,
  UnexpectedResultExplanation,
} from '../../../tests/fault-table/expectedResults';

export const expected: readonly ExpectedFaultResults[] = [
  // One expected outcome per fault type. Consul decides who leads, but clock errors and pauses can
  // make a client wrongly believe that it leads.
  // Without `careful`, a leader that cannot reach the server keeps acting beside its successor.
  ['consul', 'H, H, H, H, H, H, H ?, V, H ?, V, H, V, H, H, X'],
];

export const reasons: readonly UnexpectedResultExplanation[] = [
  {
    columns: 'consul',
    row: 'drift-beyond',
    why: 'The server waits twice the TTL and then the lock delay, which covers a clock at half speed. Without the lock delay, more drift causes split brain (see the scenario “Slow clock”).',
  },
];
