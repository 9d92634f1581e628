/** Tests the options and outputs of `grade` for a homework. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { formatSubmissionFile } from '../../lessons/submission';
import {
  changeAnswer,
  loadSampleHomework,
  solveHomework,
  toSubmissionUrl,
} from '../../grading/testing/sampleHomework';
import { createStudentsCopy } from '../../lessons/studentsCopy';
import { runCommandLine } from '../commandLineProgram';

const homework = readFileSync('examples/homework.json', 'utf8');
const files = new Map([
  ['homework.json', homework],
  ['lesson.json', homework.replace('"mode": "homework",', '')],
  ['roster.txt', 'a1001\nb2002\nc3003\n'],
  [
    'canvas.csv',
    'Student,SIS User ID,Section,Homework 1: leader election (3)\nAnn Ek,a1001,A,EX\nBo Li,b2002,A,',
  ],
  ['note.txt', 'Sorry, I was ill.'],
  ['students.json', JSON.stringify(createStudentsCopy(JSON.parse(homework)))],
  [
    'worksheet.csv',
    `Identifier,Full name,ID number,Grade,Maximum grade,Last modified (grade),Feedback comments
Participant 1,Ann Ek,a1001,7.00,12.00,-,One day late.
Participant 2,Bo Li,b2002,,12.00,-,`,
  ],
]);
beforeAll(async () => {
  const lesson = await loadSampleHomework();
  files.set('a.txt', formatSubmissionFile(await solveHomework(lesson, 'a1001')));
  const response = { type: 'number', value: 999 } as const;
  const wrong = changeAnswer(await solveHomework(lesson, 'b2002'), 0, { response });
  files.set('wrong.txt', formatSubmissionFile(wrong));
  files.set('-', toSubmissionUrl(await solveHomework(lesson, 'b2002')));
});

async function runGrade(line: string): Promise<{ code: number; out: string; log: string }> {
  let [out, log] = ['', ''];
  const code = await runCommandLine(['grade', ...line.split(' ')], {
    out: (text) => (out += text),
    log: (text) => (log += `${text}\n`),
    read: (path) => Promise.resolve(Buffer.from(files.get(path) ?? '')),
    lines: () => Promise.reject(new Error('No file is expected')),
  });
  return { code, out, log };
}

it('grades several inputs, and lists who is missing', async () => {
  const { code, out, log } = await runGrade('homework.json a.txt - note.txt --roster roster.txt');
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    students: [{ total: 6 }, { total: 6 }, { total: null }],
  });
  expect(log).toBe(
    'roster.txt: 3 students, with IDs from the entries in the list.\nSkipped: note.txt: No submission link was found.\nMissing: c3003\nGraded: 2, flagged: 0, unreadable: 0, missing: 1.\n',
  );
});

it.each(['moodle', 'moodle-worksheet'])(
  'tells the correct answers in %s only with --tell-answers',
  async (gradebook) => {
    const line = `homework.json wrong.txt --roster worksheet.csv --gradebook ${gradebook}`;
    const [plain, told] = [await runGrade(line), await runGrade(`${line} --tell-answers`)];
    expect(plain.out).toContain('Answered 999, which is not correct.');
    expect(plain.out).not.toContain('the correct answer');
    expect(told.out).toMatch(/Answered 999; the correct answer is \d+\./);
  },
);

it('prints a gradebook file', async () => {
  const { out } = await runGrade('homework.json a.txt --gradebook moodle');
  expect(out).toMatch(/^ID number,.*\r\na1001,,6,Points: 6 of 6\. \[Conclave \w+\]\r\n$/);
});

it('overwrites what was entered in Moodle only with --replace', async () => {
  const line = 'homework.json a.txt - --roster worksheet.csv --gradebook moodle-worksheet';
  const [kept, replaced] = [await runGrade(line), await runGrade(`${line} --replace`)];
  expect(kept.out.match(/^Participant \d,\d+/gm)).toEqual(['Participant 2,12']);
  expect(kept.log).toContain(
    'Left alone: Ann Ek: Moodle has the grade 7.00 and the comment "One day late.". Conclave gives 6 of 6 points.\nTo overwrite what was entered in Moodle, add --replace.',
  );
  expect(replaced.out.match(/^Participant \d,12/gm)).toHaveLength(2);
  expect(replaced.log).toContain('Replaced: Ann Ek');
});

it('overwrites what was entered in Canvas only with --replace', async () => {
  const line = 'homework.json a.txt - --gradebook canvas --roster';
  const kept = await runGrade(`${line} canvas.csv`);
  expect(kept.out.match(/Ann Ek|Bo Li/g)).toEqual(['Bo Li']);
  expect(kept.log).toContain('Left alone: Ann Ek: Canvas has the grade EX.');
  expect((await runGrade(`${line} canvas.csv --replace`)).out).toContain('Ann Ek');
  expect((await runGrade(`${line} roster.txt`)).log).toContain('overwrites any existing grades');
});

it.each([
  ['students.json a.txt', 2, 'Use the author’s file instead.'],
  [
    'homework.json a.txt --gradebook canvas --replace',
    1,
    'and the export from your LMS as --roster',
  ],
  ['homework.json a.txt --tell-answers', 1, '--tell-answers needs --gradebook moodle'],
  ['lesson.json a.txt --replace', 1, '--replace needs a lesson with "mode": "homework".'],
  ['homework.json note.txt', 2, 'No submission for "Homework 1: leader election" was found.'],
  ['homework.json a.txt --gradebook ilias', 1, 'must be moodle-worksheet, moodle or canvas'],
  ['homework.json a.txt --roster roster.txt --id-column Login', 2, 'no column named "Login"'],
  ['lesson.json a.txt --roster roster.txt', 1, '--roster needs a lesson with "mode": "homework".'],
])('rejects %s', async (line, exitCode, message) => {
  const { code, log } = await runGrade(line);
  expect(code).toBe(exitCode);
  expect(log).toContain(message);
});
