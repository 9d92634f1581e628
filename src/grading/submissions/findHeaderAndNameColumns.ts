/** Finds the header row of a table of answers, and the columns that name the student. */
import { containsShareLink, hasAlphanumeric } from './findLinks';
import type { TableRows } from './types';

/** Lowercases a label and removes accents, spaces and punctuation: `Prénom` becomes `prenom`. */
export const normalizeColumnHeader = (label: string): string =>
  label
    .normalize('NFD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

const PERSON = '(?:students?|learners?|participants?|pupils?|your)';
const FIRST_NAME = new RegExp(
  `^${PERSON}?(?:first(?:name)?|givennames?|forename|vorname|prenom|voornaam|nombre|nome|имя)$`,
);
const LAST_NAME = new RegExp(
  `^${PERSON}?(?:last(?:name)?|familyname|surname|nachname|familienname|nomdefamille|achternaam|apellidos?|cognome|sobrenome|фамилия)$`,
);
const FULL_NAME = new RegExp(
  `^(?:${PERSON}?(?:full|display)?name|${PERSON}|.*yourname|nameof(?:the)?${PERSON}|firstnamelastname|author|from|who|vollstandigername|nom(?:complet)?|naam|nombrecompleto|etudiant|фио|姓名|氏名)$`,
);
const IDENTIFIER = new RegExp(
  `^(?:${PERSON}?(?:e?mail(?:add?ress?e?)?|id(?:number|entifier)?|number|user(?:name|id)?|login)|matrikel(?:nummer|nr))$`,
);
const ANSWER =
  '(?:answer|solution|homework|assignment|response|submission|task|question|exercise|link|url|onlinetext|antwort|abgabe|aufgabe|lien|reponse|enlace|respuesta|ссылка|链接)';
const OTHER_LABEL = new RegExp(
  `^(?:timestamp|date|status|grade|group|(?:your)?${ANSWER}(?:s|link|url|text|to[a-z]+)?\\d*)$`,
);
const LABELS = [FIRST_NAME, LAST_NAME, FULL_NAME, IDENTIFIER, OTHER_LABEL];

export function isKnownColumnHeader(text: string): boolean {
  const label = normalizeColumnHeader(text);
  return LABELS.some((pattern) => pattern.test(label));
}

/**
 * Returns the index of the header row, or -1. Title rows may precede it, and students without a
 * link may follow it.
 */
export function findHeaderRow(rows: TableRows): number {
  const answered = rows.filter((row) => row.some(containsShareLink));
  const [first = []] = answered;
  // A header in an unknown language is still recognizable as plain words above a column of IDs or
  // email addresses.
  const isCode = (cell = ''): boolean => /[\d@]/.test(cell) && !containsShareLink(cell);
  const isCodeColumn = first.map((_, x) => answered.every((row) => isCode(row[x])));
  const linkColumn = first.findIndex(containsShareLink);
  let best = { index: -1, score: 1 };
  for (const [index, row] of rows.slice(0, Math.max(0, rows.indexOf(first))).entries()) {
    if (row.filter(hasAlphanumeric).length < 2 || row.some((cell) => cell.includes('://')))
      continue;
    const labelsCodes =
      hasAlphanumeric(row[linkColumn] ?? '') &&
      isCodeColumn.includes(true) &&
      row.every((cell, x) => !isCodeColumn[x] || (hasAlphanumeric(cell) && !isCode(cell)));
    const score = row.filter(isKnownColumnHeader).length + (labelsCodes ? 1 : 0);
    if (score >= best.score) best = { index, score };
  }
  return best.index;
}

/**
 * Returns the sets of columns that can identify a student, such as first name plus last name. The
 * best set comes first.
 */
export function findStudentNameColumns(header: readonly string[]): readonly (readonly number[])[] {
  const labels = header.map(normalizeColumnHeader);
  const find = (pattern: RegExp): number[] =>
    labels.flatMap((label, x) => (pattern.test(label) ? [x] : []));
  const [first, last, full] = [find(FIRST_NAME), find(LAST_NAME), find(FULL_NAME)];
  // If there is a first name column, "Name" or "Nom" means the last name.
  const parts = [...first, ...(last.length > 0 ? last : full.slice(0, 1))];
  const named = full.filter((x) => /n[ao]+m/.test(labels[x] ?? ''));
  const singles = [...named, ...full, ...last, ...find(IDENTIFIER)].map((x) => [x]);
  return first.length > 0 ? [parts, ...singles] : singles;
}
