/**
 * Tests the rules for points, attribution and flags, and the CSV files.
 *
 * @module-tag full
 */
import { strToU8, zipSync } from 'fflate';
import { beforeAll, describe, expect, it } from 'vitest';
import type { LoadedLesson } from '../../lessons/readLesson';
import {
  changeAnswer,
  gradeAtOnce,
  loadSampleHomework,
  solveHomework,
  toSubmissionUrl as toUrl,
} from '../testing/sampleHomework';
import { findCopiedAnswers } from './findCopiedAnswers';
import type { ClassGrades } from '../gradeTypes';
import { markComment } from '../gradebooks/worksheetComments';
import { formatGradesCsv } from '../gradebooks/gradesCsv';
import { applyChange, createChangeMatcher, recordChange } from '../gradebooks/markChanges';
import { findWorksheetProblem } from '../gradebooks/moodleWorksheet';
import type { InstanceScene } from './studentInstance';
import type { HomeworkSubmission } from '../../lessons/submission';
import { formatSubmissionFile } from '../../lessons/submission';

const ROSTER =
  'First name,Last name,ID number,Email address\nAda,Lovelace,s1001,ada@example.org\nBob,Kahn,s2002,bob@example.org\n';

let lesson: LoadedLesson;
let ada: HomeworkSubmission;
let bob: HomeworkSubmission;
beforeAll(async () => {
  lesson = await loadSampleHomework();
  ada = await solveHomework(lesson, 's1001');
  bob = await solveHomework(lesson, 's2002');
});

const gradeText = (content: string, roster?: string, graded = lesson): Promise<ClassGrades> =>
  gradeAtOnce(graded, [{ path: '', content }], roster);

function gradeZip(entries: { [path: string]: string }, roster?: string): Promise<ClassGrades> {
  const files = Object.entries(entries).map(([path, text]) => [path, strToU8(text)] as const);
  return gradeAtOnce(
    lesson,
    [{ path: 'all.zip', content: zipSync(Object.fromEntries(files)) }],
    roster,
  );
}

const summarize = ({ students }: ClassGrades): string[] =>
  students.map(({ id, name, status, total, flags }) =>
    [id || name, total ?? status, ...flags.map(({ kind }) => kind)].join(' '),
  );

const mail = (from: string, body: string): string =>
  `From: ${from}\nSubject: Homework\n\n${body}\n\n`;

it.each([
  [
    'Brightspace',
    '51-9 - Ada Lovelace - Oct 1, 2026 910 AM/a.txt',
    '52-9 - Bob Kahn - Oct 1, 2026 915 AM - b.txt',
  ],
  [
    'Blackboard',
    'HW 1_ada_attempt_2026-10-01-09-10-00.txt',
    'HW 1_bob_attempt_2026-10-01-09-15-00_b.txt',
  ],
])('takes the sender from the file names of %s', async (_, fromAda, fromBob) => {
  const roster = 'OrgDefinedId,Username,Name\n#s1001,#ada,Ada Lovelace\n#s2002,#bob,Bob Kahn';
  const grades = await gradeZip({ [fromAda]: toUrl(ada), [fromBob]: toUrl(ada) }, roster);
  expect(summarize(grades)).toEqual(['#s1001 6 identical', '#s2002 0 otherStudent identical']);
});

