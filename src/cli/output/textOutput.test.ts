/**
 * Tests the CLI's human-readable output: help, library IDs, summaries, the narrated log and the
 * progress bar.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Summary } from '../../session/runSummary';
import { formatProgressBar } from './progressBar';
import { SUBCOMMANDS } from '../commands/subcommandDefinitions';
import { runCli } from '../testing/runCli';
import { formatMs } from './terminalFormatting';

const CRASH = {
  v: 2,
  algorithm: 'raft',
  nodes: 3,
  commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  untilMs: 2000,
};
const SCENE = { title: 'Only scene', scenario: CRASH, say: 'Watch.' };
const FILES = { 'a.json': CRASH, 'lesson.json': { v: 1, title: 'Crash', scenes: [SCENE] } };

async function runOnTerminal(argv: readonly string[]) {
  const statuses: string[] = [];
  const result = await runCli(argv, FILES, {
    columns: 100,
    setStatus: (text) => statuses.push(text),
  });
  return { ...result, statuses };
}

describe('help', () => {
  it.each([[], ...SUBCOMMANDS.map(({ name }) => [name])].map((words) => [words]))(
    'for %j fits 100 columns and has examples',
    async (words) => {
      const { code, stdout, stderr } = await runCli([...words, '--help']);
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).toMatch(/\nExamples:\n {2}npm run -s sim -- \w/);
      expect(stdout.split('\n').filter((line) => line.length > 100)).toEqual([]);
      expect((await runCli(['help', ...words])).stdout).toBe(stdout);
      expect((await runCli([...words, '--runs', '-h'])).stdout).toBe(stdout);
    },
  );

  it('agrees with the reference on subcommands and options', () => {
    const reference = readFileSync(
      new URL('../../../docs/reference/cli.md', import.meta.url),
      'utf8',
    );
    for (const { name, options } of SUBCOMMANDS) {
      expect(reference).toContain(`\n## ${name}\n`);
      for (const [syntax] of options) expect(reference).toContain(`\`${syntax}\``);
    }
  });
});

describe('library IDs', () => {
  it('run the same scenario as the file that `open` prints', async () => {
    const file: unknown = JSON.parse((await runCli(['open', 'raft/split-vote'])).stdout);
    const byId = await runCli(['run', 'raft/split-vote']);
    expect(byId.code).toBe(0);
    expect(byId.stdout).toBe((await runCli(['run', 'b.json'], { 'b.json': file })).stdout);
  });

  it('yield to a file with the same name', async () => {
    const files = { 'raft/split-vote': CRASH, raft: FILES['lesson.json'] };
    expect(JSON.parse((await runCli(['run', 'raft/split-vote'], files)).stdout)).toMatchObject({
      endMs: 2000,
    });
    expect(JSON.parse((await runCli(['lesson', 'raft'], files)).stdout)).toMatchObject({
      title: 'Crash',
    });
  });

  it('name lessons for `lesson` and `grade`', async () => {
    expect(JSON.parse((await runCli(['lesson', 'bully'])).stdout)).toMatchObject({ holds: true });
    const { link } = JSON.parse((await runCli(['link', 'a.json'], FILES)).stdout) as {
      link: string;
    };
    const graded = await runCli(['grade', 'bully', 'answers', '--format', 'text'], {
      answers: `Ada ${link}`,
    });
    expect(graded.stdout).toMatch(/^Student +Task +Result\n.*Ada.*not solved/);
  });

  it('are listed', async () => {
    const { scenarios, lessons } = JSON.parse((await runCli(['list', 'raft'])).stdout) as Record<
      string,
      { id: string }[]
    >;
    expect(scenarios?.map(({ id }) => id)).toContain('raft/split-vote');
    expect(lessons?.map(({ id }) => id)).toEqual(['raft']);
  });
});

describe('summaries', () => {
  it.each([
    ['run a.json', /No working leader +[\d.]+ ms/],
    ['lab a.json --runs 3 --jobs 1', /Median.*\nNo working leader \(ms\) +\d/],
    [
      'lab a.json --runs 3 --jobs 1 --until 1010',
      /No working leader \(ms\) +unfinished.*There was no working leader at the end in 3 of 3/s,
    ],
    [
      'compare a.json a.json --runs 2 --jobs 1',
      /No working leader \(ms\).*\na\.json +[\d.]+ \/ [\d.]+ +0 \//,
    ],
    ['sweep a.json --over nodes=3,5 --runs 2 --jobs 1', /\n3 +\d.*\n5 +\d/],
    ['check --algorithm raft --runs 1', /\nraft +1 +0 /],
    ['lesson lesson.json', /1 of 1 scene passed\n\nok +1\. Only scene/],
    ['link a.json', /^#s=[\w-]+\n$/],
    ['open a.json', /1,000 ms +crash node="leader"/],
    ['list course', /^Lessons:\n +course\/1-start-here /],
    [
      'algorithms',
      /^Five ways to elect a leader:\n +bully +Bully.* chubby +Chubby voting.*"clients":0/ms,
    ],
    ['describe raft', /electionTimeoutMs .*raft\/split-vote/s],
  ])(
    'of `%s` follow the JSON on a terminal, and replace it with --format text',
    async (line, pattern) => {
      const argv = line.split(' ');
      const piped = await runCli(argv, FILES);
      const terminal = await runOnTerminal(argv);
      const text = await runCli([...argv, '--format', 'text'], FILES);
      expect(text.stdout).toMatch(pattern);
      expect(terminal.stdout).toBe(piped.stdout);
      expect(piped.stderr).not.toMatch(pattern);
      expect(`${terminal.stderr}\n`).toBe(`${text.stderr}${text.stderr && '\n'}\n${text.stdout}`);
    },
  );

  it('of `merge` and `lab` are the same', async () => {
    const argv = ['lab', 'a.json', '--runs', '2', '--jobs', '1'];
    const report: unknown = JSON.parse((await runCli(argv, FILES)).stdout);
    const merged = await runCli(['merge', 'report', '--format', 'text'], { report });
    expect(merged.stdout).toBe((await runCli([...argv, '--format', 'text'], FILES)).stdout);
  });

  it('list the commands that had no effect', async () => {
    const commands = [{ atMs: 1000, do: 'request', node: 'follower', op: { get: 'x' } }];
    const { stdout } = await runCli(['run', 'a.json', '--format', 'text'], {
      'a.json': { ...CRASH, commands },
    });
    expect(stdout).toMatch(/Commands that had no effect:\n +commands\[0\] +.*not the leader/);
  });

  it('show the numbers of the JSON report', async () => {
    const { stdout, stderr } = await runOnTerminal(['run', 'a.json']);
    const { outageMs, leaders } = JSON.parse(stdout) as Summary;
    expect(stderr).toContain(`No working leader   ${formatMs(outageMs)}`);
    expect(stderr).toContain(
      `${leaders[1]?.leader}    from ${formatMs(leaders[1]?.fromMs ?? 0)} to 1,000 ms`,
    );
  });
});

describe('the narrated log', () => {
  const narrate = async (...options: string[]): Promise<string[]> =>
    (await runCli(['events', 'a.json', '--format', 'text', ...options], FILES)).stdout
      .trimEnd()
      .split('\n');

  it('covers the entire run in order, and includes heartbeats only with --all', async () => {
    const lines = await narrate();
    for (const line of lines) expect(line).toMatch(/^ *\d+\.\d ms {2}[^{}]+$/);
    const times = lines.map((line) => parseFloat(line));
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect([times[0], times.at(-1)]).toEqual([0, 2000]);
    expect(lines).toContainEqual(expect.stringMatching(/^1000\.0 ms .*crash/));
    expect((await narrate('--all')).length).toBeGreaterThan(2 * lines.length);
  });

  it('can be limited to a time range', async () => {
    const lines = await narrate('--from', '1000', '--to', '1100');
    expect(lines[0]).toMatch(/^1000\.0 ms .*crash/);
    expect(parseFloat(lines.at(-1) ?? '')).toBeLessThanOrEqual(1100);
    expect((await narrate('--to', '10'))[0]).toMatch(/^ *0\.0 ms /);
  });
});

describe('the progress bar', () => {
  it('shows the count and the remaining time', () => {
    expect(formatProgressBar(500, 2000, 'runs', 30_000)).toBe(
      '[#####---------------] 500/2,000 runs, about 1m 30s left',
    );
  });

  it('counts the runs of all sweep values together, and is erased at the end', async () => {
    const { statuses } = await runOnTerminal(
      'sweep a.json --over nodes=3,5 --runs 2 --jobs 1'.split(' '),
    );
    // Raft’s formula adds one run for each value.
    expect(statuses[1]).toMatch(/ 1\/6 runs, about \d+s left$/);
    expect(statuses.indexOf('')).toBe(statuses.length - 1);
  });
});
