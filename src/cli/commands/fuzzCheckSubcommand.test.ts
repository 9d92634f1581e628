/**
 * Tests the `check` subcommand in the current thread: its output, its failure reports and its exit
 * codes.
 *
 * @module-tag full
 */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import type { SwarmFuzzReport, CountsByName } from '../../fuzz/swarmFuzzing';
import type { CliIo } from '../stdioAndFileAccess';
import { runCommandLine } from '../commandLineProgram';
import * as pool from '../workers/workerPool';

const LABELS: Record<string, string> = {
  crash: 'Internal error',
  nondeterminism: 'Nondeterminism',
  safety: 'Safety violation',
  liveness: 'Liveness violation',
  budget: 'Resource limit',
};

interface Outcome {
  readonly code: number;
  readonly reports: readonly SwarmFuzzReport[];
  readonly said: string;
}

async function check(...argv: readonly string[]): Promise<Outcome> {
  const out: string[] = [];
  const stderr: string[] = [];
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => stderr.push(line),
    read: () => Promise.reject(new Error('Unexpected read')),
    lines: () => Promise.reject(new Error('Unexpected write')),
  };
  const code = await runCommandLine(['check', ...argv], io);
  const text = out.join('');
  const reports = text === '' ? [] : (JSON.parse(text) as { swarm: SwarmFuzzReport[] }).swarm;
  return { code, reports, said: stderr.join('\n') };
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe('check', () => {
  it('fuzzes every algorithm and prints a report for each', async () => {
    // One run is enough to test the subcommand. `npm run test:deep` runs 2,000 per algorithm.
    const { code, reports, said: stderr } = await check('--runs', '1', '--jobs', '1');
    expect(code).toBe(0);
    expect(reports.map(({ algorithm }) => algorithm)).toEqual(
      algorithmRegistry.map(({ id }) => id),
    );
    for (const report of reports) {
      expect(report).toMatchObject({ runs: 1, firstSeed: 1, verdicts: { fine: 1 }, failures: [] });
      expect(report.hash).toMatch(/^[0-9a-f]{32}$/);
    }
    expect(stderr).toContain('raft: 1 run, 0 failed');
  });

  it('gives the same report for the same algorithm and first seed', async () => {
    const cliArgs = ['--runs', '3', '--algorithm', 'bully', '--first-seed', '40', '--jobs', '1'];
    const { code, reports } = await check(...cliArgs);
    expect(code).toBe(0);
    expect(reports).toMatchObject([{ algorithm: 'bully', firstSeed: 40, runs: 3 }]);
    expect((await check(...cliArgs)).reports).toEqual(reports);
  });

  it.each([
    ['crash', 10],
    ['safety', 11],
    ['liveness', 12],
    ['nondeterminism', 13],
    ['budget', 15],
  ])(
    'reports a %s failure with exit code %d and a command that reproduces it',
    async (verdict, code) => {
      const failure = {
        seed: '17',
        verdict,
        why: 'R1 at event 9, 12 ms: two leaders',
        link: '#s=abc',

        command: 'npm run -s sim -- check --first-seed 17',
        made: { engine: 1, algorithm: 1 },
      };
      const batch = {
        hashes: ['0'],
        events: 9,
        settled: [0.5],
        failures: [failure],
        verdicts: { [verdict]: 1 },
        lessons: {},
        seen: {},
      };
      vi.spyOn(pool, 'runJobsInWorkerPool').mockResolvedValue([batch]);
      const outcome = await check('--algorithm', 'raft', '--runs', '1');
      expect(outcome.code).toBe(code);
      expect(outcome.said).toMatch(/ with seed 17 \(engine \d+, raft \d+\): R1 at event 9/);
      expect(outcome.said).toContain(`  ${LABELS[verdict]} with seed 17`);
      expect(outcome.said).toContain('npm run -s sim -- check --first-seed 17');
      expect(outcome.said).toContain("npm run -s sim -- run '#s=abc'");
      expect(outcome.reports[0]?.failures).toEqual([failure]);
    },
  );

  it('exits 14 if the swarm has a coverage gap', async () => {
    const batch = {
      hashes: Array.from({ length: 200 }, String),
      events: 9,
      settled: [0.5],
      failures: [],
      verdicts: { fine: 200 },
      lessons: {},
      seen: { 'do:crash': 200 },
    };
    vi.spyOn(pool, 'runJobsInWorkerPool').mockResolvedValueOnce([batch]).mockResolvedValue([]);
    const outcome = await check('--algorithm', 'raft');
    expect(outcome.code).toBe(14);
    expect(outcome.said).toMatch(/Not covered: .*do:restart/);
    expect(outcome.reports[0]?.unseen).not.toContain('do:crash');
  });

  it('exits 12 if too many runs recover slowly', async () => {
    const settled = [
      ...Array.from({ length: 190 }, () => 1),
      ...Array.from({ length: 10 }, () => 20),
    ];
    const batch = {
      hashes: settled.map(String),
      events: 9,
      settled,
      failures: [],
      verdicts: { fine: 200 },
      lessons: {},
      seen: {},
    };
    vi.spyOn(pool, 'runJobsInWorkerPool').mockResolvedValueOnce([batch]).mockResolvedValue([]);
    expect((await check('--algorithm', 'raft')).code).toBe(12);
  });

  it('reports a fault experiment without its expected effect and exits 14', async () => {
    const batch = {
      hashes: ['0'],
      events: 9,
      settled: [0.5],
      failures: [],
      verdicts: { fine: 1 },
      lessons: {},
      seen: {},
    };
    const row = { id: 'T9', kind: 'TEACH', what: 'a fault', fault: 'it', with: 1, without: 0 };
    const rows = [{ ...row, seeds: 60, verdict: 'weak', why: 'seen in 1 of 60 seeds' }];
    const report = { algorithm: 'raft', seedsASide: 60, ok: false, rows };
    const jobs = vi.spyOn(pool, 'runJobsInWorkerPool');
    jobs.mockResolvedValueOnce([batch]).mockResolvedValueOnce([report]);
    const outcome = await check('--algorithm', 'raft', '--runs', '60', '--jobs', '1');
    expect(outcome.code).toBe(14);
    expect(outcome.said).toContain('T9 (weak): seen in 1 of 60 seeds');
    expect(jobs).toHaveBeenCalledWith(
      'teach',
      [{ algorithm: 'raft', seedsASide: 60 }],
      1,
      expect.anything(),
    );
  });

  it.each([
    { runs: 60, code: 0 },
    { runs: 499, code: 0 },
    { runs: 500, code: 14 },
  ])('exits $code if a coverage goal is not reached in $runs runs', async ({ runs, code }) => {
    const row = { id: 'rule:PV3', kind: 'REACH', seeds: runs, verdict: 'vacuous', why: 'not seen' };
    const report = { algorithm: 'raft', seedsASide: runs, ok: false, rows: [row] };
    vi.spyOn(pool, 'runJobsInWorkerPool').mockResolvedValueOnce([]).mockResolvedValueOnce([report]);
    const outcome = await check('--algorithm', 'raft', '--runs', String(runs));
    expect(outcome.code).toBe(code);
    expect(outcome.said).toContain('rule:PV3');
    expect(outcome.said).toContain('too few runs to judge coverage');
  });

  it.each([
    { runs: 200, code: 0 },
    { runs: 2000, code: 14 },
  ])('exits $code if $runs random runs miss one rule', async ({ runs, code }) => {
    const checkWith = (seen: CountsByName): Promise<Outcome> => {
      const hashes = Array.from({ length: runs }, String);
      const batch = {
        hashes,
        events: 9,
        settled: [0.5],
        failures: [],
        verdicts: { fine: runs },
        lessons: {},
        seen,
      };
      vi.spyOn(pool, 'runJobsInWorkerPool').mockResolvedValueOnce([batch]).mockResolvedValue([]);
      return check('--algorithm', 'raft', '--runs', String(runs));
    };
    const wanted = (await checkWith({})).reports[0]?.unseen ?? [];
    const rule = wanted.find((name) => name.startsWith('rule:'));
    const seen = Object.fromEntries(
      wanted.filter((name) => name !== rule).map((name) => [name, 1]),
    );
    const outcome = await checkWith(seen);
    expect(outcome.reports[0]?.unseen).toEqual([rule]);
    expect(outcome.code).toBe(code);
    expect(outcome.said.includes('too few runs to judge coverage')).toBe(code === 0);
  });

  it.each([
    [['--runs', '0'], /--runs must be an integer from 1/],
    [['--algorithm', 'tao'], /Unknown algorithm 'tao'\. Choose from: raft, bully, ring\b/],
    [['--jobs', 'x'], /--jobs must be an integer/],
    [['raft'], /Too many arguments for 'check'/],
  ])('rejects %j', async (argv, pattern) => {
    const { code, said: stderr } = await check(...argv);
    expect(code).toBe(1);
    expect(stderr).toMatch(pattern);
  });
});
