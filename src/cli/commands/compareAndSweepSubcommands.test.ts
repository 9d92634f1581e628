/** Tests the `compare` and `sweep` subcommands, from arguments to exit code. */
import { describe, expect, it } from 'vitest';
import type { ClusterComparisonReport } from '../../experiments/clusterComparison';
import type { MetricDistribution } from '../../experiments/statistics';
import type { Summary } from '../../session/runSummary';
import type { CliIo } from '../stdioAndFileAccess';
import { runCommandLine } from '../commandLineProgram';

const CRASH = [{ atMs: 500, do: 'crash', node: 'leader' }];
const EXERCISE = {
  v: 2,
  algorithm: 'raft',
  timing: 'textbook',
  initial: { leader: 'n3', down: ['n3'] },
};
const FILES: { readonly [name: string]: object } = {
  'bully.json': { v: 2, algorithm: 'bully', nodes: 3, commands: CRASH },
  'raft.json': { v: 2, algorithm: 'raft', nodes: 3 },
  // This cluster takes seconds to elect its first leader.
  'slow.json': { v: 2, algorithm: 'raft', nodes: 3, params: { electionTimeoutMs: [3000, 4000] } },
  'named.json': { v: 2, algorithm: 'raft', nodes: 4, commands: [{ ...CRASH[0], node: 'n4' }] },
  'raft-n1.json': {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    initial: { leader: 'n1' },
    commands: [{ ...CRASH[0], node: 'n1' }],
  },
  'bully-n1.json': { v: 2, algorithm: 'bully', nodes: 3, initial: { leader: 'n1' } },
  'slow-n1.json': {
    v: 2,
    algorithm: 'raft',
    nodes: [{ id: 'n1', params: { electionTimeoutMs: 5000 } }, 'n2', 'n3'],
    initial: { leader: 'n1' },
  },
  'forced.json': { ...EXERCISE, nodes: 3, commands: [{ atMs: 0, do: 'timeout', node: 'n1' }] },
  'timed.json': {
    ...EXERCISE,
    nodes: [{ id: 'n1', params: { electionTimeoutMs: 5 } }, 'n2', 'n3'],
  },
  'etcd.json': { v: 2, algorithm: 'etcd', nodes: 3 },
  // The leader stays established, but has no quorum.
  'paused.json': {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    commands: [{ atMs: 100, do: 'pause', node: ['follower', 'follower'] }],
  },
  // The master stays established while the lock has no holder.
  'primary.json': {
    v: 2,
    algorithm: 'chubby',
    nodes: 3,
    params: { sessionLeaseMs: 1200, lockDelayMs: 3000 },
    commands: [{ atMs: 2500, do: 'crash', node: 'c1' }],
  },
  'halves.json': {
    v: 2,
    algorithm: 'bully',
    nodes: 4,
    commands: [
      {
        atMs: 0,
        do: 'partition',
        groups: [
          ['n1', 'n2'],
          ['n3', 'n4'],
        ],
      },
    ],
  },
};

async function runInMemory(...argv: readonly string[]) {
  const out: string[] = [];
  const said: string[] = [];
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: (path) => Promise.resolve(new TextEncoder().encode(JSON.stringify(FILES[path]))),
    lines: () => Promise.reject(new Error('Unexpected write')),
  };
  const code = await runCommandLine(argv, io);
  return { code, out: out.join(''), said: said.join('\n') };
}

async function compare(...argv: readonly string[]) {
  const { code, out, said } = await runInMemory('compare', ...argv, '--jobs', '1');
  type Row = ClusterComparisonReport['clusters'][number]['perRun'][number] & {
    readonly link: string;
    readonly measuredLink: string;
  };
  type Cluster = Omit<ClusterComparisonReport['clusters'][number], 'perRun'> & {
    readonly perRun: Row[];
  };
  return { code, said, ...(JSON.parse(out) as { readonly clusters: readonly Cluster[] }) };
}

