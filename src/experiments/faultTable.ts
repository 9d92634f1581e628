/** The measured outcome of each fault. `src/tests/fault-table` writes the data and checks it against runs. */
import measured from './faultOutcomes.json';

export interface FaultOutcomes {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  /** The result code of each algorithm or variant, as defined in `docs/results/faults.md`. */
  readonly codes: { readonly [column: string]: string };
  /** The columns in which a run had two active leaders. */
  readonly splitBrain: readonly string[];
  /** The IDs of the properties behind each code `V`. */
  readonly violated: { readonly [column: string]: readonly string[] | undefined };
}

export const FAULT_TABLE: readonly FaultOutcomes[] = measured;
