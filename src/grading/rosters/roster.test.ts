/** Tests reading rosters as learning management systems and spreadsheets save them. */
import { describe, expect, it } from 'vitest';
import { readRoster } from './roster';

function read(input: string | Uint8Array, idColumn?: string): string[] {
  const roster = readRoster(input, idColumn);
  if (!roster.ok) return roster.problems.map(({ path, problem }) => `${path}: ${problem}`);
  return roster.value.students.map(({ id, name, email }) => [id, name, email].join('|'));
}

const FULL = ['007|Ada Lovelace|ada@example.org', '12|Zoë Müller|zoe@example.org'];
const NAMED = ['007|Ada Lovelace|', '12|Zoë Müller|'];
const IDS = ['007||', '12||'];
const MOODLE =
  '"First name","Last name","ID number",Institution,"Email address","Course total (Real)"\nAda,Lovelace,007,,ada@example.org,-\nZoë,Müller,12,,zoe@example.org,-\n';
const CANVAS =
  'Student,ID,SIS User ID,SIS Login ID,Section,Quiz (9)\n,,,,,Manual Posting\n    Points Possible,,,,,5.00\n"Lovelace, Ada",501,007,ada,A,\n"Müller, Zoë",502,12,zoe,B,\n"Student, Test",599,,4f9c,A,\n';

describe('readRoster', () => {
  it.each([
    ['a Moodle export', MOODLE, FULL],
    ['UTF-16', Buffer.from(`\ufeff${MOODLE.replaceAll(',', '\t')}`, 'utf16le'), FULL],
    ['Windows-1252 with semicolons', Buffer.from(MOODLE.replaceAll(',', ';'), 'latin1'), FULL],
    ['a title and a sep line', `sep=,\nCS 425,,\n\n${MOODLE}`, FULL],
    ['a Canvas export', CANVAS, ['007|Lovelace, Ada|', '12|Müller, Zoë|']],
    ['German headers', 'Matrikelnummer;Name;Vorname\n="007";Lovelace;Ada\n12;Müller;Zoë', NAMED],
    ['a table without a header', '1,Ada Lovelace,007\n2,Zoë Müller,12', NAMED],
    ['IDs and names', '007 Ada Lovelace\r\n12 Zoë Müller\r\n', NAMED],
    ['a column of remarks', '007,Ada Lovelace,late\n12,Zoë Müller,away', NAMED],
    ['color codes', '\u001b[32m007\u001b[0m\n12', IDS],
    ['a list of IDs', '007\n\n12\n12\n', IDS],
    ['a list under an unknown heading', 'Opiskelijanumero\n007\n12\n', IDS],
    ['one line of IDs', '007, 12', IDS],
    ['a list of usernames', 'ada\nzoe\n', ['ada|ada|', 'zoe|zoe|']],
  ])('reads %s', (_, input, expected) => {
    expect(read(input)).toEqual(expected);
  });

  it('uses email addresses if the ID numbers are empty, or the column that is asked for', () => {
    expect(read(MOODLE.replace(/007|12/g, ''))[0]).toMatch(/^ada@example.org\|/);
    expect(read(CANVAS, 'sis login id')[0]).toBe('ada|Lovelace, Ada|');
  });

  it.each([
    ['1,u2001,Ada\n2,u2002,Bob\n4,u2003,Cy', '1', '1 2 4'],
    ['1,u2001,Ada\n2,u2002,Bob\n4,u2003,Cy', '2', 'u2001 u2002 u2003'],
    ['1,u2001,Ada\n2,u2002,Bob\n4,u2003,Cy', 'Column 3', 'Ada Bob Cy'],
    [MOODLE, '5', 'ada@example.org zoe@example.org'],
    ['1,u2001\n3,u2002', '3', ': The roster has no column named "3".'],
    ['1\n2\n3', '2', ': The roster has no column named "2".'],
  ])('takes the IDs of %j from the column with the number %s', (input, column, ids) => {
    expect(
      read(input, column)
        .map((line) => line.split('|')[0])
        .join(' '),
    ).toBe(ids);
  });

  it.each([
    ['1,u2001,Ada\n2,u2002,Bob', 'Column 2', ['Column 1', 'Column 2', 'Column 3']],
    ['ada\nbob2', 'Student ID', ['Student ID']],
    ['Ada L <a@x.org>\nBob M <b@x.org>', 'Email', ['Name', 'Email']],
    ['First name,Last name\nAda,L', 'Name', ['First name', 'Last name', 'Name']],
  ])('offers only the columns that %j has', (input, idColumn, idColumnChoices) => {
    expect(readRoster(input)).toMatchObject({ value: { idColumn, idColumnChoices } });
    for (const choice of idColumnChoices)
      expect(readRoster(input, choice)).toMatchObject({ value: { idColumn: choice } });
  });

  it('leaves no quote in the name of the first recipient', () => {
    expect(read('"L, Ada" <a@x.org>, "M, Bob" <b@x.org>')[0]).toBe('a@x.org|L, Ada|a@x.org');
  });

  it.each([
    ['ID,Name\n1.23457E+11,Ada', /^row 2: A spreadsheet has rounded the ID/],
    ['ID,Name\n7,Ada\n7,Zoë', /^row 3: .* have the same ID/],
    ['Name,ID\nLovelace, Ada,7', /^row 2: The row has more cells/],
    ['Name,Team\nAda,Red', /no column of student IDs/],
    ['Student ID\nu2001, u2002\nu2003', /^row 2: .* several values/],
    ['', /lists no students/],
  ])('rejects %j', (input, problem) => {
    expect(read(input)[0]).toMatch(problem);
  });
});