describe('compare', () => {
  it('injects the fault at the same time once all clusters have a leader, and links every row to its run', async () => {
    const { code, said, clusters } = await compare(
      'bully.json',
      'slow.json',
      '--runs',
      '4',
      '--vary',
    );
    expect([code, said]).toEqual([0, '']);
    expect(clusters.map(({ neverRecovered, unfinished }) => [neverRecovered, unfinished])).toEqual([
      [0, 0],
      [0, 0],
    ]);
    const [one, other] = clusters;
    for (const [index, row] of (one?.perRun ?? []).entries()) {
      const { startMs, shiftMs, untilMs, afterFault, endMs } = other?.perRun[index] ?? row;
      expect([row.startMs, row.shiftMs, row.untilMs]).toEqual([startMs, shiftMs, untilMs]);
      expect(startMs).toBeCloseTo(shiftMs + 500, 3);
      expect(shiftMs).toBeGreaterThan(3000);
      // The outage at startup does not count.
      expect(afterFault?.outageMs).toBeCloseTo(endMs! - startMs!, 3);
    }
    for (const row of clusters.flatMap(({ perRun }) => perRun.slice(0, 2))) {
      const { traceHash, elections } = JSON.parse(
        (await runInMemory('run', row.link)).out,
      ) as Summary;
      expect(traceHash).toBe(row.traceHash);
      expect(elections.at(-1)?.endMs).toBe(row.endMs);
    }
  });

  it('links every row to the run that it measures, also if an outage outlasts `untilMs`', async () => {
    const { clusters } = await compare('paused.json', 'raft.json', '--runs', '2');
    const rows = clusters.flatMap(({ perRun }) => perRun);
    expect(rows.some((row) => row.measuredUntilMs > row.untilMs)).toBe(true);
    for (const { measuredLink, afterFault, outageMs, twoActiveLeadersMs } of rows) {
      const replay = JSON.parse((await runInMemory('run', measuredLink)).out);
      expect(replay).toMatchObject({ afterFault, outageMs, twoActiveLeadersMs });
    }
  });

  it('does not censor an outage that ends after `untilMs`', async () => {
    const { clusters } = await compare('primary.json', 'primary.json', '--runs', '3', '--vary');
    const { perRun, measures } = clusters[0]!;
    expect(perRun.some((row) => row.measuredUntilMs > row.untilMs)).toBe(true);
    expect(perRun.flatMap(({ ongoing = [] }) => ongoing)).toEqual([]);
    expect(measures.outageMs?.max).toBe(Math.max(...perRun.map(({ outageMs }) => outageMs!)));
  });

  it('keeps the roles of an exercise', async () => {
    const { clusters, said } = await compare('forced.json', 'timed.json', '--runs', '1');
    expect(clusters[1]).toMatchObject({ scenario: EXERCISE, answer: { winner: 'n1' } });
    expect(said).toBe(
      'timed.json gets the initiators of forced.json, because none of its nodes starts at time 0.',
    );
  });

  it('keeps a leader whose own timeout prevents its election', async () => {
    const { clusters } = await compare('raft-n1.json', 'slow-n1.json', '--runs', '1');
    expect(clusters[1]?.scenario.initial).toEqual({ leader: 'n1' });
  });

  it('starts Bully under its highest ID and redirects a fault that names the leader', async () => {
    const { clusters, said } = await compare(
      'raft-n1.json',
      'bully-n1.json',
      'raft.json',
      '--runs',
      '3',
    );
    expect(said).toBe(
      'bully-n1.json starts with n3 as its leader, because bully would not elect n1.',
    );
    expect(clusters[1]?.perRun[0]).toMatchObject({ swapped: ['n1', 'n3'], winner: 'n2' });
    for (const row of clusters.flatMap(({ perRun }) => perRun)) {
      expect(row.afterFault?.outageMs).toBeGreaterThan(0);
      expect(JSON.parse((await runInMemory('run', row.link)).out)).toMatchObject({
        traceHash: row.traceHash,
      });
    }
  });

  it('stops waiting for a cluster that never recovers and reports it', async () => {
    const { clusters, said } = await compare('halves.json', 'halves.json', '--runs', '2');
    expect(clusters.map(({ neverRecovered }) => neverRecovered)).toEqual([2, 2]);
    expect(clusters[0]?.measures.afterFault?.twoActiveLeadersMs).toMatchObject({
      min: null,
      p50: null,
      neverRecovered: 2,
    });
    expect(clusters[0]?.perRun[0]?.afterFault?.twoActiveLeadersMs).toBeGreaterThan(5000);
    expect(said).toContain('halves.json: There were two active leaders at the end in 2 of 2');
    expect(said).toMatch(
      /^Note: The commands in halves\.json.*\nhalves\.json: There was no working leader at the end/,
    );
  });

  it('compares six clusters with the same failure detection', async () => {
    const { clusters } = await compare(
      'raft.json',
      ...Array(5).fill('bully.json'),
      '--runs',
      '1',
      '--detection',
      '600',
    );
    expect(clusters).toHaveLength(6);
    expect(clusters[0]?.scenario.params).toMatchObject({ electionTimeoutMs: [600, 900] });
    expect(clusters[5]?.scenario.params).toMatchObject({ pingEveryMs: 250 });
  });

  it.each([
    [
      ['raft.json', 'etcd.json', '--runs', '1', '--detection', '300'],
      1,
      /^etcd\.json cannot detect a failure in 300 ms\. Try --detection 3000/,
    ],
    [['bully.json'], 1, /^'compare' requires 2 to 6 scenarios, but got 1\.$/],
    [['bully.json', 'raft.json'], 1, /^'compare' requires --runs/],
    [
      ['named.json', 'raft.json', '--runs', '2'],
      2,
      /^raft\.json cannot be run with the faults .*"n4"/s,
    ],
  ])('rejects %j', async (argv, code, pattern) => {
    const outcome = await runInMemory('compare', ...argv);
    expect(outcome).toMatchObject({ code, out: '' });
    expect(outcome.said).toMatch(pattern);
  });
});

