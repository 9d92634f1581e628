/** Tests the way from a class's files to one row per student, and to Moodle's worksheet. */
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { formatGradesCsv } from '../gradebooks/gradesCsv';
import { findWorksheetProblem } from '../gradebooks/moodleWorksheet';
import { readRoster } from '../rosters/roster';
import { findAssignment } from '../../assignments/assignmentCatalog';
import { buildReport, failWithoutRun } from '../../assignments/testResults';
import { collectPrograms } from './collectPrograms';
import { flagEqualPrograms } from './flagEqualPrograms';
import { toClassGrades } from './toClassGrades';

const ring = findAssignment('ring')!;

type Files = Record<string, string | Uint8Array>;

const zip = (files: Files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, one]) => [
        name,
        typeof one === 'string' ? strToU8(one) : one,
      ]),
    ),
  );

function toRoster(text?: string) {
  const roster = text === undefined ? null : readRoster(text);
  if (roster?.ok === false) throw new Error(JSON.stringify(roster.problems));
  return roster?.value ?? null;
}

const collect = (files: Files, roster?: string) =>
  collectPrograms([{ path: 'class.zip', content: zip(files) }], toRoster(roster), {
    assignment: ring,
  }).programs;

const list = (files: Files, roster?: string) =>
  collect(files, roster).map(
    (one) =>
      `${one.student.id || one.student.name || one.name}: ${'program' in one ? one.program : '-'}`,
  );

/** A program with a 1 fails the first test. */
function grade(files: Files, roster?: string) {
  const tested = collect(files, roster).map((one) => ({
    ...one,
    report: buildReport(
      ring,
      ring.tests.map(({ name }, at) =>
        at === 0 && 'program' in one && one.program.includes('1')
          ? failWithoutRun(name, 'Sent <b>.')
          : { name, passed: true, runs: 1 },
      ),
      'own',
    ),
  }));
  return toClassGrades(ring, tested, toRoster(roster));
}

const MOODLE = {
  'Li Wei_11_assignsubmission_file/solution.zip': zip({
    'src/ring.py': '@on_message 1',
    'src/util.py': '',
  }),
  'Li Wei_11_assignsubmission_onlinetext/onlinetext.html': 'Sorry',
  'Li Wei_12_assignsubmission_file_report.pdf': '%PDF',
  'Li Wei_12_assignsubmission_file_ring (1).txt': 'onMessage 2',
  'Mo Ray_13_assignsubmission_file_notes.md': 'Ideas',
};

const toWorksheet = (header: string, prefix: string, max: string, first = 11) =>
  [
    header,
    ...['Li Wei', 'Li Wei', 'Mo Ray', 'No Show'].map(
      (name, at) =>
        `${prefix}${first + at},${name},s${at}@example.org,-,,${max},Yes,-,${at === 1 ? '1 May 2026' : '-'},`,
    ),
  ].join('\n');
const ENGLISH =
  'Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments';

it('gives each Moodle account one row, and tells namesakes apart with the worksheet', () => {
  const rows = ['Li Wei: @on_message 1', 'Li Wei: onMessage 2'];
  expect(list(MOODLE)).toEqual([...rows, 'Mo Ray: -']);
  expect(list(MOODLE, 'ID number,Name\ns1,Li Wei\ns2,Li Wei\ns3,Mo Ray\ns4,No Show')).toEqual([
    ...rows,
    's3: -',
    's4: -',
  ]);
  expect(list(MOODLE, 'ID number,Name\ns1,Li Wei\ns3,Mo Ray')).toEqual([...rows, 's3: -', 's1: -']);
  expect(list(MOODLE, toWorksheet(ENGLISH, 'Participant ', '10'))).toEqual([
    's0@example.org: @on_message 1',
    's1@example.org: onMessage 2',
    's2@example.org: -',
    's3@example.org: -',
  ]);
});

it('groups the files of Canvas, but not names that only resemble them', () => {
  expect(
    list({ 'raymo_LATE_41_98_ring-1.js': 'A', 'raymo_41_99_a.pdf': '', 'weili_42_97_a.cjs': 'B' }),
  ).toEqual(['raymo: A', 'weili: B']);
  expect(list({ 'lab_2_4711_a.js': 'A', 'lab_2_4712_a.js': 'B' })).toHaveLength(2);
});

