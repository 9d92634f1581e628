/** Tests that Moodle's worksheet updates the rows that Conclave wrote, and leaves the others alone. */
import { csvParseRows } from 'd3';
import { describe, expect, it } from 'vitest';
import { formatCsvRow } from '../../lib/csvWriter';
import type { ClassGrades } from '../gradeTypes';
import { readRoster } from '../rosters/roster';
import { unwrap } from '../testing/sampleHomework';
import { formatGradesCsv } from './gradesCsv';
import { listManualEntries } from './manualEntries';

const ENGLISH =
  'Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments';
const GERMAN =
  'ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung),Feedback als Kommentar';
const REASON = 'Answered A (n < 3 & "odd"; -1); the correct answer is B (Zoë\'s  rule).';

/** Gives one student `total` of 7 points. Moodle has `grade` of 20 for the student, and `comment`. */
function gradeAgainst(grade: string, comment: string, total = 7, header = ENGLISH): ClassGrades {
  const cells = ['Participant 5', 'Ann Ek', 'ann@example.org', 'x', grade, '20', 'Yes', '-', '-'];
  const row = formatCsvRow([...cells, comment].slice(0, header.split(',').length));
  const { id, name, email, columns } = unwrap(readRoster(`${header}\n${row}`)).students[0]!;
  const scores = [{ points: total, ...(total < 7 && { reason: REASON }) }];
  const work = { total, scores, flags: [], notes: [], source: '', link: '' };
  return {
    lesson: 'Week 9',
    columns: [{ title: 'Quorums', maxPoints: 7 }],
    maxTotal: 7,
    hasRoster: true,
    students: [{ id, name, email, roster: columns, status: 'graded', ...work }],
    unassigned: [],
    warnings: [],
  };
}

const listRows = (grades: ClassGrades, replaces = false): string[][] =>
  csvParseRows(formatGradesCsv(grades, 'moodle-worksheet', { replaces })).slice(1);

/** Moodle 4 decodes a comment's entities in its export, and earlier versions do not. */
const ESCAPED = listRows(gradeAgainst('', '', 3))[0]![3]!;
const OURS = ESCAPED.replaceAll('&lt;', '<').replaceAll('&amp;', '&');

const FORMER_HOMEWORK =
  'Points: 3 of 7. The lecturer changed the points from 2 to 3. “Votes”: Answered S1, S2; the correct answer is none. “Why”: Answered A (It is late. Very late.); the correct answer is C (No (never)). The student saw a different version of this question. “Task”: The goal was not reached after 1 action.';
const FORMER_PROGRAM =
  'Points: 3 of 7. “Initial election”: Cause: Heartbeats stopped: n3 was still the leader at 526 ms. Look at line 49. Expected: Within 5000 ms, all nodes agree on node n3 (the highest ID among them) as the leader. The agreement then lasts for 4000 ms, or longer in a program with longer timeouts. “IDs in any order”: Node 5 became the leader although node 17 was up. Expected: A node does not become the leader while a node with a higher ID is up. This run was shrunk from 5 nodes to 3, and still fails in the same way.';

describe.each([ENGLISH, GERMAN])('worksheet %#', (header) => {
  it.each([
    ['an empty row', '', ''],
    ['its own row', '8.57', OURS],
    ['its own row, with entities', '8,57', ESCAPED],
    ['its own row, with decomposed accents', '8.57', OURS.normalize('NFD')],
    ['its own row, in a course without decimals', '9', OURS],
    ['its own comment, whose grade Moodle refused', '', OURS],
    ['full points from 0.6', '20.00', 'Points: 7 of 7.'],
    ['homework from 0.6', '8.57', FORMER_HOMEWORK],
    ['a fraction from 0.6', '8.57', FORMER_HOMEWORK.replace('none.', '2.5.')],
    ['named nodes from 0.6', '8.57', FORMER_HOMEWORK.replace('none.', 'east, west.')],
    ['a cut option from 0.6', '8.57', FORMER_HOMEWORK.replace('never))', 'nev…)')],
    ['a program from 0.6', '8.57', FORMER_PROGRAM],
  ])('updates %s', (_, grade, comment) => {
    expect(listRows(gradeAgainst(grade, comment, 7, header))).toEqual([
      ['Participant 5', '20', '-', expect.stringMatching(/^Points: 7 of 7\. \[Conclave \w+\]$/)],
    ]);
  });

  it.each([
    ['a grade', '15.00', ''],
    ['a grade of zero', '0.00', ''],
    ['a comment', '', 'See me.'],
    ['a changed grade under its own comment', '9.00', OURS],
    ['a sentence after its own comment', '8.57', `${OURS} See me.`],
    ['a sentence before its own comment', '8.57', `See me. ${OURS}`],
    ['a word inside its own comment', '8.57', OURS.replace('Answered', 'Sadly answered')],
    ['a changed grade under a comment from 0.6', '18.00', 'Points: 7 of 7.'],
    ['praise after a comment from 0.6', '20.00', 'Points: 7 of 7. Well done!'],
    ['a sentence after homework from 0.6', '8.57', `${FORMER_HOMEWORK} See me.`],
    ['a sentence inside it', '8.57', FORMER_HOMEWORK.replace('none.', 'none. Why?')],
    ['words after a number', '8.57', FORMER_HOMEWORK.replace('none.', '8, but do see me.')],
    ['one word after a number', '8.57', FORMER_HOMEWORK.replace('none.', '8, sorry.')],
    ['words after a given answer', '8.57', FORMER_HOMEWORK.replace('S2;', 'S2 as in class;')],
    ['words after an option', '8.57', FORMER_HOMEWORK.replace(')).', ')), so see me (room 2).')],
    ['words after a task', '8.57', FORMER_HOMEWORK.replace('action.', 'action, a near miss.')],
    ['words after a mark', '8.57', FORMER_HOMEWORK.replace('to 3.', 'to 3 on appeal.')],
    ['words after a shrunk run', '8.57', FORMER_PROGRAM.replace('way.', 'way, as I said.')],
    ['a sentence after a program from 0.6', '8.57', `${FORMER_PROGRAM} Nice style.`],
  ])('leaves %s alone, unless told to replace it', (_, grade, comment) => {
    const grades = gradeAgainst(grade, comment, 7, header);
    expect(listManualEntries(grades)).toMatchObject([{ student: { name: 'Ann Ek' }, grade }]);
    expect(listRows(grades)).toEqual([]);
    expect(listRows(grades, true)).toHaveLength(1);
  });

  it('leaves only a different grade alone if the assignment takes no comments', () => {
    const short = header.replace(/,[^,]+$/, '');
    expect(listRows(gradeAgainst('20.00', '', 7, short))).toEqual([['Participant 5', '20', '-']]);
    expect(listRows(gradeAgainst('19.00', '', 7, short))).toEqual([]);
  });
});