describe('accounts', () => {
  const roster = `Identifier,Full name,ID number,Group,Grade,Maximum grade
Participant 1,Cy Young,s3003,Owls,,6
Participant 2,Ada Lovelace,s1001,Larks,,6
Participant 3,Bob Kahn,s2002,Larks,,6`;

  it("gives a group the points of any member's variant, but not of another group's", async () => {
    const larks = { 'Larks_1_assignsubmission_file/a.txt': toUrl(bob) };
    const grades = await gradeZip(larks, roster);
    expect(summarize(grades)).toEqual(['s3003 missing', 's1001 6', 's2002 6']);
    expect(formatGradesCsv(grades, 'moodle-worksheet').match(/Participant \d,\d/g)).toEqual([
      'Participant 2,6',
      'Participant 3,6',
    ]);
    const copied = { ...larks, 'Owls_2_assignsubmission_file/a.txt': toUrl(bob) };
    expect(summarize(await gradeZip(copied, roster))).toEqual([
      's3003 0 otherStudent identical',
      's1001 6 identical',
      's2002 6 identical',
    ]);
    const withoutIds = roster
      .replace('ID number', 'Email address')
      .replaceAll(/s(\d)\d+/g, 'u$1@example.org');
    expect(summarize(await gradeZip(larks, withoutIds)).slice(1)).toEqual([
      'u1@example.org 6',
      'u2@example.org 6',
    ]);
  });

  it("writes no worksheet for a group's homework without a roster", async () => {
    const grades = await gradeZip({ 'Larks_1_assignsubmission_file/a.txt': toUrl(bob) });
    expect(findWorksheetProblem(grades)).toContain('"Larks" seems to be a group');
  });

  it('ignores a number that contradicts the name', async () => {
    const grades = await gradeZip({ 'Crows_1_assignsubmission_file/a.txt': toUrl(ada) }, roster);
    expect(summarize(grades)).toEqual(['s3003 missing', 's1001 6 nameMismatch', 's2002 missing']);
  });

  it('counts an anonymous file for the ID in it, with a warning', async () => {
    const grades = await gradeZip({ 'anon_k7Qp2_text.html': toUrl(ada) }, ROSTER);
    expect(summarize(grades)).toEqual(['s1001 6', 's2002 missing']);
    expect(grades.warnings.join()).toContain('anonymous grading');
  });
});

describe('points', () => {
  it('gives a reason for each failure', async () => {
    const [first, second] = ada.answers[3]!.commands!;
    const pause = { ...first!, do: 'pause', node: 'any', forMs: 1 } as const;
    const { questionId, instanceHash } = ada.answers[1]!;
    let wrong = changeAnswer(ada, 0, { response: { type: 'number', value: 999 } });
    wrong = changeAnswer(wrong, 3, { commands: [first!, second!, { ...pause, id: 'extra' }] });
    wrong = { ...wrong, answers: wrong.answers.with(1, { questionId, instanceHash }) };
    expect((await gradeText(toUrl(wrong))).students[0]?.scores).toEqual([
      {
        points: 0,
        reason: `Answered 999; the correct answer is ${String(ada.answers[0]!.response!.value)}.`,
        feedback: 'Answered 999, which is not correct.',
      },
      {
        points: 0,
        reason: expect.stringMatching(/^Not answered; the correct answer is S\d/) as string,
        feedback: 'Not answered.',
      },
      { points: 1, alternative: 'ZooKeeper' },
      { points: 0, reason: 'The goal was reached with 3 actions, but the limit is 2.' },
    ]);
  });

  it('rejects actions that are invalid or pose as part of the scenario', async () => {
    const scripted = ada.answers[3]!.commands!.map(
      ({ atMs }, at) => ({ atMs, do: 'crash', node: at ? 'any' : 'leader' }) as const,
    );
    for (const [commands, reason] of [
      [scripted, /change the scenario/],
      [[null as never], /not valid/],
    ] as const) {
      const { students } = await gradeText(toUrl(changeAnswer(ada, 3, { commands })));
      expect(students[0]?.scores[3]?.reason).toMatch(reason);
    }
  });

  it('accepts a renamed lesson, and warns about an edited one', async () => {
    const renamed = await loadSampleHomework({ title: 'Sheet 1' });
    expect(summarize(await gradeText(toUrl(ada), undefined, renamed))).toEqual(['s1001 6']);
    const [first, ...rest] = lesson.lesson.scenes;
    const scenes = [{ ...first, vary: { nodes: 12, ids: true, starters: 1 } }, ...rest];
    const edited = await gradeText(toUrl(ada), undefined, await loadSampleHomework({ scenes }));
    expect(edited.students[0]?.flags).toEqual([
      { kind: 'lessonChanged', message: 'The submission was made for another version of: Bully.' },
    ]);
    expect(edited.warnings).toHaveLength(1);
  });
});