it('replaces earlier files by account, but not by names that only resemble accounts', () => {
  const listPrograms = (...downloads: Files[]) =>
    collectPrograms(
      downloads.map((files, at) => ({ path: `${at}.zip`, content: zip(files) })),
      null,
      { assignment: ring },
    ).programs.map((one) => 'program' in one && one.program);
  expect(
    listPrograms({ 'lab_2_4711_a.js': 'A', 'lab_2_4712_a.js': 'B' }, { 'lab_2_4713_a.js': 'C' }),
  ).toEqual(['A', 'B', 'C']);
  expect(
    listPrograms({ 'raymo_41_1_a.js': 'A', 'weili_42_2_a.js': 'B' }, { 'weili_42_3_a.js': 'C' }),
  ).toEqual(['A', 'C']);
});

it('keeps the column of an existing Canvas assignment if the first file is not on the roster', () => {
  const roster = `Student,ID,SIS User ID,Section,"${ring.title} (4711)"\n"Wei, Li",41,s1,A,`;
  const grades = grade({ 'abel_40_7_a.js': 'A', 'weili_41_8_a.js': 'B' }, roster);
  expect(formatGradesCsv(grades, 'canvas')).toContain(`${ring.title} (4711)`);
});

it('credits nobody with the work of a namesake who has another number', () => {
  const roster = 'Student,ID,SIS User ID,Section\n"Wei, Li",41,s1,A';
  expect(list({ 'weili_42_9_a.js': 'B' }, roster)).toEqual(['weili: B', 's1: -']);
  expect(list({ 'weili_41_8_a.js': 'A', 'weili_42_9_a.js': 'B' }, roster)).toEqual([
    's1: A',
    'weili: B',
  ]);
});

it('prefers a student’s own work to the starter', () => {
  expect(
    list({
      'a/ring.js': ring.starter,
      'a/x.txt': 'onMessage',
      'b/ring.js': ring.starter,
      'b/x.js': 'onMessage',
    }),
  ).toEqual(['a: onMessage', 'b: onMessage']);
});

it('reads a zipped folder of plain names', () => {
  const files = {
    'lab/ada.js': 'A',
    'lab/ada.pdf': '',
    'lab/b.ray/x.js': 'B',
    'lab/cy.md': '',
    'lab/grades.csv': '',
  };
  expect(list(files)).toEqual(['ada.js: A', 'b.ray: B']);
  expect(list(files, 'Username\ncy\nb.ray\nada')).toEqual(['ada: A', 'b.ray: B', 'cy: -']);
});

it('writes a worksheet from the ZIP file alone', () => {
  expect(formatGradesCsv(grade(MOODLE), 'moodle-worksheet').split('\r\n')).toEqual([
    'Identifier,Grade,Last modified (grade),Feedback comments',
    'Participant 11,85.71,-,"Points: 6 of 7. “Three nodes”: Sent &lt;b>. Expected: The program loads and runs to the end of the test. [Conclave 18rw94a]"',
    'Participant 12,100,-,Points: 7 of 7. [Conclave 1d4s7jx]',
    '',
  ]);
});

it.each([
  [ENGLISH, 'Participant ', '14.00'],
  [ENGLISH, 'Participant ', '１.4E+01'],
  [
    'ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung),Feedback als Kommentar',
    'Teilnehmer/in',
    '"14,00"',
  ],
  [
    'Tunniste,Koko nimi,Sähköposti,Tila,Arvosana,Enintään,Muutettavissa,Muokattu (palautus),Muokattu (arvosana),Palaute',
    'Osallistuja ',
    '14',
  ],
])('fills in the exported worksheet %#', (header, prefix, max) => {
  const lines = formatGradesCsv(
    grade(MOODLE, toWorksheet(header, prefix, max)),
    'moodle-worksheet',
  ).split('\r\n');
  expect(lines[0]).toBe([0, 4, 8, 9].map((at) => header.split(',')[at]).join());
  expect(lines[1]).toContain(`${prefix}11,12,-,`);
  expect(lines.slice(2)).toEqual([
    `${prefix}12,14,1 May 2026,Points: 7 of 7. [Conclave 1d4s7jx]`,
    '',
  ]);
  expect(findWorksheetProblem(grade(MOODLE, toWorksheet(header, prefix, 'fail pass')))).toContain(
    'no maximum grade',
  );
  expect(findWorksheetProblem(grade(MOODLE, toWorksheet(header, prefix, max, 21)))).toContain(
    'same assignment',
  );
});

