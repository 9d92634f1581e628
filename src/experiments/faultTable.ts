/** The measured outcome of each fault. `src/tests/fault-table` writes the data and checks it against runs. */
import measured from './faultOutcomes.json';

export interface FaultOutcomes {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  /** The result code of each algorithm or variant, as defined in `docs/results/faults.md`. */
  readonly codes: { readonly [column: string]: string };
}

export const FAULT_TABLE: readonly FaultOutcomes[] = measured;
