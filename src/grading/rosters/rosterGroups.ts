/** Finds the members of the group after which an LMS has named a file. */
import { groupBy } from '../../lib/collections/groupBy';
import type { RosterStudent } from './roster';
import { splitName } from '../submissions/senders';
import { findWorksheetColumns } from '../gradebooks/worksheetColumns';

const GROUP_WORD =
  /^(?:groups?|teams?|gruppen?|groupes?|grupos?|gruppo|groep|grupa|skupina|equipe|equipo|группа)(?:name|\d+)?$/;

export const hasGroupWord = (text: string): boolean =>
  splitName(text).some((word) => GROUP_WORD.test(word));

function findGroupHeaders(row: RosterStudent['columns']): string[] {
  const header = Object.keys(row);
  const named = header.filter(hasGroupWord);
  // In any language, Moodle's worksheet has the group before the grade, and after the name and the status.
  const gradeAt = header.indexOf(findWorksheetColumns(row)?.grade ?? '');
  return named.length > 0 || gradeAt < 3 ? named : header.slice(gradeAt - 1, gradeAt);
}

/** What Moodle keeps of a name, and what Canvas keeps. Only the first tells "Team 1.1" from "Team 11". */
const NAME_KEYS: readonly ((name: string) => string)[] = [
  (name) => name.normalize('NFC').replaceAll(/&?amp;|[\s_&<>"`|':\\/]/g, ''),
  (name) => splitName(name).join(''),
];

export interface RosterGroup {
  readonly name: string;
  readonly members: readonly RosterStudent[];
}

type GroupFinder = (name: string) => RosterGroup | undefined;

/** A name that fits several groups identifies none. */
function indexColumn(students: readonly RosterStudent[], header: string): GroupFinder {
  const isWorksheet = findWorksheetColumns(students[0]?.columns ?? {}) !== null;
  const memberships = students.flatMap((student) => {
    const cell = student.columns[header] ?? '';
    // A list of participants has all of a student's groups in one cell.
    const names = new Set(isWorksheet ? [cell] : [cell, ...cell.split(', ')]);
    return [...names].filter((name) => /[^\p{P}\s]/u.test(name)).map((name) => ({ name, student }));
  });
  const labels = [...groupBy(memberships, ({ name }) => name)].flatMap(([name, all]) => {
    const group = { name, members: all.map(({ student }) => student) };
    // Older versions of Moodle repeat the files for each member, as in "Team A-Ada Lovelace".
    const copies = group.members.flatMap((one) => (one.name ? `${name}-${one.name}` : []));
    return [...new Set([name, ...copies])].map((label) => ({ label, group }));
  });
  const lookups = NAME_KEYS.map((getKey) => {
    const byKey = groupBy(labels, ({ label }) => getKey(label));
    return (name: string) => (getKey(name) === '' ? undefined : byKey.get(getKey(name)));
  });
  return (name) => lookups.map((find) => find(name)).find((all) => all?.length === 1)?.[0]?.group;
}

/** A roster may have tutorial groups beside teams, so only the columns that have most of the senders' `names` count, and they must agree. */
export function createGroupFinder(
  students: readonly RosterStudent[],
  names: readonly string[],
): GroupFinder {
  const columns = findGroupHeaders(students[0]?.columns ?? {}).map((header) =>
    indexColumn(students, header),
  );
  const counts = columns.map((find) => names.filter(find).length);
  const best = columns.filter((_, at) => counts[at] === Math.max(...counts));
  return (name) => {
    const groups = best.flatMap((find) => find(name) ?? []);
    const lists = new Set(groups.map(({ members }) => members.map(({ id }) => id).join('\n')));
    return lists.size === 1 ? groups[0] : undefined;
  };
}