describe('attribution', () => {
  it('does not flag equal answers to a lesson without variants', async () => {
    const scenes = lesson.lesson.scenes.slice(0, 1).map(({ vary: _, ...scene }) => scene);
    const fixed = await loadSampleHomework({ scenes });
    const urls = await Promise.all(
      ['a1', 'b2'].map(async (id) => toUrl(await solveHomework(fixed, id))),
    );
    expect(summarize(await gradeText(urls.join('\n'), undefined, fixed))).toEqual(['a1 2', 'b2 2']);
  });

  it('flags a link that arrives twice without a sender', async () => {
    const grades = await gradeText([ada, bob, ada].map(toUrl).join('\n'), ROSTER);
    expect(summarize(grades)).toEqual(['s1001 6 duplicate', 's2002 6']);
    const files = ['a.txt', 'b.txt'].map((path) => ({ path, content: formatSubmissionFile(ada) }));
    expect(summarize(await gradeAtOnce(lesson, files))).toEqual(['s1001 6 duplicate']);
  });

  it('does not flag a student who writes from two addresses, or a forwarding assistant', async () => {
    const text =
      mail('Ada Lovelace <ada@example.org>', toUrl(ada)) +
      mail('Ada <countess@example.com>', toUrl(ada)) +
      mail('Tim Tutor <tim@example.org>', toUrl(bob));
    for (const roster of [ROSTER, 's1001\ns2002', undefined])
      expect(summarize(await gradeText(text, roster))).toEqual(['s1001 6', 's2002 6']);
  });

  it('does not take a teacher on the roster for the author of the links that they quote', async () => {
    const urls = [ada, bob, await solveHomework(lesson, 's3003')].map(toUrl);
    const text =
      mail('Ada Lovelace <ada@example.org>', urls[0]!) +
      mail('Tim Tutor <tim@example.org>', urls.join('\n'));
    const roster = `${ROSTER}Cy,Young,s3003,cy@example.org\nTim,Tutor,t1,tim@example.org`;
    expect(summarize(await gradeText(text, roster))).toEqual([
      's1001 6',
      's2002 6',
      's3003 6',
      't1 missing',
    ]);
  });

  it('accepts an email address as the ID, and suggests the student behind a typo', async () => {
    const urls = await Promise.all(
      ['ADA@example.org', 's2020'].map(async (id) => toUrl(await solveHomework(lesson, id))),
    );
    const grades = await gradeText(urls.join('\n'), ROSTER);
    expect(summarize(grades)).toEqual(['s1001 6', 's2002 missing', 's2020 6 unknownId']);
    expect(grades.students[2]?.flags[0]?.message).toContain('typo for s2002');
  });

  it.each([
    ['names and IDs', ROSTER, ['s1001 6 identical', 's2002 0 otherStudent identical']],
    ['only IDs', 's1001\ns2002', ['s1001 6 identical', 's2002 missing']],
    ['no roster', undefined, ['s1001 6 identical', 's1001 6 identical']],
  ])('flags a copy in a Moodle archive, given %s', async (_, roster, expected) => {
    const file = formatSubmissionFile(ada);
    const entries = {
      'Ada Lovelace_11_assignsubmission_file_/homework-s1001.txt': file,
      'Bob Kahn_12_assignsubmission_file_homework-s1001.txt': file,
      '__MACOSX/._junk': '\0',
    };
    const grades = await gradeZip(entries, roster);
    expect(summarize(grades)).toEqual(expected);
    expect(grades.students[0]?.flags[0]?.message).toMatch(/Ada Lovelace.*Bob Kahn/);
  });

  it("reads Canvas's page for a submitted URL, and reports a file that is not a submission", async () => {
    const page = `<!DOCTYPE html><html><head><meta http-equiv="Refresh" content="0; url=${toUrl(ada)}"></head><body><a href="${toUrl(ada)}">Go</a></body></html>`;
    const grades = await gradeZip(
      { 'lovelaceada_5_link.html': page, 'kahnbob_6_77_scan.png': '\x89PNG\0\0\0' },
      ROSTER,
    );
    expect(summarize(grades)).toEqual(['s1001 6', 's2002 unreadable']);
    expect(grades.students[1]?.notes[0]).toContain('scan.png: This is not a text file.');
  });

  it("flags a file that is named after one student and has another's ID", async () => {
    const files = [{ path: 'homework-s2002.txt', content: formatSubmissionFile(ada) }];
    expect(summarize(await gradeAtOnce(lesson, files, ROSTER))).toEqual([
      's1001 missing',
      's2002 0 otherStudent',
    ]);
  });

  it('reports a damaged archive', async () => {
    const content = zipSync({ 'a.txt': strToU8(toUrl(ada)) }).slice(0, 100);
    const { unassigned } = await gradeAtOnce(lesson, [{ path: 'all.zip', content }]);
    expect(unassigned).toEqual([expect.stringMatching(/^all.zip: The ZIP archive is damaged/)]);
  });
});

