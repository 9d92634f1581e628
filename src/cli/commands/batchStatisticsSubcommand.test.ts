/**
 * Tests the `lab` subcommand. Each row must be reproducible with `run --seed`, and the report must
 * be byte-identical across thread counts and shards.
 *
 * @module-tag full
 */
import { execFile } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { findParallel } from '../../../scripts/lib/gnuParallel.mjs';
import { ROOT, buildCliIfStale } from '../../../scripts/lib/project.mjs';
import type { BatchStatisticsReport } from '../../experiments/statistics';
import type { Scenario } from '../../scenario/types';
import type { Summary } from '../../session/runSummary';
import type { CliIo } from '../stdioAndFileAccess';
import { runCommandLine } from '../commandLineProgram';

const CRASH = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: 'unused',
  commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  untilMs: 2000,
};

/** Runs the CLI in the current thread with this scenario as its input. */
async function runInMemory(argv: readonly string[], document: object = CRASH) {
  const out: string[] = [];
  const said: string[] = [];
  const csv: string[] = [];
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: () => Promise.resolve(new TextEncoder().encode(JSON.stringify(document))),
    lines: (path) =>
      path.startsWith('/nowhere/')
        ? Promise.reject(new Error('no such folder'))
        : Promise.resolve({
            line: (text) => Promise.resolve(void csv.push(text)),
            write: () => Promise.reject(new Error('Unexpected binary output')),
            close: () => Promise.resolve(),
          }),
  };
  const code = await runCommandLine(argv, io);
  return { code, out: out.join(''), said: said.join('\n'), csv };
}

async function lab(options: readonly string[], document: object = CRASH) {
  const outcome = await runInMemory(['lab', '-', '--jobs', '1', ...options], document);
  return { ...outcome, report: JSON.parse(outcome.out) as BatchStatisticsReport };
}

