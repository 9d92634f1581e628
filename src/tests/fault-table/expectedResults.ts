/**
 * The theoretical result for each algorithm and fault class, and the reasons why some measured
 * results differ. `H`: the properties hold. `S`: no leader. `V`: violated. `B`: two leaders for a
 * bounded time. `X`: the scenario is rejected. `?`: theory does not say whether there is a leader.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import { ALGORITHM_AND_WORKLOAD_IDS } from '../algorithmAndWorkloadIds';
import { FAULT_TABLE_ROWS } from './faultCases';

/**
 * The expected results for all table columns whose name starts with `columns`. The longest matching
 * prefix wins. `letters` has one comma-separated result code per row.
 */
export type ExpectedFaultResults = readonly [columns: string, letters: string];

/** Explains why a measured result differs from the theoretical one. */
export interface UnexpectedResultExplanation {
  /** A prefix of the names of the affected columns. */
  readonly columns: string;
  readonly row: string;
  readonly why: string;
}

/** The exports of an algorithm's fault expectations module. */
interface FaultExpectations {
  readonly expected: readonly ExpectedFaultResults[];
  readonly reasons?: readonly UnexpectedResultExplanation[];
}

const files = import.meta.glob<FaultExpectations>(
  '../../{algorithms,workloads}/*/tests/expectedFaultOutcomes.ts',
  { eager: true },
);
const all = ALGORITHM_AND_WORKLOAD_IDS.flatMap((id) => findModuleByFolderId(files, id) ?? []);

/**
 * All documented reasons why a measured result differs from theory. A test fails if any reason is
 * unused.
 */
export const allUnexpectedResultExplanations: readonly UnexpectedResultExplanation[] = all.flatMap(
  (one) => one.reasons ?? [],
);

/** Returns the expected result code for a table cell, or null if the column has no expectations. */
export function getExpectedFaultResultCode(column: string, row: string): string | null {
  const lists = all.flatMap(({ expected }) => expected);
  const matching = lists.filter(([name]) => `${column} `.startsWith(`${name} `));
  const best = matching.sort(([a], [b]) => b.length - a.length)[0];
  return best?.[1].split(', ')[FAULT_TABLE_ROWS.findIndex(({ id }) => id === row)] ?? null;
}

export function matchesExpectedFaultResultCode(measured: string, expected: string): boolean {
  const [safety = '', live = ''] = measured.split(' ');
  const [wanted = '', wantedLive = ''] = expected.split(' ');
  // A measured `b` means that the second leader was stale, which `H` (properties hold) allows.
  const family: { readonly [letter: string]: string } = { H: 'Hb', B: 'B', V: 'V', X: 'X' };
  const isSafety = (family[wanted] ?? '').includes(safety);
  // Once safety is violated, liveness is not compared.
  const isOpen = wantedLive === '?' || safety === 'V';
  return isSafety && (isOpen || (wantedLive === 'S') === (live !== ''));
}

/** Returns the most specific reason for a table cell, or null if there is none. */
export function findUnexpectedResultExplanation(
  column: string,
  row: string,
): UnexpectedResultExplanation | null {
  const matching = allUnexpectedResultExplanations.filter(
    (one) => one.row === row && `${column} `.startsWith(`${one.columns} `),
  );
  return matching.sort((a, b) => b.columns.length - a.columns.length)[0] ?? null;
}
