/** Reads a table with one student per row. Every student gets at least one submission. */
import { findHeaderRow, findStudentNameColumns } from './findHeaderAndNameColumns';
import {
  collapseSpaces,
  findSubmittedLinks,
  containsShareLink,
  hasAlphanumeric,
} from './findLinks';
import type { TableRows, LinkScanGenerator, ParsedSubmissions } from './types';

/** Returns a unique name for every column. */
export function nameColumns(header: readonly string[], width: number): string[] {
  const names = new Set<string>();
  for (let x = 0; x < width; x++) {
    let name = collapseSpaces(header[x] ?? '') || `Column ${x + 1}`;
    while (names.has(name)) name += ` (${x + 1})`;
    names.add(name);
  }
  return [...names];
}

export function* readTableSubmissions(
  rows: TableRows,
  found: ParsedSubmissions,
): LinkScanGenerator<void> {
  const headerIndex = findHeaderRow(rows);
  const header = rows[headerIndex] ?? [];
  // Without a header row, only leading lines with no delimiter are treated as titles.
  const start =
    headerIndex < 0
      ? rows.findIndex((row) => row.length > 1 || row.some(containsShareLink))
      : headerIndex;
  for (const row of rows.slice(0, start)) found.skippedLines.push(row.join(' '));
  const headerText = header.join('\t');
  const students = rows
    .slice(start)
    .filter((row) => row.some(hasAlphanumeric) && row.join('\t') !== headerText);
  const answered = students.filter((row) => row.some(containsShareLink));

  const width = students.reduce((max, row) => Math.max(max, row.length), 0);
  const names = nameColumns(header, width);
  const indexes = [...names.keys()];
  // Expect an answer only in columns where at least half of the answering students put a link. This
  // excludes columns such as "Comments".
  const answerColumns = indexes.filter(
    (x) => 2 * answered.filter((row) => containsShareLink(row[x] ?? '')).length >= answered.length,
  );
  const extraColumns = indexes.filter(
    (x) => !answerColumns.includes(x) && students.some((row) => row[x]),
  );
  const nameGroups = findStudentNameColumns(header);

  for (const row of students) {
    const texts = row.map((cell) => (containsShareLink(cell) ? '' : collapseSpaces(cell)));
    const join = (group: readonly number[], separator: string): string =>
      group.flatMap((x) => texts[x] || []).join(separator);
    // Extra cells, as from an unquoted "Lovelace, Ada", mean that the header does not fit this row.
    const fits = !row.slice(header.length).some(hasAlphanumeric);
    const name =
      (fits ? nameGroups : []).map((group) => join(group, ' ')).find(Boolean) ??
      join(row.some(containsShareLink) ? indexes : extraColumns, ', ');
    const columns = Object.fromEntries(extraColumns.map((x) => [names[x] ?? '', texts[x] ?? '']));
    const details = extraColumns.length > (headerIndex < 0 ? 1 : 0) && { columns };

    const hasGaps = headerIndex >= 0 && row.filter(containsShareLink).length < answerColumns.length;
    const countBefore = found.submissions.length;
    for (const x of indexes) {
      const seen = new Set<string>();
      for (const { fragment, note } of yield* findSubmittedLinks(row[x] ?? '')) {
        if (!seen.has(fragment))
          found.submissions.push({ note: name || note, fragment, ...details });
        seen.add(fragment);
      }
      if (seen.size === 0 && hasGaps && answerColumns.includes(x)) {
        found.submissions.push({ note: name, fragment: '', missingIn: names[x] ?? '', ...details });
      }
    }
    if (found.submissions.length === countBefore) {
      found.submissions.push({ note: name || join(indexes, ', '), fragment: '', ...details });
    }
  }
}
