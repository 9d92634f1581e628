/** Parses the fault table in docs/faults.md, which the page shows when it compares algorithms. */
import { faultRows } from './faultRows';

/** Result codes, keyed by `getCellKey`. */
export type Cells = ReadonlyMap<string, string>;

export function keyOf(column: string, row: string): string {
  return `${column} | ${row}`;
}

export const TABLE_HEAD = '<!-- measured: do not edit by hand -->';

/** Reads the result codes from a generated document. Empty if it has no table. */
export function cellsOf(text: string): Cells {
  const rows = text
    .slice(text.indexOf(TABLE_HEAD))
    .split('\n')
    .filter((line) => line.startsWith('| '))
    .map((line) => line.slice(2, -2).split(' | '));
  const [head = [], , ...body] = rows;
  const cells = new Map<string, string>();
  for (const [name, ...letters] of body) {
    const row = faultRows.find((one) => one.name === name);
    letters.forEach((shown, index) => {
      cells.set(keyOf(head[index + 1] ?? '', row?.id ?? ''), shown.replace(' ≠', ''));
    });
  }
  return cells;
}