it('takes a program from the download that was added last', () => {
  const files = [
    {
      path: 'b.zip',
      content: zip({
        'A_1_assignsubmission_file/a.js': 'old',
        'B_2_assignsubmission_file/b.js': 'only',
      }),
    },
    { path: 'a.zip', content: zip({ 'A_1_assignsubmission_file/c.js': 'new' }) },
  ];
  expect(collectPrograms(files, null, { assignment: ring }).programs).toMatchObject([
    { program: 'new' },
    { program: 'only' },
  ]);
});

const toGroupWorksheet = (header: string, first = 'R&D 1.1', second = 'R&D 11') =>
  [
    header,
    ...[
      ['Li Wei', second],
      ['Mo Ray', first],
      ['Jo Ek', first],
    ].map(
      ([name, group], at) =>
        `Participant ${at + 1},${name},s${at}@example.org,-,${group},,7,Yes,-,-,`,
    ),
  ].join('\n');
const WITH_GROUPS = ENGLISH.replace('Status', 'Status,Group');
const listMarks = (files: Files, roster?: string) =>
  formatGradesCsv(grade(files, roster), 'moodle-worksheet').match(/(?<=^Participant )\d+,\d+/gm);
const listFlags = (files: Files, roster?: string) =>
  grade(files, roster).students.flatMap(({ flags }) => flags.map(({ kind }) => kind));
const inMoodle = (...folders: string[]): Files =>
  Object.fromEntries(folders.map((name) => [`${name}_assignsubmission_file/a.js`, 'A']));

it.each([
  WITH_GROUPS,
  'Tunniste,Koko nimi,Sähköposti,Tila,Ryhmä,Arvosana,Enintään,Muutettavissa,Muokattu (palautus),Muokattu (arvosana),Palaute',
])("gives every member the group's grade, whoever has the group's number %#", (header) => {
  const files = { ...inMoodle('RD 1.1_1'), 'RD 11_2_assignsubmission_file_a.js': '1' };
  expect(listMarks(files, toGroupWorksheet(header))).toEqual(['2,7', '3,7', '1,6']);
  expect(listFlags(files, toGroupWorksheet(header))).toEqual([]);
});

it.each([
  ['Default group', inMoodle('Default group')],
  ['Owls', inMoodle('Owls-Mo Ray_2', 'Owls-Jo Ek_3')],
  ['Night Owls', { 'nightowls_501_77_a.js': 'A' }],
])('finds the members of %s, who have not copied from each other', (group, files) => {
  const roster = toGroupWorksheet(WITH_GROUPS, group);
  expect(listMarks(files, roster)).toEqual(['2,7', '3,7']);
  expect(
    flagEqualPrograms(
      ring,
      collect(files, roster).filter((one) => 'program' in one),
    ).size,
  ).toBe(0);
});

it.each([
  ['Owls_13', null, ['nameMismatch']],
  ['No Show_13', null, ['nameMismatch']],
  ['Mo Berg_13', ['13,7'], ['nameMismatch']],
  ['Ray Mo_13', ['13,7'], []],
  ['Participant_13', ['13,7'], []],
])('checks the name in %s against its number', (folder, marks, flags) => {
  const roster = toWorksheet(ENGLISH, 'Participant ', '7');
  expect(listMarks(inMoodle(folder), roster)).toEqual(marks);
  expect(listFlags(inMoodle(folder), roster)).toEqual(flags);
});

it('trusts the number if a spreadsheet has garbled the name', () => {
  const roster = toWorksheet(ENGLISH, 'Participant ', '7').replace('Mo Ray', '¼ubo ?ech');
  expect(listMarks(inMoodle('Ľubo Čech_13'), roster)).toEqual(['13,7']);
});

it('writes no worksheet for groups whose members are unknown or unclear', () => {
  expect(findWorksheetProblem(grade(inMoodle('Team 4_13')))).toContain('seems to be a group');
  const twins = grade(inMoodle('Owls_1', 'Owls_2'), toGroupWorksheet(WITH_GROUPS, 'Owls', 'Owls'));
  expect(findWorksheetProblem(twins)).toContain('Several groups');
});

