/** Tests the options and outputs of `grade` for a homework. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { formatSubmissionFile } from '../../lessons/submission';
import {
  loadSampleHomework,
  solveHomework,
  toSubmissionUrl,
} from '../../grading/testing/sampleHomework';
import { runCommandLine } from '../commandLineProgram';

const homework = readFileSync('examples/homework.json', 'utf8');
const files = new Map([
  ['homework.json', homework],
  ['lesson.json', homework.replace('"mode": "homework",', '')],
  ['roster.txt', 'a1001\nb2002\nc3003\n'],
  ['note.txt', 'Sorry, I was ill.'],
]);
beforeAll(async () => {
  const lesson = await loadSampleHomework();
  files.set('a.txt', formatSubmissionFile(await solveHomework(lesson, 'a1001')));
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

it('prints a gradebook file', async () => {
  const { out } = await runGrade('homework.json a.txt --gradebook moodle');
  expect(out).toMatch(/^ID number,.*\r\na1001,,6,\r\n$/);
});

it.each([
  ['homework.json note.txt', 2, 'No submission for "Homework 1: leader election" was found.'],
  ['homework.json a.txt --gradebook ilias', 1, 'must be moodle-worksheet, moodle or canvas'],
  ['homework.json a.txt --roster roster.txt --id-column Login', 2, 'no column named "Login"'],
  ['lesson.json a.txt --roster roster.txt', 1, '--roster needs a lesson with "mode": "homework".'],
])('rejects %s', async (line, exitCode, message) => {
  const { code, log } = await runGrade(line);
  expect(code).toBe(exitCode);
  expect(log).toContain(message);
});