describe('sweep', () => {
  it('measures messages against the formulas in a sweep of the node count', async () => {
    const argv = ['sweep', 'bully.json', '--over', 'nodes=4', '--runs', '1', '--jobs', '1'];
    const { formulas } = JSON.parse((await runInMemory(...argv)).out) as { formulas: unknown };
    expect(formulas).toContainEqual(
      expect.objectContaining({
        text: 'n² − n − 1',
        points: [
          { n: 4, runs: 1, expected: 11, measured: { min: 11, mean: 11, max: 11 }, holds: true },
        ],
      }),
    );
  });

  const points = async (...argv: readonly string[]) => {
    const { code, out } = await runInMemory('sweep', ...argv, '--runs', '6', '--jobs', '1');
    const swept = JSON.parse(out) as {
      readonly points: readonly {
        readonly value: unknown;
        readonly scenario: object;
        readonly measures: { readonly [name: string]: MetricDistribution };
      }[];
    };
    return { code, points: swept.points };
  };

  it('reports split brain that never ends for each value', async () => {
    const { out, said } = await runInMemory(
      'sweep',
      'halves.json',
      '--over',
      'loss=0',
      '--runs',
      '2',
      '--jobs',
      '1',
    );
    expect(JSON.parse(out)).toMatchObject({
      points: [{ measures: { twoActiveLeadersMs: { p50: null, neverRecovered: 2 } } }],
    });
    expect(said).toContain('loss=0: There were two active leaders at the end in 2 of 2 runs.');
  });

  it('reports percentiles for each value of nodes, loss or a parameter', async () => {
    const nodes = await points('bully.json', '--over', 'nodes=3,6', '--until', '3000', '--vary');
    expect([nodes.code, nodes.points.map(({ value }) => value)]).toEqual([0, [3, 6]]);
    const [few, many] = nodes.points.map(({ measures }) => measures['messages']?.p50 ?? 0);
    expect(many).toBeGreaterThan(2 * (few ?? 0));
    const loss = await points('raft.json', '--over', 'loss=0,0.3', '--until', '3000');
    expect(loss.points[1]?.scenario).toMatchObject({ network: { loss: 0.3 } });
    const ranges = 'electionTimeoutMs=[150,300],[1000,1200]';
    const timeouts = await points('raft.json', '--over', ranges, '--until', '3000');
    const [short, long] = timeouts.points.map(({ measures }) => measures['outageMs']?.min ?? 0);
    expect(short).toBeLessThan(400);
    expect(long).toBeGreaterThan(1000);
  });

  it.each([
    [[], 1, /^'sweep' requires --over <name=a,b,c>\. For example: --over nodes=3,5,7$/],
    [['--over', 'nodes'], 1, /^--over must be a parameter name and a list of values/],
    [['--over', 'nodes=0'], 2, /^The scenario with nodes=0 .*too small/s],
    [['--over', 'colour=red'], 2, /^The scenario with colour="red" cannot be run/],
  ])('rejects %j', async (argv, code, pattern) => {
    const outcome = await runInMemory('sweep', 'raft.json', '--runs', '2', ...argv);
    expect(outcome).toMatchObject({ code, out: '' });
    expect(outcome.said).toMatch(pattern);
  });
});
