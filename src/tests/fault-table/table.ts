/**
 * Formats the measured fault table as Markdown, with notes on the differences from theory, and
 * parses it back.
 */
import { agrees, expectedOf, reasonFor } from './expected';
import { faultRows } from '../../lab/faultRows';
import { TABLE_HEAD, keyOf } from '../../lab/faultTable';
import type { Cells } from '../../lab/faultTable';

/** Returns the generated part of the document, starting at the marker. */
export function tableText(names: readonly string[], cells: Cells): string {
  const lines = [
    TABLE_HEAD,
    '',
    '<!-- prettier-ignore -->',
    `| fault | ${names.join(' | ')} |`,
    `| --- | ${names.map(() => '---').join(' | ')} |`,
  ];
  const notes: string[] = [];
  for (const { id, name } of faultRows) {
    const shown = names.map((column) => {
      const letters = cells.get(keyOf(column, id)) ?? '';
      const expected = expectedOf(column, id);
      if (expected === null || agrees(letters, expected)) return letters;
      const why = reasonFor(column, id)?.why ?? 'NOT EXPLAINED';
      notes.push(`- **${name}, ${column}**: ${letters}, not ${expected}. ${why}`);
      return `${letters} ≠`;
    });
    lines.push(`| ${name} | ${shown.join(' | ')} |`);
  }
  return [...lines, '', '## Differences from the theoretical expectation', '', ...notes, ''].join(
    '\n',
  );
}
