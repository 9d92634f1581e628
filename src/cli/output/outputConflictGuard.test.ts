/**
 * The CLI never overwrites a file that it reads, and never sends two outputs to one file. The tests need symbolic links.
 *
 * @module-tag full
 */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packScenarioFragment } from '../../scenario/links/shareLink';
import { runCommandLine } from '../commandLineProgram';
import { createOutputConflictGuard } from './outputConflictGuard';
import { createProcessIo } from '../stdioAndFileAccess';

const SCENARIO = '{"v": 2, "algorithm": "raft", "nodes": 3, "untilMs": 500}';

const folder = fs.mkdtempSync(join(tmpdir(), 'guard-'));
const inFolder = (name: string): string => join(folder, name);
const input = inFolder('scenario.json');
fs.writeFileSync(input, SCENARIO);
const inputFile = fs.openSync(input, 'r');
const stdoutFile = fs.openSync(inFolder('stdout.txt'), 'w');

beforeAll(() => {
  fs.symlinkSync(input, inFolder('symbolic.json'));
  fs.linkSync(input, inFolder('hard.json'));
  fs.symlinkSync(folder, inFolder('folder'));
});

afterAll(() => {
  fs.closeSync(inputFile);
  fs.closeSync(stdoutFile);
  fs.rmSync(folder, { recursive: true });
});

async function runCli(...argv: string[]): Promise<{ code: number; stderr: string }> {
  const stderr: string[] = [];
  const io = {
    ...createProcessIo(folder),
    out: () => undefined,
    log: (line: string) => stderr.push(line),
  };
  return { code: await runCommandLine(argv, io), stderr: stderr.join('\n') };
}

describe.each([
  ['run', ['--trace']],
  ['lab', ['--runs', '1', '--jobs', '1', '--csv']],
  ['picture', ['--out']],
  ['events', ['--out']],
])('%s', (subcommand, options) => {
  it.each([
    ['the same path', input, input],
    ['a relative path', input, `./${relative('.', input)}`],
    ['a symbolic link as output', input, inFolder('symbolic.json')],
    ['a symbolic link as input', inFolder('symbolic.json'), input],
    ['a hard link', input, inFolder('hard.json')],
    ['a linked folder', input, inFolder('folder/scenario.json')],
  ])('refuses to overwrite its input through %s', async (_, source, output) => {
    expect(await runCli(subcommand, source, ...options, output)).toEqual({
      code: 1,
      stderr: `Cannot write ${output}: it is the same file as the input ${source}. Choose a different output file.`,
    });
    expect(fs.readFileSync(output, 'utf8')).toBe(SCENARIO);
  });

  it('overwrites another file, even one with the same content', async () => {
    const output = inFolder(`${subcommand}.out`);
    fs.writeFileSync(output, SCENARIO);
    expect((await runCli(subcommand, input, ...options, output)).code).toBe(0);
    expect(fs.readFileSync(output, 'utf8')).not.toBe(SCENARIO);
  });
});

it('grade --out overwrites neither the lesson nor the answers', async () => {
  const scenario = { v: 2, algorithm: 'raft', nodes: 3 };
  const task = { text: 'Crash a node.', goal: { when: 'leaderless', forMs: 50 } };
  const lesson = inFolder('lesson.json');
  const answers = inFolder('answers.txt');
  fs.writeFileSync(
    lesson,
    JSON.stringify({ v: 1, title: 'L', scenes: [{ title: 'T', scenario, task }] }),
  );
  fs.writeFileSync(
    answers,
    packScenarioFragment(JSON.stringify({ scenario, made: { engine: 1, algorithm: 1 } })),
  );
  for (const output of [lesson, answers]) {
    const before = fs.readFileSync(output, 'utf8');
    const { code, stderr } = await runCli('grade', lesson, answers, '--out', output);
    expect(stderr).toContain('same file as the input');
    expect(code).toBe(1);
    expect(fs.readFileSync(output, 'utf8')).toBe(before);
  }
});

describe('the file guard', () => {
  it('refuses two outputs that name one new file', () => {
    const guard = createOutputConflictGuard(stdoutFile);
    guard.addOutput(inFolder('new.csv'));
    expect(() => guard.addOutput(inFolder('folder/new.csv'))).toThrow('same file as the output');
  });

  it('refuses an input that was opened as an output before', () => {
    const guard = createOutputConflictGuard(stdoutFile);
    guard.addOutput(inFolder('hard.json'));
    expect(() => guard.addInput(inputFile, 'on stdin')).toThrow('same file as the output');
  });

  it('refuses an output to which stdout is redirected, unless it replaces stdout', () => {
    const guard = createOutputConflictGuard(stdoutFile);
    const path = inFolder('stdout.txt');
    expect(() => guard.addOutput(path)).toThrow('stdout is redirected');
    expect(() => guard.addOutput(path, { replacesStdout: true })).not.toThrow();
  });

  it('refuses an input to which stdout is redirected', () => {
    expect(() => createOutputConflictGuard(inputFile).addInput(inputFile, input)).toThrow('stdout');
  });
});
