/** Tells titles and headings from students in a list that has no IDs to tell them by. */
import type { RosterRow } from './rosterCells';
import { isMostly } from './rosterCells';

/** Words that are common in headings and rare in names, unlike "List" and "Summer". */
const HEADING_WORD = new RegExp(
  '^(?:rosters?|students|class|course|participants|attendance|enroll?ment|semester|seminar|tutorial|lecture|section|group|usernames|distributed|systems|computing|algorithms|' +
    'teilnehme\\p{L}+|studierende|(?:studierenden|namens|kurs|klassen|anwesenheits|teilnahme)?liste|kurs|gruppe|vorlesung|systeme|[ée]tudiants|groupe|estudiantes|alumnos|grupo)$',
  'iu',
);
/** A heading such as "Monday:", or a count such as "Total: 30". */
const LABEL = /:(?: \d+)?$/;
/** A year, a course code or a colon. */
const TITLE_SIGN = /\b20\d\d\b|\b[A-Z]{2,5}[ -]?\d{2,4}|:/;

const getText = ({ cells }: RosterRow): string => cells.join(' ');

const isHeading = (text: string): boolean =>
  LABEL.test(text) || text.split(/[\s,:()]+/).some((word) => HEADING_WORD.test(word));

/** Counts the lines above the only empty or ruled line, if there are few and the list follows it. */
function countLinesSetApart(rows: readonly RosterRow[]): number {
  const [start = 0, ...others] = [...rows.keys()].filter(
    (y) => (rows[y]?.number ?? 0) > (rows[y - 1]?.number ?? Infinity) + 1,
  );
  // Two lines could be a team, unless one of them is clearly a title.
  const isTitle =
    start === 1 ||
    (start <= 3 &&
      rows.slice(0, start).some((row) => isHeading(getText(row)) || TITLE_SIGN.test(getText(row))));
  return isTitle && others.length === 0 && rows.length >= start + 3 ? start : 0;
}

/** Returns none unless the rows are mostly plain names or usernames. */
export function findHeadingsAmongNames(rows: readonly RosterRow[]): RosterRow[] {
  const texts = rows.map(getText);
  const isUsername = (text: string): boolean => /^[a-z._-]+$/.test(text);
  const areUsernames = isMostly(texts, isUsername);
  const first = texts.findIndex(
    (text) => !isHeading(text) && !TITLE_SIGN.test(text) && !(areUsernames && text.includes(' ')),
  );
  const start = Math.max(first, countLinesSetApart(rows));
  // Among the names, such a word is more likely a surname, unless it comes first.
  const isRemark = (text: string, y: number): boolean =>
    y < start || LABEL.test(text) || isHeading(text.split(' ')[0] ?? '');
  const names = texts.filter((text, y) => !isRemark(text, y));
  const areNames = names.length >= start && isMostly(names, (text) => !/[\d@]/.test(text));
  return areNames ? rows.filter((row, y) => isRemark(getText(row), y)) : [];
}