it("hints at another student's answers only if a coincidence is unlikely", () => {
  const findSources = (distinctAnswers: number): number[] => {
    const instances = Array.from({ length: 120 }, (_, at) =>
      lesson.scenes.slice(0, 3).map((scene): InstanceScene => ({
        ...scene,
        correct: { type: 'number', value: at % distinctAnswers },
      })),
    );
    const answers = instances[1]!.map(({ questionId, instanceHash, correct }) => ({
      questionId,
      instanceHash,
      response: correct!,
    }));
    return findCopiedAnswers({ ...ada, answers }, instances[0]!, instances).map((one) =>
      instances.findIndex((other) => other === one),
    );
  };
  expect(findSources(60)).toEqual([1, 61]);
  expect(findSources(5)).toEqual([]);
});

describe('CSV', () => {
  const TITLE = 'Homework 1: leader election';

  it('keeps text as text', async () => {
    const grades = await gradeText(toUrl({ ...ada, name: '=1+1' }));
    expect(formatGradesCsv(grades).split('\r\n')[1]).toMatch(
      /^s1001,'=1\+1,,graded,2,2,1,1,6,,,,,#h=/,
    );
  });

  it('gives Moodle only identifiers that every graded student has', async () => {
    expect(formatGradesCsv(await gradeText(toUrl(ada), ROSTER), 'moodle')).toBe(
      `ID number,Email address,Full name,${TITLE},Feedback\r\ns1001,ada@example.org,Ada Lovelace,6,${markComment('Points: 6 of 6.')}\r\n`,
    );
    const grades = await gradeText(
      `${toUrl(ada)}\n${toUrl(bob)}`,
      ROSTER.replace('bob@example.org', ''),
    );
    expect(formatGradesCsv(grades, 'moodle')).toMatch(/^ID number,Full name,/);
  });

  it("gives Canvas its own columns and the existing assignment's header", async () => {
    const header = `Student,ID,SIS User ID,SIS Login ID,Section,${TITLE} (42)`;
    const roster = `${header}\n"Lovelace, Ada",5,s1001,ada,A,\n"Kahn, Bob",6,s2002,bob,A,`;
    expect(formatGradesCsv(await gradeText(toUrl(ada), roster), 'canvas')).toBe(
      `${header}\r\nPoints Possible,,,,,6\r\n"Lovelace, Ada",5,s1001,ada,A,6\r\n`,
    );
  });
});