describe('the students of a roster', () => {
  function summarize(text: string): { ids: string; source: string; notes: string } {
    const roster = readRoster(text);
    if (!roster.ok) throw new Error(roster.problems[0]?.problem);
    return {
      ids: roster.value.students.map(({ id }) => id).join(' '),
      source: roster.value.idSource,
      notes: (roster.notes ?? []).map(({ problem }) => problem).join(' '),
    };
  }
  const MAILS = 'a@x.org b@x.org c@y.org';
  const CODES = 'u2001 u2002 u2003';

  it.each([
    ['Ada L <a@x.org>; Bob M <b@x.org>; Cy N <c@y.org>', MAILS],
    ['To: "L, Ada" <a@x.org>, "M, Bob" <b@x.org>,\n c@y.org', MAILS],
    ['Ada L (a@x.org), Bob M (b@x.org), Cy N (c@y.org)', MAILS],
    ['a@x.org; c@y.org\nb@x.org;', MAILS],
    ['u2001 Ada L; u2002 Bob M; u2003 Cy N', CODES],
    ['u2001, u2003\nu2002', CODES],
    ['u2001 u2003\nu2002', CODES],
    ['ada, bob, cy', 'ada bob cy'],
    ['Ada L; Bob M; Cy N', 'Ada L Bob M Cy N'],
    ['Student ID,Name,,Student ID,Name\nu2001,Ada,,u2003,Cy\nu2002,Bob,,,', CODES],
    ['Team;ID;Name;ID;Name\nRed;u2001;Ada;u2003;Cy\nBlue;u2002;Bob', CODES],
    ['u2001,Ada,,u2003,Cy\nu2002,Bob', CODES],
    ['ID 1,Name 1,ID 2,Name 2\nu2001,Ada,u2003,Cy\nu2002,Bob', CODES],
    ['ab1,Ada,,cdef22,Cy\nbm7,Bob', 'ab1 bm7 cdef22'],
    ['1,u2001,Ada\n2,u2002,Bob\n5,u2003,Cy', CODES],
    ['33;Ada;u2001\n31;Bob;u2002\n32;Cy;u2003', CODES],
    ['1 u2001 Ada\n2 u2002 Bob\n4 u2003 Cy', CODES],
    ['0,Ada,a@x.org\n1,Bob,b@x.org\n3,Cy,c@y.org', MAILS],
    ['1,ada,Ada L\n2,bob,Bob M\n3,cy,Cy N', 'ada bob cy'],
    ['2026-01-05,u2001\n2026-01-06,u2002\n2026-01-07,u2003', CODES],
    ['alove\nbmill2\ncnash14', 'alove bmill2 cnash14'],
    ['bmill2\nalove\ncnash14', 'bmill2 alove cnash14'],
    ['alove\nbmill\ncnash14', 'alove bmill cnash14'],
    ['alove,Ada L\nbmill2,Bob M\ncnash14,Cy N', 'alove bmill2 cnash14'],
    ['ada, bob2, cy\ndi, ed', 'ada bob2 cy di ed'],
    ['Group 1\nu2001 Ada L\nu2002 Bob M\nGroup 2\nu2003 Cy N', CODES],
    ['ID,Name\nu2001,Ada\n\nName,ID\nBob,u2002\nCy,u2003', CODES],
    ['ada\nsid\nzoe', 'ada sid zoe'],
    ['cs425\nusername\nada\nzoe', 'ada zoe'],
    ['Surname,Student ID\nLee,u2001\nSum,u2002\nMean,u2003', CODES],
    ['Ada L\nKevon Caliste\nJo Class', 'Ada L Kevon Caliste Jo Class'],
    ['Group A\nAda L\nBob M\nGroup B\nCy N\nTotal: 3', 'Ada L Bob M Cy N'],
    ['```csv\nAda L\nBob M\n```', 'Ada L Bob M'],
    ['"L, Ada",\n"M, Bob",', 'L, Ada M, Bob'],
    ['Ada L\nBob M\nGroup 2\nCy N', 'Ada L Bob M Cy N'],
    ['Summer List\nBob M\nCy N', 'Summer List Bob M Cy N'],
    ['Ada L\n\nBob M\n\nCy N\n\nDi O', 'Ada L Bob M Cy N Di O'],
    ['Ada L\nBob M\n\nCy N\nDi O\nEd P', 'Ada L Bob M Cy N Di O Ed P'],
    ['CS2001 Ada L\nCS2002 Bob M\nCy N', 'CS2001 CS2002'],
    ['CS 425, fall\nu2001\nu2002\nu2003\nTotal: 3', CODES],
    ['ID,Name\nSection A\nu2001,Ada\nu2002,Bob\nu2003,Cy\nTotal,3', CODES],
  ])('are all read from %j', (text, ids) => {
    expect(summarize(text).ids).toBe(ids);
  });

  it.each([
    'Class list',
    'Distributed Systems',
    'CS 425',
    'CS425, Fall 2026',
    'Teilnehmerliste',
    'Monday morning:',
    'Fault Tolerance\n',
    'Fault Tolerance\n===============',
    'Fault Tolerance\nSpring 2027\n',
  ])('do not include the title %j above plain names or usernames', (title) => {
    for (const list of ['Ada L\nBob M\nCy N', 'L, Ada\nM, Bob\nN, Cy', 'ada\nbob\ncy']) {
      const { ids, notes } = summarize(`${title}\n${list}`);
      expect(ids).toBe(list.replaceAll('\n', ' '));
      expect(notes).toContain(`Not read as a student: "${title.split('\n')[0]}" (row 1)`);
    }
  });

  // A student's variant depends on the ID.
  it.each([
    ['1,Ada\n2,Bob', '1 2'],
    ['12,Ada,87.5\n57,Bob,90.0', '12 57'],
    ['12,Ada,2024\n57,Bob,2025', '12 57'],
    ['2001,,5550100\n2002,,5550199', '2001 2002'],
    ['12,Ada,a@x.org\n57,Bob,b@x.org', '12 57'],
    ['101,Ada,5550100\n102,Bob,5550199', '101 102'],
    ['u2001,Ada,7001\nu2002,Bob,7002', 'u2001 u2002'],
    ['ada,Ada L,a@x.org\nbob,Bob M,b@x.org', 'a@x.org b@x.org'],
    ['u2001,,\nu2002,,', 'u2001 u2002'],
    ['1001,2024\n1002,2024', '1001 1002'],
    ['kennung\nabc123\ndef456', 'abc123 def456'],
    ['Lovelace, Ada\nHopper, Grace', 'Lovelace, Ada Hopper, Grace'],
    ['Ada van Dam\nCher\nBono', 'Ada van Dam Cher Bono'],
    ['u2001\nu2002\n77 Cy N', 'u2001 u2002 77'],
    ['Email,Name,Email\na@x.org,Ada,ada@z.org', 'a@x.org'],
    ['Student ID\n"410,740"\n410 741', '410,740 410 741'],
  ])('keep the IDs that earlier versions read from %j', (text, ids) => {
    expect(summarize(text).ids).toBe(ids);
  });

  it.each([
    ['u2001,Ada\nStudent ID,Name\nu2002,Bob', 'Not read as a student: "u2001, Ada" (row 1).'],
    ['Kennung\n2001\n2002', 'Not read as a student: "Kennung" (row 1).'],
    ['Ada L\nBob M\nAda L', 'Listed again, and counted once: "Ada L" (row 3).'],
    [
      'Student ID,Partner\nu2001,u2002',
      'Not read, although in the format of the IDs: "u2002" (row 2).',
    ],
    ['1,Ada\n2,Bob', 'The IDs (1, 2) look like row numbers.'],
    ['ID,Email\n1,a@x.org\n2,b@x.org', 'The IDs (1, 2) look like row numbers.'],
    ['1,u2001\n3,u2002', 'The numbers in column 1 (1, 3) were not read as IDs.'],
    [MOODLE, ''],
  ])('come with a note about anything doubtful in %j', (text, notes) => {
    expect(summarize(text).notes).toBe(notes);
  });

  it.each([
    [MOODLE, 'the column "ID number"'],
    ['First name,Last name\nAda,L', 'the columns "First name" and "Last name"'],
    ['Ada,u2001\nBob,u2002', 'column 2'],
    ['a@x.org\nb@x.org', 'the email addresses in the list'],
    ['u2001\nu2002', 'the entries in the list'],
  ])('name the source of their IDs in %j', (text, source) => {
    expect(summarize(text).source).toBe(source);
  });
});
