/**
 * What theory lets one expect of each algorithm under each class of fault, as data, and why some cells come out
 * otherwise: `subjects/<id>/faults.ts`. Nothing is measured here. `H` holds, `S` nobody leads, `V` violated, `B` two
 * lead for a bounded time, `X` refused; `?`: theory does not say whether anybody leads.
 */
import { findInFolder } from '../../lib/findInFolder';
import { SUBJECTS } from '../subjects';

/** The rows in the order in which the lists name them. */
const ROWS: readonly string[] = ['minority-crash', 'majority-crash', 'crash-restart', 'disk-lost']
  .concat(['loss', 'duplicate', 'delay', 'partition', 'one-way', 'pause'])
  .concat(['drift-inside', 'drift-beyond', 'jump', 'duplicate-ids']);

/** Which columns a list is for: the beginning of their names, the longest that fits. One entry for each row. */
export type Expected = readonly [columns: string, letters: string];

/** Why a cell comes out otherwise than expected. */
export interface Reason {
  /** Beginning of the names of the columns. */
  readonly columns: string;
  readonly row: string;
  readonly why: string;
}

/** What the file of an algorithm gives. */
interface Faults {
  readonly expected: readonly Expected[];
  readonly reasons?: readonly Reason[];
}

const files = import.meta.glob<Faults>(
  '../../{algorithms,workloads}/*/tests/expectedFaultOutcomes.ts',
  { eager: true },
);
const all = SUBJECTS.flatMap((id) => findInFolder(files, id) ?? []);

/** Each must be needed: the test says which is not. */
export const reasons: readonly Reason[] = all.flatMap((one) => one.reasons ?? []);

/** The letters that are expected of a cell; null: nothing is said of this column. */
export function expectedOf(column: string, row: string): string | null {
  const lists = all.flatMap(({ expected }) => expected);
  const fitting = lists.filter(([name]) => `${column} `.startsWith(`${name} `));
  const best = fitting.sort(([a], [b]) => b.length - a.length)[0];
  return best?.[1].split(', ')[ROWS.indexOf(row)] ?? null;
}

/** True if what was measured is what is expected. */
export function agrees(measured: string, expected: string): boolean {
  const [safety = '', live = ''] = measured.split(' ');
  const [wanted = '', wantedLive = ''] = expected.split(' ');
  // Two may believe that they lead and nothing come of it: that is no overlap of reigns yet.
  const family: { readonly [letter: string]: string } = { H: 'Hb', B: 'Bb', V: 'V', X: 'X' };
  const isSafety = (family[wanted] ?? '').includes(safety);
  // What happens to leading once a claim is broken is not said.
  const isOpen = wantedLive === '?' || safety === 'V';
  return isSafety && (isOpen || (wantedLive === 'S') === (live !== ''));
}

/** Why a cell comes out otherwise; null if nothing is said. */
export function reasonFor(column: string, row: string): Reason | null {
  const fitting = reasons.filter(
    (one) => one.row === row && `${column} `.startsWith(`${one.columns} `),
  );
  return fitting.sort((a, b) => b.columns.length - a.columns.length)[0] ?? null;
}