describe('Moodle', () => {
  const PARTICIPANTS = 'First name,Last name,Email address,Groups\n';
  const fromAccounts = (first: string, second: string, other = bob) => ({
    [`${first}_11_assignsubmission_file/a.txt`]: formatSubmissionFile(ada),
    [`${second}_12_assignsubmission_file/b.txt`]: formatSubmissionFile(other),
  });

  it('flags nobody for a number that the participant list cannot confirm', async () => {
    const roster = `${PARTICIPANTS}Amy,Lee,a@x.org,\nMay,Lee,m@x.org,\nThe,Teacher,t@x.org,\n`;
    const grades = await gradeZip(fromAccounts('Amy Lee', 'May Lee'), roster);
    expect(summarize(grades)).toEqual(['a@x.org 6', 'm@x.org 6', 't@x.org missing']);
    expect(grades.warnings.join()).toMatch(/no student numbers.*includes teachers/);
  });

  it.each([
    [
      `${PARTICIPANTS}Li,Wei,a@x.org,\nLi,Wei,b@x.org,\n`,
      ['s1001 6 unknownId', 's2002 6 unknownId'],
    ],
    ['Name,ID number\nLi Wei,s2002\n', ['s2002 6', 's1001 6 unknownId']],
    [
      'Identifier,Full name,Email address\nParticipant 12,Li Wei,b@x.org\nParticipant 11,Li Wei,a@x.org\n',
      ['b@x.org 6', 'a@x.org 6'],
    ],
  ])('gives each namesake one row with the roster %j', async (roster, rows) => {
    const grades = await gradeZip(fromAccounts('Li Wei', 'Li Wei'), roster);
    expect(summarize(grades)).toEqual(rows);
    expect(
      formatGradesCsv(grades, 'moodle-worksheet').match(/^Participant 1[12],100/gm),
    ).toHaveLength(2);
  });

  it("accepts a classmate's ID, and finds the student again without the roster", async () => {
    const files = fromAccounts('Ada Lovelace', 'Bob Kahn', ada);
    const grades = await gradeZip(files, ROSTER);
    const row = grades.students[1]!;
    const change = recordChange(
      row,
      { note: 'A typo', isAccepted: true },
      { submission: 1, maxTotal: 6 },
    );
    const accepted = applyChange(row, change, { submission: 1, maxTotal: 6 });
    expect([row.total, accepted.total]).toEqual([0, 6]);
    expect(formatGradesCsv({ ...grades, students: [accepted] }, 'moodle')).toContain(
      `Bob Kahn,6,${markComment('Points: 6 of 6. A typo.')}\r`,
    );
    expect(applyChange(row, change, { submission: 2, maxTotal: 6 }).flags.at(-1)?.kind).toBe(
      'outdatedChange',
    );
    const regraded = applyChange({ ...row, scoresIfAccepted: [{ points: 4 }] }, change, change);
    expect([regraded.total, regraded.flags.at(-1)?.kind]).toEqual([4, 'outdatedChange']);
    expect(applyChange(row, { ...change, isAccepted: false }, change).total).toBe(0);
    const scaled = applyChange(row, { ...change, total: 4.5 }, { submission: 1, maxTotal: 10 });
    expect([scaled.total, scaled.flags.at(-1)?.kind]).toEqual([7.5, 'outdatedChange']);
    expect(formatGradesCsv({ ...grades, students: [scaled] }, 'moodle')).toContain(
      'mark counts as 7.5.',
    );
    const withoutRoster = await gradeZip(files);
    const { students } = withoutRoster;
    expect(applyChange(students[1]!, { ...change, total: 4 }, change).flags).toEqual(
      students[1]!.flags,
    );
    expect(formatGradesCsv(withoutRoster, 'moodle')).not.toContain('s1001');
    expect(createChangeMatcher(students)(change)).toBe(1);
    expect(createChangeMatcher(students.slice(0, 1))(change)).toBeUndefined();
  });
});
