/** Derives the key of a student's instances, and the hash that tells instances apart. */
import { hashText } from '../../lib/rollingHash';
import { omitTexts } from '../../scenario/editing/scenarioKeys';
import type { Scenario } from '../../scenario/types';
import type { Lesson, LessonScene } from '../types';

/**
 * Returns the form in which student IDs are compared. It ignores case and spaces, and what a
 * spreadsheet does to a number: `="007"`, `'007`, `7.0` and `7` are the same ID, as are `1,234` and `1234`.
 */
export function normalizeStudentId(text: string): string {
  const id = text
    .normalize('NFKC')
    .replace(/[\s\p{Cf}]/gu, '')
    .toUpperCase()
    .toLowerCase()
    .replace(/^=?"(.*)"$/, '$1')
    .replace(/^'/, '');
  // A spreadsheet's `4.10740E+05` is an ID only if no digit was rounded away.
  const [, first = '', rest = '', exponent] = /^([1-9])[.,](\d+)e\+(\d+)$/.exec(id) ?? [];
  if (rest.length === Number(exponent)) return first + rest;
  const grouped = /^[1-9]\d{0,2}([,.'’])\d{3}(\1\d{3})*$/.test(id);
  const digits = grouped ? id.replace(/\D/g, '') : /^(\d+)([.,]0+)?$/.exec(id)?.[1];
  return digits?.replace(/^0+(?=\d)/, '') ?? id;
}

/** Returns the key from which all of one student's instances of a lesson are drawn. */
export function getInstanceKey(
  { seed, title }: Pick<Lesson, 'seed' | 'title'>,
  studentId: string,
): string {
  return JSON.stringify([seed ?? title, normalizeStudentId(studentId)]);
}

/** Leaves out texts, points, tolerances and the ticked option, which an author may correct after handing out the lesson. */
export function hashInstance(
  { ask, pool, title, textOnly }: Pick<LessonScene, 'ask' | 'pool' | 'title' | 'textOnly'>,
  scenario: Scenario,
): string {
  const { v: _v, ...run } = omitTexts(scenario, 'view');
  const asked = Object.entries(ask?.answer ?? {}).filter(([key]) => key !== 'tolerance');
  return hashText(JSON.stringify([run, asked, pool === undefined && !textOnly ? '' : title]))
    .toString(16)
    .padStart(8, '0');
}

/** Is equal for scenes that show the same run, whatever they ask. */
export const hashRun = ({ scenario }: { readonly scenario: Scenario }): string =>
  hashInstance({ title: '' }, scenario);
