/** Formatting for the readable output of the CLI: numbers, tables and wrapped paragraphs. */
import type { CliIo } from '../stdioAndFileAccess';

const MIN_WIDTH = 60;
const MAX_WIDTH = 100;

export function getTerminalOutputWidth({ terminal }: CliIo): number {
  return Math.max(MIN_WIDTH, Math.min(MAX_WIDTH, terminal?.columns ?? MAX_WIDTH));
}

/**
 * Removes control characters, so that titles and student names read from files cannot send escape
 * sequences to the terminal.
 */
export function stripControlCharacters(text: string): string {
  return text.replaceAll(/\p{Cc}+/gu, ' ');
}

/**
 * Formats a number with at most one decimal place, or with two significant digits if it is below 1.
 */
export function formatNumber(value: number): string {
  const digits =
    Math.abs(value) < 1 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 1 };
  return value.toLocaleString('en-US', digits);
}

export const formatMs = (ms: number): string => `${formatNumber(ms)} ms`;

/** Formats a count with a singular or plural noun, such as `1 run` or `2,000 runs`. */
export function formatCountWithNoun(count: number, noun: string): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Breaks text at spaces. The first line starts with `prefix`, and the others are indented to match. */
export function wrapText(text: string, width: number, prefix = ''): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last === undefined || prefix.length + last.length + word.length >= width) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines.map((line, index) =>
    `${index === 0 ? prefix : ' '.repeat(prefix.length)}${line}`.trimEnd(),
  );
}

type Rows = readonly (readonly string[])[];

function padCells(rows: Rows, isRightAligned: (column: number) => boolean): string[][] {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0),
  );
  return rows.map((row) =>
    row.map((cell, column) =>
      cell[isRightAligned(column) ? 'padStart' : 'padEnd'](widths[column] ?? 0),
    ),
  );
}

/** A table with labels in the first column and right-aligned numbers in the others. */
export function formatNumberTable(rows: Rows): string[] {
  return padCells(rows, (column) => column > 0).map((row) => row.join('  ').trimEnd());
}

/** A left-aligned table whose last column wraps. */
export function formatTable(rows: Rows, width: number, indent = ''): string[] {
  return padCells(rows, () => false).flatMap((row) => {
    const prefix = indent + [...row.slice(0, -1), ''].join('  ');
    return wrapText(row.at(-1)?.trimEnd() ?? '', Math.max(width, prefix.length + 30), prefix);
  });
}

/** A blank line, a heading and an indented table. Empty if there are no rows. */
export function formatTableSection(heading: string, rows: Rows, width: number): string[] {
  return rows.length === 0 ? [] : ['', `${heading}:`, ...formatTable(rows, width, '  ')];
}
