/**
 * Checks the fault table's data against real runs, and docs/results/faults.md against the data.
 * `-u` rewrites the columns that it measures.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isRequiredToHaveAllDocsAndTests } from '../../algorithms/testing/completeAlgorithms';
import {
  matchesExpectedFaultResultCode,
  getExpectedFaultResultCode,
  findUnexpectedResultExplanation,
  allUnexpectedResultExplanations,
} from './expectedResults';
import {
  formatFaultResultCode,
  hasSplitBrain,
  listViolated,
  measureFaultTableCell,
} from './measureCell';
import type { FaultTableColumn, FaultMeasurement } from './measureCell';
import { FAULT_TABLE_ROWS } from './faultCases';
import type { FaultTableRow } from './faultCases';
import { FAULT_TABLE } from '../../experiments/faultTable';
import type { FaultOutcomes } from '../../experiments/faultTable';
import { GENERATED_TABLE_MARKER, formatFaultTable } from './markdownTable';
import { loadFaultTableColumns } from './loadFaultTableColumns';
import { isUpdating } from '../../lib/testing/isUpdating';

const PAGE = new URL('../../../docs/results/faults.md', import.meta.url);
let written = readFileSync(PAGE, 'utf8');
const DATA = new URL('../../experiments/faultOutcomes.json', import.meta.url);
let table = FAULT_TABLE;
const registered = await loadFaultTableColumns();
/** The table includes only the algorithms that declare their expected results. */
const all = registered.filter(
  ({ id, algorithm }) =>
    isRequiredToHaveAllDocsAndTests(algorithm.id) ||
    FAULT_TABLE_ROWS.some((row) => getExpectedFaultResultCode(id, row.id) !== null),
);
const names = all.map(({ id }) => id);

const getStoredCode = (column: string, row: string): string =>
  table.find(({ id }) => id === row)?.codes[column] ?? '';

interface Cell {
  readonly code: string;
  readonly isSplit: boolean;
  readonly violated: readonly string[];
}

function getStoredCell(column: string, row: string): Cell {
  const stored = table.find(({ id }) => id === row);
  return {
    code: getStoredCode(column, row),
    isSplit: stored?.splitBrain.includes(column) ?? false,
    violated: stored?.violated[column] ?? [],
  };
}

const createTable = (getCell: typeof getStoredCell): readonly FaultOutcomes[] =>
  FAULT_TABLE_ROWS.map(({ id, name, description }) => ({
    id,
    name,
    description,
    codes: Object.fromEntries(names.map((column) => [column, getCell(column, id).code])),
    splitBrain: names.filter((column) => getCell(column, id).isSplit),
    violated: Object.fromEntries(
      names
        .map((column) => [column, getCell(column, id).violated] as const)
        .filter(([, ids]) => ids.length > 0),
    ),
  }));

const formatPage = (): string =>
  written.slice(0, written.indexOf(GENERATED_TABLE_MARKER)) + formatFaultTable(names, table);

/** Returns the properties that were violated although their assumptions held. */
function listBugs(measured: FaultMeasurement): readonly string[] {
  return measured.refused ? [] : measured.outcomes.flatMap((outcome) => outcome.bugs);
}

/** Measures a table cell, and asserts that it shows no bug. */
function measure(column: FaultTableColumn, row: FaultTableRow): Cell {
  const measured = measureFaultTableCell(column, row);
  expect(listBugs(measured), `${column.id}, ${row.id}`).toEqual([]);
  return {
    code: formatFaultResultCode(measured),
    isSplit: hasSplitBrain(measured),
    violated: listViolated(measured),
  };
}

describe('measured cells', { tags: ['full'] }, () => {
  it.each(all.map((column) => [column.id, column] as const))(
    '%s matches the data',
    (id, column) => {
      const measured = new Map(FAULT_TABLE_ROWS.map((row) => [row.id, measure(column, row)]));
      const current = createTable((one, row) =>
        one === id ? measured.get(row)! : getStoredCell(one, row),
      );
      if (isUpdating()) {
        table = current;
        writeFileSync(DATA, `${JSON.stringify(table, null, 2)}\n`);
        written = formatPage();
        writeFileSync(PAGE, written);
      }
      expect(table).toEqual(current);
    },
  );

  for (const column of registered.filter((one) => !all.includes(one))) {
    it.each(FAULT_TABLE_ROWS)(
      `${column.id}, which is not in the table, has no bug under $id`,
      (row) => {
        expect(listBugs(measureFaultTableCell(column, row))).toEqual([]);
      },
    );
  }
});

