/**
 * Checks the table in docs/faults.md against real runs. By default, one cell per column is
 * measured. CONCLAVE_DEEP=1 (`npm run test:deep`) measures all cells. UPDATE_FAULTS=1 adds missing
 * cells or, with CONCLAVE_DEEP=1, rewrites the whole table.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { isComplete } from '../../algorithms/testing/complete';
import { agrees, expectedOf, reasonFor, reasons } from './expected';
import { lettersOf, measure } from './measure';
import type { Column, Measured } from './measure';
import { faultRows } from '../../lab/faultRows';
import type { FaultRow } from '../../lab/faultRows';
import { TABLE_HEAD, cellsOf, keyOf } from '../../lab/faultTable';
import type { Cells } from '../../lab/faultTable';
import { tableText } from './table';
import { columns } from './columns';
import { isDeep, part } from '../../lib/testing/amount';

const isUpdate = process.env['UPDATE_FAULTS'] === '1';
const PAGE = new URL('../../../docs/faults.md', import.meta.url);
let written = readFileSync(PAGE, 'utf8');
let shown = cellsOf(written);
const registered = await columns();
/** An algorithm joins the table by stating its expected outcomes. */
const all = registered.filter(
  ({ id, algorithm }) =>
    isComplete(algorithm.id) || faultRows.some((row) => expectedOf(id, row.id) !== null),
);
const names = all.map(({ id }) => id);

/** Returns the properties that were violated although their assumptions held. */
function bugs(measured: Measured): readonly string[] {
  return measured.refused ? [] : measured.outcomes.flatMap((outcome) => outcome.bugs);
}

/** Measures a table cell, asserts that it shows no bug, and returns its result code. */
function letters(column: Column, row: FaultRow): string {
  const measured = measure(column, row);
  expect(bugs(measured), keyOf(column.id, row.id)).toEqual([]);
  return lettersOf(measured);
}

/** Measures every cell that is not in `known`. */
function cells(known: Cells = new Map()): Cells {
  const found = new Map<string, string>();
  for (const column of all) {
    for (const row of faultRows) {
      const key = keyOf(column.id, row.id);
      found.set(key, known.get(key) ?? letters(column, row));
    }
  }
  return found;
}

beforeAll(() => {
  if (!isUpdate) return;
  shown = cells(isDeep ? undefined : shown);
  written = `${written.slice(0, written.indexOf(TABLE_HEAD))}${tableText(names, shown)}`;
  writeFileSync(PAGE, written);
}, 600_000);

describe("fault table", () => {
  it('has a row for every class and a column for every variant of every algorithm', () => {
    const wanted = all.flatMap(({ id }) => faultRows.map((row) => keyOf(id, row.id)));
    expect([...shown.keys()].sort()).toEqual(wanted.sort());
    for (const shownLetters of shown.values()) expect(shownLetters).toMatch(/^([HBbV]( [Sf])?|X)$/);
  });

  it("has an expected result for every cell", () => {
    const missing = names.filter((column) =>
      faultRows.some(({ id }) => (expectedOf(column, id) ?? '') === ''),
    );
    expect(missing).toEqual([]);
  });

  it("explains every deviation from theory and has no unused explanations", () => {
    const needed = new Set<unknown>();
    for (const column of names) {
      for (const { id } of faultRows) {
        const cell = shown.get(keyOf(column, id)) ?? '';
        const expected = expectedOf(column, id);
        if (expected === null || agrees(cell, expected)) continue;
        const reason = reasonFor(column, id);
        expect(reason, `${column}, ${id}: ${cell}, not ${expected}`).not.toBeNull();
        needed.add(reason);
      }
    }
    expect(reasons.filter((reason) => !needed.has(reason))).toEqual([]);
    expect(written).toBe(
      `${written.slice(0, written.indexOf(TABLE_HEAD))}${tableText(names, shown)}`,
    );
  });

  it.each(part(all.map((column, index) => [column.id, index] as const)))(
    "%s: a sampled cell matches the docs",
    (_id, index) => {
      const column = all[index];
      // Sample a different row for each column. Skip the last row, which only tests validation.
      const row = faultRows[(index * 5 + 3) % (faultRows.length - 1)];
      if (column === undefined || row === undefined) throw new Error('no such cell');
      expect(letters(column, row)).toBe(shown.get(keyOf(column.id, row.id)));
    },
    60_000,
  );

  for (const column of registered.filter((one) => !all.includes(one))) {
    it.each(part(faultRows))(
      `${column.id}, which is not in the table, has no bug under $id`,
      (row) => {
        expect(bugs(measure(column, row))).toEqual([]);
      },
    );
  }

  it.runIf(isDeep && !isUpdate)(
    "matches the docs in every cell",
    () => {
      const measured = cells();
      expect([...measured]).toEqual([...measured.keys()].map((key) => [key, shown.get(key)]));
    },
    600_000,
  );
});

describe("result codes", () => {
  const run = { brokenMust: [], brokenIf: [], bugs: [], led: 1, reigns: 1 };
  const calm = { ...run, seatedTogether: false, believedTogether: false };
  const of = (...outcomes: readonly object[]): string =>
    lettersOf({
      refused: false,
      seeds: outcomes.length,
      mandate: 'component',
      outcomes: outcomes.map((outcome) => ({ ...calm, ...outcome })),
    });

  it("report the worst safety result and the majority liveness result", () => {
    expect(of({}, {})).toBe('H');
    expect(of({}, { believedTogether: true })).toBe('b');
    expect(of({}, { believedTogether: true, seatedTogether: true })).toBe('B');
    // A conditional property that is violated without split brain does not count as a violation.
    expect(of({ brokenIf: ['G2'] }, {})).toBe('H');
    expect(of({ brokenIf: ['B3'], believedTogether: true }, {})).toBe('V');
    expect(of({ brokenMust: ['R4'] }, {})).toBe('V');
    expect(of({ led: 0.1 }, { led: 0 })).toBe('H S');
    expect(of({ reigns: 9 }, { reigns: 8 })).toBe('H f');
    expect(lettersOf({ refused: true })).toBe('X');
  });

  it("are matched against the expected codes", () => {
    expect(agrees('b', 'H')).toBe(true);
    expect(agrees('b', 'B')).toBe(true);
    expect(agrees('H f', 'H S')).toBe(true);
    expect(agrees('H S', 'H')).toBe(false);
    expect(agrees('H S', 'H ?')).toBe(true);
    expect(agrees('H', 'V')).toBe(false);
    expect(agrees('B', 'H')).toBe(false);
  });
});