it.each([
  [['Owls_11', 'Жаворонки_12', 'Night Hawks_13'], true],
  [['Team 1_11', 'Team 2_12', 'Night Hawks_13'], true],
  [['Sukarno_11', 'Li Wei_12', 'Mo Ray_13'], false],
  [['李伟_11', '王芳_12'], false],
  [['Osallistuja_11', 'Osallistuja_12'], false],
])('without a roster, takes %j for groups: %s', (folders, areGroups) => {
  expect(findWorksheetProblem(grade(inMoodle(...folders)))).toEqual(
    areGroups ? expect.stringContaining('seems to be a group') : null,
  );
});

it.each<Files>([
  { 'LATE_anon_k7Qp2_4711_a.js': 'A', 'LATE_anon_k7Qp2_4712_a.pdf': '' },
  { 'anon_23456_4711_a.js': 'A' },
  inMoodle('Participant_4711'),
])('names anonymous grading, and takes no number for a student %#', (files) => {
  const { students, warnings } = grade(
    files,
    'Student,ID,SIS User ID,Section\nLi Wei,23456,4711,A',
  );
  expect(students.map(({ status }) => status)).toEqual(['graded', 'missing']);
  expect(students[0]?.flags[0]?.message).toContain('anonymous grading');
  expect(warnings.join()).toContain('anonymous grading');
});

it('says why an archive was not opened', () => {
  const files = { 'a.zip': zip({ 'b.zip': zip({ 'a.js': 'A' }) }), 'b.7z': '7z\0', 'c.zip': '' };
  expect(collect(files)).toMatchObject(
    ['2 levels deep', 'Only ZIP', 'damaged'].map((text) => ({
      problem: expect.stringContaining(text),
    })),
  );
});

it('names the password of an archive whose file is in a folder', () => {
  const archive = zipSync({ lab: { 'a.js': Uint8Array.of(0, 1) } }, { level: 0 });
  // The flags of the second header.
  archive[30 + 'lab/'.length + 6] = 1;
  expect(collect({ 'a.zip': archive })).toMatchObject([
    { problem: expect.stringContaining('password') },
  ]);
});

it('trusts the number of a transliterated name only among individual submissions', () => {
  const roster = toGroupWorksheet(WITH_GROUPS).replace('Li Wei', '李伟');
  const files = inMoodle('Li Wei_1', 'Mo Ray_2');
  expect(listMarks(files, roster)).toEqual(['1,7', '2,7']);
  expect(listFlags(files, roster)).toEqual(['nameMismatch']);
  expect(listMarks(inMoodle('Owls_1'), roster)).toBeNull();
});

it('finds groups that are named after their members', () => {
  expect(listMarks(inMoodle('Ek_9'), toGroupWorksheet(WITH_GROUPS, '"Ray, Ek"', 'Ek'))).toEqual([
    '1,7',
  ]);
  const roster = toGroupWorksheet(WITH_GROUPS, 'Mo Ray');
  expect(listMarks(inMoodle('Mo Ray_2'), roster)).toEqual(['2,7', '3,7']);
  expect(listMarks(inMoodle('Li Wei_1', 'Mo Ray_2'), roster)).toEqual(['1,7', '2,7']);
});

it('flags a file that has only the surname of the student with its number, which may name a group', () => {
  const roster = toGroupWorksheet(WITH_GROUPS);
  expect(listFlags(inMoodle('Ray_2'), roster)).toEqual(['nameMismatch']);
  expect(listFlags(inMoodle('Li Wei_1', 'Ray_2'), roster)).toEqual([]);
});

it('does not mix tutorial groups and teams', () => {
  const roster = 'Student ID,Tutorial group,Team\ns1,A,A\ns2,A,B\ns3,A,C';
  const { students } = grade(inMoodle('A_5', 'B_6'), roster);
  expect(students.map(({ id, status }) => `${id} ${status}`)).toEqual([
    's1 graded',
    's2 graded',
    's3 missing',
  ]);
  expect(listFlags(inMoodle('A_5'), roster)).toEqual(['unknownId']);
});
