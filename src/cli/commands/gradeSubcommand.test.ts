/** Tests the `grade` subcommand with answers from a file or stdin, and with JSON and CSV output. */
import { beforeAll, expect, it } from 'vitest';
import {
  GRADING_TEST_LESSON,
  createSampleClassSubmissions,
} from '../../grading/testing/sampleAnswers';
import type { SampleClassSubmissions } from '../../grading/testing/sampleAnswers';
import type { CliIo } from '../stdioAndFileAccess';
import { runCommandLine } from '../commandLineProgram';

let submissions: SampleClassSubmissions;
beforeAll(async () => {
  submissions = await createSampleClassSubmissions();
});

async function runGrade(argv: readonly string[], answers: string | Uint8Array) {
  const files: { readonly [name: string]: string | Uint8Array } = {
    'lesson.json': JSON.stringify(GRADING_TEST_LESSON),
    'answers.txt': answers,
    '-': answers,
    'broken.json': '{"v": 1, "scenes": []}',
  };
  const out: string[] = [];
  const said: string[] = [];
  const written: string[] = [];
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: (path) => Promise.resolve(Buffer.from(files[path] ?? '')),
    lines: () =>
      Promise.resolve({
        line: (text) => Promise.resolve(void written.push(`${text}\n`)),
        write: () => Promise.reject(new Error('Unexpected binary output')),
        close: () => Promise.resolve(),
      }),
  };
  const code = await runCommandLine(['grade', ...argv], io);
  return { code, out: out.join(''), said: said.join('\n'), written: written.join('') };
}

it('prints the result of each answer and the totals', async () => {
  const { code, out, said } = await runGrade(['lesson.json', 'answers.txt'], submissions.text);
  expect(code).toBe(0);
  const { answers } = JSON.parse(out) as { answers: Readonly<Record<string, unknown>>[] };
  expect(answers).toMatchObject(submissions.expected);
  expect(answers[0]).toMatchObject({
    note: 'Student 0',
    atMs: 500,
    link: expect.stringMatching(/^#s=[\w-]+$/) as string,
  });
  const solved = submissions.expected.filter((one) => one.solved).length;
  const all = submissions.expected.length;
  expect(said).toContain('Skipped (no link): Student 6: I could not do it.');
  expect(said).toContain(`Answers: ${all}, solved: ${solved}, lines without a link: 15.`);
});

it('prints CSV with clickable links', async () => {
  const [first = ''] = submissions.text.split('\n');
  const base = 'https://example.org/conclave/';
  const { code, out } = await runGrade(['lesson.json', '-', '--csv', '--base', base], first);
  expect(code).toBe(0);
  const [head, row] = out.split('\r\n');
  expect(head).toBe('by,note,task,solved,event,atMs,acts,why,link');
  expect(row).toMatch(
    /^Student 0,Student 0,Crash it,true,\d+,500,1,,https:\/\/example\.org\/conclave\/#s=[\w-]+$/,
  );
});

it('rejects an invalid lesson, two inputs from stdin and an oversized file', async () => {
  expect(await runGrade(['broken.json', 'answers.txt'], '')).toMatchObject({ code: 2, out: '' });
  expect(await runGrade(['-', '-'], '')).toMatchObject({ code: 1, out: '' });
  const huge = await runGrade(['lesson.json', '-'], 'x'.repeat((32 << 20) + 1));
  expect(huge).toMatchObject({ code: 2, out: '' });
  expect(huge.said).toContain('The file is larger than 32 MiB. Split it into smaller files.');
});

it.each(['', 'Nobody did it.', 'Name,Link\nAda,\n'])(
  'exits 2 for %j, which has no answer',
  async (text) => {
    const { code, out, said } = await runGrade(['lesson.json', '-'], text);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(said).toContain('The file contains no answer links.');
  },
);

const findSolvedLink = (): string => /http\S+/.exec(submissions.text)?.[0] ?? '';

it('grades a Windows-1252 table with a note, and lists a student without a link', async () => {
  const table = Buffer.from(
    `Name;Link\r\nZo\xeb O\x92Neil;${findSolvedLink()}\r\nBob;\r\n`,
    'latin1',
  );
  const { code, out, said } = await runGrade(
    ['lesson.json', '-', '--base', 'https://example.org/'],
    table,
  );
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    answers: [
      { note: 'Zoë O’Neil', solved: true },
      {
        note: 'Bob',
        solved: false,
        link: '',
        why: 'No link to a run was found in the column "Link".',
      },
    ],
  });
  expect(said).toContain('read as Windows-1252');
  expect(said).toContain('Answers: 1, solved: 1, missing answers: 1');
});

it('writes a byte order mark with --out, but not to stdout', async () => {
  const text = `a;=1+1;b: ${findSolvedLink()}`;
  const { out } = await runGrade(['lesson.json', '-', '--csv'], text);
  expect(out).toMatch(/^by,.*\r\nStudent 0,"a;'=1\+1;b",Crash it,true/);
  const saved = await runGrade(['lesson.json', '-', '--out', 'grades.csv'], text);
  expect(saved).toMatchObject({ code: 0, out: '', written: `\ufeff${out}` });
});
