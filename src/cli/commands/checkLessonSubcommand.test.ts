/**
 * Tests the `lesson` subcommand with a passing lesson, a failing lesson and invalid input.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import type { CliIo } from '../stdioAndFileAccess';
import { encodeLessonLink } from '../../lessons/index';
import type { Lesson } from '../../lessons/index';
import { formatSubmissionFile } from '../../lessons/submission';
import { recordCrashAtStop } from '../../lessons/testing/crashAtStop';
import { withOnStart } from '../../programs/testing/runProgram';
import { withProgramsAllowed } from '../../programs/testing/withProgramsAllowed';
import { runCommandLine } from '../commandLineProgram';
import { runCli } from '../testing/runCli';

const LESSON = {
  v: 1,
  title: 'Two sides',
  scenes: [
    {
      title: 'Who leads?',
      scenario: 'raft/old-leader',
      from: { atMs: 350 },
      until: { when: 'seated' },
      say: '{{oldLeader}} leads.',
      ask: {
        text: 'Which side?',
        options: [
          { text: 'Three', right: { when: 'seated', node: ['n3', 'n4', 'n5'] }, because: 'More.' },
          { text: 'Two', right: { when: 'seated', node: ['n1', 'n2'] }, because: 'Less.' },
        ],
      },
    },
    {
      title: 'Yours',
      scenario: { v: 2, algorithm: 'bully', nodes: 5 },
      from: { when: 'seated' },
      task: { text: 'Crash the leader.', goal: { when: 'unseated' } },
    },
  ],
};
const SOLUTIONS = { Yours: [{ atMs: 500, do: 'crash', node: 'leader' }] };

async function runLesson(argv: readonly string[], files: { readonly [name: string]: unknown }) {
  const out: string[] = [];
  const said: string[] = [];
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: (path) => Promise.resolve(new TextEncoder().encode(JSON.stringify(files[path]))),
    lines: () => Promise.reject(new Error('Unexpected write')),
  };
  const code = await runCommandLine(['lesson', ...argv], io);
  return { code, out: out.join(''), said: said.join('\n') };
}

it("prints each scene's times and events, the correct answer and the solution's result", async () => {
  const files = { 'lesson.json': LESSON, 'solutions.json': SOLUTIONS };
  const { code, out, said } = await runLesson(
    ['lesson.json', '--solutions', 'solutions.json'],
    files,
  );
  expect([code, said]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({
    title: 'Two sides',
    holds: true,
    scenes: [
      {
        title: 'Who leads?',
        algorithm: 'raft',
        from: { atMs: 350, event: 67 },
        until: { atMs: 636.639, event: 125, what: 'n5 becomes the leader' },
        say: 'n1 leads.',
        commands: [{ atMs: 400 }, { atMs: 600 }],
        options: [
          { text: 'Three', right: true, by: { atMs: 636.639, event: 125 } },
          { text: 'Two', right: false, by: null },
        ],
        problems: [],
      },
      {
        title: 'Yours',
        task: {
          solvedByDoingNothing: false,
          solution: {
            solved: true,
            acts: 1,
            by: { atMs: 500, what: 'n5 loses leadership, n5 crashes' },
          },
        },
      },
    ],
  });
});

it('exits 14 and describes the problem if a scene fails', async () => {
  const [first, second] = LESSON.scenes;
  const until = { when: 'crashes' };
  const lesson = { ...LESSON, scenes: [{ ...first, until }, second] };
  const { code, said, out } = await runLesson(['-'], { '-': lesson });
  expect(code).toBe(14);
  expect(said).toMatch(
    /^Who leads\?: "until" is never reached\. The (run ended|search stopped) at \d+ ms/,
  );
  expect(JSON.parse(out)).toMatchObject({ holds: false, scenes: [{ until: null }, {}] });
});

it('exits 2 for an invalid lesson and for solutions that match no scene', async () => {
  const broken = await runLesson(['-'], { '-': { ...LESSON, scenes: [] } });
  expect(broken).toMatchObject({ code: 2, out: '' });
  expect(broken.said).toContain('The lesson on stdin cannot be opened');
  const files = { a: LESSON, b: { Mine: [] } };
  const other = await runLesson(['a', '--solutions', 'b'], files);
  expect(other).toMatchObject({ code: 2, out: '' });
  expect(other.said).toContain('No scene titled "Mine" contains a task.');
});

it('opens a lesson from a share link and explains a truncated one', async () => {
  const made = encodeLessonLink(LESSON as Lesson);
  const link = `https://example.org/conclave/${made.ok ? made.value : ''}`;
  const { code, out } = await runLesson([link], {});
  expect([code, JSON.parse(out)]).toMatchObject([0, { title: 'Two sides', holds: true }]);
  const broken = await runLesson([link.slice(0, -9)], {});
  expect(broken).toMatchObject({ code: 2, out: '' });
  expect(broken.said).toContain('Copy the entire link again, or ask for the lesson as a file.');
});

it('fails a scene whose program has an error', async () => {
  const program = withOnStart("node.send(99, 'PING');");
  const scenario = { v: 2, algorithm: 'custom', program, nodes: 3 };
  const scene = { title: 'Broken', scenario, task: LESSON.scenes[1]?.task };
  const files = { 'lesson.json': { ...LESSON, scenes: [scene] } };
  const { code, said } = await withProgramsAllowed(() => runLesson(['lesson.json'], files));
  expect(code).toBe(14);
  expect(said).toContain('The program has an error. Line 4');
});

it("reports a template's spread of answers, and one student's instance", async () => {
  const ask = { text: 'Who succeeds {{down}}?', answer: { type: 'node', of: 'leader' } };
  const scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 3,
    timing: 'textbook',
    initial: { leader: 'n3', down: ['n3'] },
  };
  const files = {
    a: { ...LESSON, scenes: [{ title: 'Bully', scenario, vary: { starters: 1 }, ask }] },
  };
  const [template] = JSON.parse((await runLesson(['a'], files)).out).scenes;
  expect(template.template).toMatchObject({
    instances: 100,
    answers: [{ answer: 'n2', count: 100 }],
  });
  expect(template.warnings[0]).toContain('easy to guess');
  const { code, out } = await runLesson(['a', '--student', '007'], files);
  expect([code, JSON.parse(out)]).toMatchObject([
    0,
    {
      studentId: '007',
      scenes: [{ question: 'Who succeeds n3?', answer: { type: 'node', value: 'n2' } }],
    },
  ]);
  expect(out).toContain('Node n1 notices the crash and starts an election.');
});

it('records the variants of new homework, and refuses homework that may be handed out', async () => {
  const scenes = [{ title: 'Q', scenario: 'bully/cs425', vary: { starters: 1 } }];
  const old = { v: 1, title: 'T', mode: 'homework', scenes };
  const argv = 'lesson in.json --student 7 --record out.json'.split(' ');
  expect(await runCli(argv, { 'in.json': old })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('gives every student new variants'),
    written: [],
  });
  const first = await runCli(argv, { 'in.json': { ...old, variants: {} } });
  expect(first.stderr).toContain('not recorded yet');
  const again = await runCli(argv, { 'in.json': JSON.parse(first.written.join('')) });
  expect(again).toMatchObject({ code: 0, stdout: first.stdout, written: first.written });
  expect(again.stderr).not.toContain('not recorded yet');
});

it('reports a range that ends early, also when grading, and corrects it', async () => {
  const { scenario, stop } = await recordCrashAtStop();
  const ask = { text: 'Who leads?', answer: { type: 'node', of: 'leader' } };
  const scenes = [{ title: 'Q', scenario, until: { atMs: (stop.us - 1) / 1000 }, ask }];
  const submission = formatSubmissionFile({ v: 1, lesson: 'Old', studentId: '7', answers: [] });
  const files = {
    'old.json': { v: 1, title: 'Old', mode: 'homework', scenes },
    'answer.txt': submission.trim().split('\n').at(-1),
  };
  const hint = expect.stringMatching(/Q: The answer key is wrong.*--correct/) as string;
  expect(await runCli(['lesson', 'old.json'], files)).toMatchObject({ code: 14, stderr: hint });
  expect(await runCli(['grade', 'old.json', 'answer.txt'], files)).toMatchObject({ stderr: hint });
  const { code, written } = await runCli(['lesson', 'old.json', '--correct', 'new.json'], files);
  expect(code).toBe(0);
  const report = await runCli(['lesson', 'new.json'], { 'new.json': JSON.parse(written.join('')) });
  expect(JSON.parse(report.stdout)).toMatchObject({ scenes: [{ answer: { value: 'n3' } }] });
});