describe('lab', () => {
  it('says if the real system may behave differently', async () => {
    const commands = [{ atMs: 30_000, do: 'crash', node: 'leader' }];
    const consul = { v: 2, algorithm: 'consul', nodes: 2, commands, untilMs: 40_000 };
    expect((await lab(['--runs', '2'], consul)).said).toMatch(
      /may behave differently.* health check/,
    );
  });

  it('reports each run as `run` does with the same seed', async () => {
    const { code, said, report } = await lab(['--runs', '20', '--first-seed', '7']);
    expect([code, said]).toEqual([0, '']);
    expect(report.runs).toBe(20);
    expect(report.unfinished).toBe(0);
    expect(report.perRun.map(({ seed }) => seed)).toEqual(
      Array.from({ length: 20 }, (_, n) => String(7 + n)),
    );
    const row = report.perRun[4];
    const single = await runInMemory(['run', '-', '--seed', '11']);
    const { traceHash, elections } = JSON.parse(single.out) as {
      traceHash: string;
      elections: readonly { protocolMessages?: object }[];
    };
    const { protocolMessages, ...election } = elections.at(-1) ?? {};
    expect(protocolMessages).toHaveProperty('RequestVote');
    expect(row).toMatchObject({ seed: '11', traceHash, ...election });
    const { electedMs, rounds } = report.measures;
    expect(electedMs.min).toBeGreaterThan(75);
    expect(electedMs.p50).toBeLessThan(electedMs.p95 ?? 0);
    expect(rounds.mean).toBeGreaterThanOrEqual(1);
  });

  it('measures the requested election and counts unfinished ones', async () => {
    const all = await lab(['--runs', '3', '--election', 'all']);
    expect(all.report.perRun).toHaveLength(6);
    const none = await lab(['--runs', '3', '--election', '3']);
    expect(none).toMatchObject({ code: 0, report: { unfinished: 3 } });
    expect(none.report.measures.electedMs.mean).toBeNull();
    expect(none.said).toBe('The requested election did not occur in 3 of 3 runs.');
    const short = await lab(['--runs', '3', '--until', '1050']);
    expect(short.report.unfinished).toBe(3);
    expect(short.report.perRun[0]?.startMs).toBe(1000);
  });

  it('reports the runs in which a command was skipped', async () => {
    const commands = [1000, 1001].map((atMs) => ({ atMs, do: 'crash', node: 'leader' }));
    const { said, report } = await lab(['--runs', '3'], { ...CRASH, commands });
    expect(said).toContain('A command was skipped in 3 of 3 runs.');
    expect(report.perRun[0]?.skippedCommands).toBe(1);
  });

  it('distinguishes a surviving leader from an election without a winner', async () => {
    const crash = (node: readonly string[]) => ({
      ...CRASH,
      commands: [{ atMs: 1000, do: 'crash', node }],
    });
    const survived = await lab(['--runs', '3'], crash(['follower']));
    expect(survived.said).toBe('');
    expect(survived.report.measures.afterFault?.outageMs.max).toBe(0);
    expect(survived.report.outcomes).toMatchObject({ leaderSurvived: 3, noLeader: 0 });
    expect(survived.report.measures.electedMs).toMatchObject({ p50: null, neverRecovered: 0 });

    const lost = await lab(['--runs', '3', '--csv', 'out.csv'], crash(['leader', 'any', 'any']));
    expect(lost.said).toContain('There was no working leader at the end in 3 of 3 runs.');
    expect(lost.report.outcomes).toMatchObject({ leaderSurvived: 0, noLeader: 3 });
    expect(lost.report.measures.outageMs).toMatchObject({ p50: null, neverRecovered: 3 });
    expect(lost.csv[0]).toContain(',outcome,outageMs,twoActiveLeadersMs,ongoing,');
    expect(lost.csv[1]).toMatch(/,noLeader,[\d.]+,0,outageMs,/);
  });

  it('reports no downtime when only a partitioned follower looks for a leader', async () => {
    const commands = [{ atMs: 1000, do: 'partition', groups: [['follower'], ['rest']] }];
    const { outcomes, measures } = (await lab(['--runs', '2'], { ...CRASH, commands })).report;
    expect(outcomes.leaderSurvived).toBe(2);
    expect(measures.afterFault?.outageMs).toMatchObject({ max: 0, neverRecovered: 0 });
    expect(measures.electedMs).toMatchObject({ min: null, neverRecovered: 2 });
  });

  it.each([
    ['register', 'unavailableMs', 'raft', ['leader', 'any', 'any']],
    ['orchestrator', 'apiDownMs', 'raft', ['rest']],
  ])('reports an outage of the %s that never ends', async (kind, metric, algorithm, node) => {
    const healthy = { ...CRASH, algorithm, workload: { kind }, commands: [], untilMs: 4000 };
    const broken = { ...healthy, commands: [{ atMs: 1000, do: 'crash', node }] };
    const measureOn = async (document: object) =>
      (await lab(['--runs', '1'], document)).report.measures.workload?.[metric];
    expect(await measureOn(healthy)).toMatchObject({ neverRecovered: 0 });
    expect(await measureOn(broken)).toMatchObject({ p50: null, neverRecovered: 1 });
  });

  it('defaults to the election after the first fault, unless --election is given', async () => {
    const twice = {
      ...CRASH,
      commands: [...CRASH.commands, { atMs: 1700, do: 'crash', node: 'leader' }],
      untilMs: 3000,
    };
    const getStartTimes = async (options: readonly string[], document: object) => {
      const { out, report } = await lab(['--runs', '4', ...options], document);
      const { election } = JSON.parse(out) as { readonly election: string };
      return [election, ...new Set(report.perRun.map(({ startMs }) => startMs))];
    };
    expect(await getStartTimes([], twice)).toEqual(['fault', 1000]);
    expect(await getStartTimes(['--election', 'fault'], twice)).toEqual(['fault', 1000]);
    expect(await getStartTimes(['--election', 'last'], twice)).toEqual(['last', 1700]);
    expect(await getStartTimes([], { ...CRASH, commands: [] })).toEqual(['last', 0]);
  });

  it('includes workload metrics in the statistics and the CSV', async () => {
    const paying = { ...CRASH, workload: { kind: 'payments' } };
    const { report, csv } = await lab(['--runs', '6', '--csv', 'out.csv'], paying);
    const { workload = {} } = report.measures;
    const charges = report.perRun.map((row) => row.workload?.['charges'] ?? NaN);
    expect(Object.keys(workload)).toEqual(Object.keys(report.perRun[0]?.workload ?? {}));
    expect(workload['charges']).toMatchObject({
      min: Math.min(...charges),
      max: Math.max(...charges),
      mean: charges.reduce((sum, one) => sum + one, 0) / 6,
    });
    const [head = '', ...lines] = csv.map((line) => line.split(','));
    expect(new Set(head).size).toBe(head.length);
    const column = head.indexOf('charges');
    expect(lines.map((cells) => Number(cells[column]))).toEqual(charges);
  });

  it('checks properties with --claims and agrees with `run` on the violations', async () => {
    const partitioned = {
      v: 2,
      algorithm: 'bully',
      nodes: 3,
      untilMs: 4000,
      commands: [{ atMs: [1, 3000], do: 'partition', groups: [['n1'], ['rest']], id: 'cut' }],
      network: { loss: 0.05 },
    };
    const unchecked = await lab(['--runs', '8'], partitioned);
    expect(unchecked.report.claims).toBeUndefined();
    const { code, report } = await lab(['--runs', '8', '--claims'], partitioned);
    expect(code).toBe(0);
    expect(report.perRun).toEqual(unchecked.report.perRun);
    const seedsByProperty = new Map<string, string[]>();
    for (const { seed } of report.perRun) {
      const { out } = await runInMemory(['run', '-', '--seed', seed], partitioned);
      const { properties } = JSON.parse(out) as Summary;
      for (const { id, verdict } of properties) {
        if (verdict !== 'holds')
          seedsByProperty.set(id, [...(seedsByProperty.get(id) ?? []), seed]);
      }
    }
    const { claims = [] } = report;
    expect(seedsByProperty.size).toBeGreaterThan(0);
    expect(claims.length).toBeGreaterThan(seedsByProperty.size);
    for (const { id, broken, lessons, firstSeed } of claims) {
      const seeds = seedsByProperty.get(id) ?? [];
      expect([id, broken, lessons, firstSeed]).toEqual([
        id,
        seeds.length,
        seeds.length,
        seeds[0] ?? null,
      ]);
    }
  });

  it('varies the fault time over one routine interval, reproducibly with `run`', async () => {
    const bully = { ...CRASH, algorithm: 'bully', nodes: 3, untilMs: 3000 };
    const { report, out } = await lab(['--runs', '12', '--vary'], bully);
    const { scenario } = JSON.parse(out) as { readonly scenario: Scenario };
    expect(scenario.shiftMs).toEqual([0, 1000]);
    const starts = report.perRun.map(({ startMs }) => startMs ?? 0);
    expect(Math.max(...starts) - Math.min(...starts)).toBeGreaterThan(500);
    const again = await runInMemory(['run', '-', '--seed', '9'], scenario);
    const { traceHash } = JSON.parse(again.out) as Summary;
    expect(traceHash).toBe(report.perRun[8]?.traceHash);
    const fixedShift = await lab(['--runs', '3', '--vary'], { ...bully, shiftMs: 0 });
    expect(fixedShift.report.perRun.map(({ startMs }) => startMs)).toEqual([1000, 1000, 1000]);
  });

  it('writes the rows as CSV', async () => {
    const { csv, report } = await lab(['--runs', '3', '--csv', 'out.csv']);
    expect(csv).toHaveLength(4);
    expect(csv[0]).toMatch(/^seed,traceHash,startMs,/);
    expect(csv[2]?.startsWith(`2,${report.perRun[1]?.traceHash},1000,`)).toBe(true);
  });

  it.each([
    [[], /^'lab' requires --runs <n>/],
    [['--runs', '0'], /^--runs must be an integer from 1 to 200000, not '0'\.$/],
    [['--runs', '1.5'], /^--runs must be an integer/],
    [['--runs', '3', '--jobs', '0'], /^--jobs must be an integer from 1 to 64, not '0'\.$/],
    [['--runs', '3', '--first-seed', '-1'], /^--first-seed must be an integer .* not '-1'/],
    [
      ['--runs', '3', '--election', 'best'],
      /^--election must be fault, first, last, all or a number/,
    ],
    [['--runs', '3', '--claims=yes'], /^Option '--claims' does not take a value\./],
    [['--runs', '3', '--election', '0'], /^--election must be/],
    [['--runs', '3', '--shard', '3/2'], /^--shard must have the form i\/n/],
    [
      ['--runs', '3', '--shard', '1/4'],
      /^--shard 1\/4 requires at least 4 runs, but --runs is 3\.$/,
    ],
    [['--runs', '3', '--csv', '/nowhere/x'], /^Cannot write \/nowhere\/x: no such folder/],
  ])('reports a usage error for %j', async (options, pattern) => {
    const { code, out, said } = await runInMemory(['lab', '-', ...options]);
    expect([code, out]).toEqual([1, '']);
    expect(said).toMatch(pattern);
  });

  it('rejects an invalid scenario', async () => {
    const { code, said } = await runInMemory(['lab', '-', '--runs', '3'], { ...CRASH, nodes: 0 });
    expect(code).toBe(2);
    expect(said).toMatch(/nodes: 0 is too small/);
  });
});

