/**
 * Prints batch reports as JSON with one line per row, so that reports of thousands of runs stay
 * readable and can be searched with grep.
 */
import { shortenNumberedNodes } from '../../scenario/shortenNumberedNodes';
import type { CliIo } from '../stdioAndFileAccess';

/** Rows are serialized in chunks, because all of them could exceed the maximum string length. */
const ROWS_PER_CHUNK = 1000;

/**
 * Prints the object `head` as JSON, with `rows` added as its property `key`. Every line is indented
 * by `margin`.
 */
export function printJsonWithRows(
  head: object,
  key: string,
  rows: readonly object[],
  io: CliIo,
  margin = '',
): void {
  const before = JSON.stringify(head, shortenNumberedNodes, 2)
    .slice(0, -2)
    .replaceAll('\n', `\n${margin}`);
  io.out(`${margin}${before},\n${margin}  "${key}": [`);
  for (let from = 0; from < rows.length; from += ROWS_PER_CHUNK) {
    const lines = rows.slice(from, from + ROWS_PER_CHUNK).map((row) => JSON.stringify(row));
    io.out(`${from === 0 ? '' : ','}\n${margin}    ${lines.join(`,\n${margin}    `)}`);
  }
  io.out(`\n${margin}  ]\n${margin}}`);
}
