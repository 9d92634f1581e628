/** Formats benchmark results as tables, and compares them with their goals, the reference loop and the previous commit. */
import type { BenchResult } from './types';

export interface BenchReport {
  readonly text: string;
  readonly missed: readonly string[];
}

/** @param previous the results of an earlier commit by ID; may be empty */
export function createReport(
  results: readonly BenchResult[],
  previous: ReadonlyMap<string, number>,
): BenchReport {
  const reference = results.find(({ id }) => id === 'reference')?.value ?? null;
  const rows = results.map((result) => formatRow(result, reference, previous));
  const growth = formatGrowthRows(results);
  const tables = [
    formatTable(['metric', 'value', 'vs. reference', 'vs. previous', 'goal', ''], rows),
  ];
  if (growth.length > 0) {
    tables.push(formatTable(['scaling', 'n', 'value', 'vs. smallest n', 'goal', ''], growth));
  }
  const missed = [...rows, ...growth].filter((cells) => cells[5] === MISSED);
  return { text: tables.join('\n\n'), missed: missed.map((cells) => cells[0] ?? '') };
}

const MISSED = 'MISSED';
const MAX_REGRESSION = 0.2;

function formatRow(
  result: BenchResult,
  reference: number | null,
  previous: ReadonlyMap<string, number>,
): string[] {
  const { id, value, unit, goal, baseline } = result;
  const share = unit === 'events/s' && reference !== null ? value / reference : null;
  const earlier = previous.get(id);
  const goals: [label: string, met: boolean][] = [];
  if (goal?.atLeast !== undefined)
    goals.push([`>= ${formatNumber(goal.atLeast)}`, value >= goal.atLeast]);
  if (goal?.atMost !== undefined)
    goals.push([`<= ${formatNumber(goal.atMost)}`, value <= goal.atMost]);
  if (goal?.share !== undefined) {
    goals.push([
      `vs. reference >= ${goal.share.toFixed(2)}`,
      share !== null && share >= goal.share,
    ]);
  }
  if (baseline !== undefined) {
    const regression = (value / baseline.value - 1) * (baseline.better === 'lower' ? 1 : -1);
    goals.push([
      `at most ${100 * MAX_REGRESSION}% worse than ${baseline.value}`,
      regression <= MAX_REGRESSION,
    ]);
  }
  return [
    id,
    `${formatNumber(value)} ${unit}`,
    share === null ? '' : share.toFixed(3),
    earlier === undefined ? '' : `x ${(value / earlier).toFixed(2)}`,
    goals.map(([label]) => label).join(', '),
    formatVerdict(goals.map(([, met]) => met)),
  ];
}

function formatGrowthRows(results: readonly BenchResult[]): string[][] {
  const series = [...new Set(results.flatMap(({ growth }) => growth?.series ?? []))];
  return series.flatMap((name) => {
    const members = results
      .flatMap((result) =>
        result.growth?.series === name ? [{ ...result.growth, value: result.value }] : [],
      )
      .sort((a, b) => a.n - b.n);
    const first = members[0]?.value ?? 1;
    return members.map(({ n, value, atMostTimes }) => [
      name,
      String(n),
      formatNumber(value),
      (value / first).toFixed(2),
      atMostTimes === undefined ? '' : `<= ${atMostTimes}`,
      formatVerdict(atMostTimes === undefined ? [] : [value / first <= atMostTimes]),
    ]);
  });
}

function formatVerdict(met: readonly boolean[]): string {
  if (met.length === 0) return '';
  return met.every(Boolean) ? 'ok' : MISSED;
}

/** Three significant digits, with k for thousands and M for millions. */
function formatNumber(value: number): string {
  if (value >= 1e6) return `${(value / 1e6).toPrecision(3)} M`;
  if (value >= 1e4) return `${(value / 1e3).toPrecision(3)} k`;
  return Number(value.toPrecision(3)).toString();
}

export function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...lines.map((line) => line[column]!.length)));
  return lines
    .map((line) =>
      line
        .map((cell, column) =>
          column === 0 ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!),
        )
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
