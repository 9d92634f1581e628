/** Formats the measured fault table as Markdown, with notes on the differences from theory. */
import {
  matchesExpectedFaultResultCode,
  getExpectedFaultResultCode,
  findUnexpectedResultExplanation,
} from './expectedResults';
import type { FaultOutcomes } from '../../experiments/faultTable';

export const GENERATED_TABLE_MARKER = '<!-- measured: do not edit by hand -->';

/** Returns the generated part of the document, starting at the marker. */
export function formatFaultTable(names: readonly string[], rows: readonly FaultOutcomes[]): string {
  const lines = [
    GENERATED_TABLE_MARKER,
    '',
    '<!-- prettier-ignore -->',
    `| fault | ${names.join(' | ')} |`,
    `| --- | ${names.map(() => '---').join(' | ')} |`,
  ];
  const notes: string[] = [];
  for (const { id, name, codes } of rows) {
    const columnsByNote = new Map<string, string[]>();
    const shown = names.map((column) => {
      const letters = codes[column] ?? '';
      const expected = getExpectedFaultResultCode(column, id);
      if (expected === null || matchesExpectedFaultResultCode(letters, expected)) return letters;
      const why = findUnexpectedResultExplanation(column, id)?.why ?? 'NOT EXPLAINED';
      const note = `${letters}, not ${expected}. ${why}`;
      columnsByNote.set(note, [...(columnsByNote.get(note) ?? []), column]);
      return `${letters} ≠`;
    });
    for (const [note, columns] of columnsByNote)
      notes.push(`- **${name}** (${columns.join(', ')}): ${note}`);
    lines.push(`| ${name} | ${shown.join(' | ')} |`);
  }
  const faults = rows.map(({ name, description }) => `- **${name}**: ${description}.`);
  lines.push('', '## The faults', '', ...faults);
  return [...lines, '', '## Differences from the theoretical expectation', '', ...notes, ''].join(
    '\n',
  );
}