/**
 * A wrapper script that forwards its arguments, but kills the CLI the first time that it runs shard
 * 2.
 */
const createKillOnceScript = (command: string): string => `#!/bin/sh
${command} "$@" & pid=$!
case "$*" in *' 2/3') [ -e killed ] || { touch killed; kill -9 $pid; } ;; esac
wait $pid
`;

describe('lab on threads', () => {
  let file = '';
  beforeAll(async () => {
    file = await buildCliIfStale();
  });

  async function labOnThreads(workers: number): Promise<string> {
    const argv = [file, 'lab', '-', '--runs', '90', '--jobs', String(workers)];
    const running = promisify(execFile)(process.execPath, argv, { maxBuffer: 1 << 26 });
    running.child.stdin?.end(JSON.stringify(CRASH));
    const { stdout } = await running;
    return stdout;
  }

  /** The unsharded report, computed once and shared by the tests. */
  let one: Promise<string> | undefined;

  it('prints the same report with one thread and with three', async () => {
    one ??= labOnThreads(1);
    expect((JSON.parse(await one) as BatchStatisticsReport).perRun).toHaveLength(90);
    expect(await labOnThreads(3)).toBe(await one);
  });

  /**
   * Runs the commands from docs/reference/experiments.md with fewer runs. Shard 2 is killed on its first
   * attempt.
   */
  const name =
    'prints the same in shards, one of which is killed and run again (needs GNU parallel)';
  it.skipIf(findParallel() === null)(name, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'conclave-shards-'));
    const shell = (line: string) => promisify(execFile)('sh', ['-c', line], { cwd: folder });
    try {
      writeFileSync(join(folder, 'scenario.json'), JSON.stringify(CRASH));
      writeFileSync(
        join(folder, 'command'),
        createKillOnceScript(`'${process.execPath}' '${file}'`),
      );
      chmodSync(join(folder, 'command'), 0o755);
      const page = readFileSync(join(ROOT, 'docs/reference/experiments.md'), 'utf8');
      const [run = '', again = '', merge = ''] = (/```bash\n(seq [^`]*)```/.exec(page)?.[1] ?? '')
        .replaceAll('conclave', './command')
        .replaceAll('examples/leader-crash.json', 'scenario.json')
        .replaceAll('100000', '90')
        .replaceAll('40', '3')
        .split('\n');
      await expect(shell(run)).rejects.toThrow(/^Command failed: sh -c seq /);
      await expect(shell(merge)).rejects.toThrow(/shard-2\.json is truncated/);
      await shell(again);
      await shell(merge);
      one ??= labOnThreads(1);
      expect(readFileSync(join(folder, 'report.json'), 'utf8')).toBe(await one);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