it('recognizes the lecturer’s note in a comment from 0.6', () => {
  const grades = gradeAgainst('20.00', 'Points: 7 of 7. Shown in the lab.');
  const change = { isAccepted: true, note: 'Shown in the lab', computedTotal: 7 };
  expect(listRows(grades)).toEqual([]);
  expect(listRows({ ...grades, students: [{ ...grades.students[0]!, change }] })).toHaveLength(1);
});

it('notices words after what a test expects, if the test still fails', () => {
  const expected = 'It crashed. Expected: One node leads';
  const countRows = (end: string): number => {
    const grades = gradeAgainst('8.57', `Points: 3 of 7. “Old title”: ${expected}${end}`, 3);
    const scores = [{ points: 3, reason: `${expected}.` }];
    return listRows({ ...grades, students: [{ ...grades.students[0]!, scores }] }).length;
  };
  expect([countRows('.'), countRows(', so see me.')]).toEqual([1, 0]);
});

describe('the other gradebook files', () => {
  const CANVAS = 'Student,SIS User ID,Section,Resit: Week 9 (7),week 9 (8)';
  const MOODLE = 'Full name,ID number,Week 8 (Real),Week 9 (Real),Week 9 (Feedback)';
  const TRANSLATED =
    'Name,ID-Nummer,Aufgabe: Week 9 (Punkte),Aufgabe: Week 9 (Prozent),Aufgabe: Week 9 (Feedback)';
  const OWN = csvParseRows(formatGradesCsv(gradeAgainst('', '', 3), 'moodle'))[1]!.at(-1)!;

  it.each([
    [CANVAS, ['A', '1.00', ''], true],
    [CANVAS, ['A', '1.00', '7,00'], true],
    [CANVAS, ['A', '', '6.50'], false],
    [CANVAS, ['A', '', 'EX'], false],
    [MOODLE, ['1.00', '-', ''], true],
    [MOODLE, ['-', '7.00', ''], true],
    [MOODLE, ['-', '3.00', OWN], true],
    [MOODLE, ['-', '7.00', '“Task”: Not attempted.'], true],
    [MOODLE, ['-', '3.00', '“Task”: Not attempted.'], false],
    [MOODLE, ['-', '4.00', OWN], false],
    [MOODLE, ['-', '3.00', `${OWN} See me.`], false],
    [MOODLE, ['-', '7.00', 'Oral exam'], false],
    [MOODLE, ['-', '-', 'Ill'], false],
    [MOODLE, ['-', '0.00', ''], false],
    [TRANSLATED, ['3,00', '42,86 %', OWN], true],
    [TRANSLATED, ['-', '-', ''], true],
    [TRANSLATED, ['5,00', '71,43 %', ''], false],
  ])('given %s with %j, writes the row: %s', (header, cells, isWritten) => {
    const text = `${header}\n${formatCsvRow(['Ann Ek', 's77', ...cells])}`;
    const roster = unwrap(readRoster(text)).students[0]!.columns;
    const base = gradeAgainst('', '');
    const grades = { ...base, students: [{ ...base.students[0]!, roster }] };
    const gradebook = header === CANVAS ? 'canvas' : 'moodle';
    expect(formatGradesCsv(grades, gradebook).includes('Ann Ek')).toBe(isWritten);
    expect(listManualEntries(grades)).toHaveLength(isWritten ? 0 : 1);
    expect(formatGradesCsv(grades, gradebook, { replaces: true })).toContain('Ann Ek');
  });

  it('leaves out of the CSV for Moodle what the worksheet shows as entered', () => {
    expect(formatGradesCsv(gradeAgainst('12.00', 'Late'), 'moodle')).not.toContain('Ann Ek');
  });
});