describe('fault table', () => {
  it('has a row for every class and a column for every variant of every algorithm', () => {
    expect(table).toEqual(createTable(getStoredCell));
    for (const code of table.flatMap(({ codes }) => Object.values(codes)))
      expect(code).toMatch(/^([HBbV]( [Sf])?|X)$/);
  });

  it('blames no algorithm for two leaders after crashes alone', () => {
    for (const row of ['minority-crash', 'majority-crash'])
      expect(names.filter((column) => !getStoredCode(column, row).startsWith('H'))).toEqual([]);
  });

  it('counts two active leaders whether or not the algorithm has a property against them', () => {
    const { codes, splitBrain, violated } = table.find(({ name }) => name === 'crash and restart')!;
    expect(splitBrain).toEqual(['bully textbook', 'successor-watch announce']);
    expect(codes['bully textbook']).toBe('B');
    expect(violated).toEqual({ 'successor-watch announce': ['oneLeader'] });
  });

  it('has an expected result for every cell', () => {
    const missing = names.filter((column) =>
      FAULT_TABLE_ROWS.some(({ id }) => (getExpectedFaultResultCode(column, id) ?? '') === ''),
    );
    expect(missing).toEqual([]);
  });

  it('explains every deviation from theory and has no unused explanations', () => {
    const needed = new Set<unknown>();
    for (const column of names) {
      for (const { id } of FAULT_TABLE_ROWS) {
        const cell = getStoredCode(column, id);
        const expected = getExpectedFaultResultCode(column, id);
        if (expected === null || matchesExpectedFaultResultCode(cell, expected)) continue;
        const reason = findUnexpectedResultExplanation(column, id);
        expect(reason, `${column}, ${id}: ${cell}, not ${expected}`).not.toBeNull();
        needed.add(reason);
      }
    }
    expect(allUnexpectedResultExplanations.filter((reason) => !needed.has(reason))).toEqual([]);
    expect(written).toBe(formatPage());
  });
});

describe('result codes', () => {
  const run = { brokenMust: [], brokenIf: [], bugs: [], led: 1, leaderships: 1 };
  const baseline = { ...run, activeTogether: false, believedTogether: false };
  const getCode = (...outcomes: readonly object[]): string =>
    formatFaultResultCode({
      refused: false,
      seeds: outcomes.length,
      outcomes: outcomes.map((outcome) => ({ ...baseline, ...outcome })),
    });

  it('report the worst safety result and the majority liveness result', () => {
    expect(getCode({}, {})).toBe('H');
    expect(getCode({}, { believedTogether: true })).toBe('b');
    expect(getCode({}, { believedTogether: true, activeTogether: true })).toBe('B');
    // A property that holds only under assumptions counts as violated only if the run also had
    // split brain.
    expect(getCode({ brokenIf: ['G2'] }, {})).toBe('H');
    expect(getCode({ brokenIf: ['B3'], believedTogether: true }, {})).toBe('V');
    expect(getCode({ brokenMust: ['R4'] }, {})).toBe('V');
    expect(getCode({ led: 0.1 }, { led: 0 })).toBe('H S');
    expect(getCode({ leaderships: 9 }, { leaderships: 8 })).toBe('H f');
    expect(formatFaultResultCode({ refused: true })).toBe('X');
  });

  it('are matched against the expected codes', () => {
    expect(matchesExpectedFaultResultCode('b', 'H')).toBe(true);
    expect(matchesExpectedFaultResultCode('b', 'B')).toBe(false);
    expect(matchesExpectedFaultResultCode('H f', 'H S')).toBe(true);
    expect(matchesExpectedFaultResultCode('H S', 'H')).toBe(false);
    expect(matchesExpectedFaultResultCode('H S', 'H ?')).toBe(true);
    expect(matchesExpectedFaultResultCode('H', 'V')).toBe(false);
    expect(matchesExpectedFaultResultCode('B', 'H')).toBe(false);
  });
});
