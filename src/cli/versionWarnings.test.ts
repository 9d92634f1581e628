/** The CLI warns about scenarios that another version saved, and records the versions in what it writes. */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { packScenarioFragment } from '../scenario/links/shareLink';
import { getCurrentVersions } from '../scenario/versions/simulatorVersions';
import { runCli } from './testing/runCli';

const SCENARIO = { v: 2, algorithm: 'raft', nodes: 3, untilMs: 600 };
const NOW = getCurrentVersions(raft);
const OLDER = { ...NOW, algorithm: 1 };
const CORRECTED = `the raft algorithm (version 1, now ${raft.version}) has been corrected`;
const ONE_RUN = ['--runs', '1', '--jobs', '1'];

const FILES = {
  'handwritten.json': SCENARIO,
  'current.json': { ...SCENARIO, made: NOW },
  'older.json': { ...SCENARIO, made: OLDER },
  'format1.json': { ...SCENARIO, v: 1 },
};
const OLDER_LINK = packScenarioFragment(JSON.stringify({ scenario: SCENARIO, made: OLDER }));

const parse = (json: string): Record<string, unknown> =>
  JSON.parse(json) as Record<string, unknown>;

describe.each([
  ['run', []],
  ['run', ['--seed', '5']],
  ['lab', ONE_RUN],
  ['sweep', ['--over', 'nodes=3', ...ONE_RUN]],
  ['compare', ['handwritten.json', ...ONE_RUN]],
  ['link', []],
  ['open', []],
  ['picture', []],
  ['events', []],
])('%s %j', (subcommand, options) => {
  it.each([
    ['an older file', 'older.json', CORRECTED],
    ['an older link', OLDER_LINK, CORRECTED],
    ['format version 1', 'format1.json', 'format version 1'],
  ])('warns about %s and succeeds', async (_, source, warning) => {
    const { code, stderr } = await runCli([subcommand, source, ...options], FILES);
    expect(stderr).toContain(warning);
    expect(code).toBe(0);
  });

  it.each(['handwritten.json', 'current.json'])('does not warn about %s', async (source) => {
    const { code, stderr } = await runCli([subcommand, source, ...options], FILES);
    expect(stderr).not.toMatch(/Warning|Note/);
    expect(code).toBe(0);
  });
});

it.each([
  ['a newer version', { made: { ...NOW, engine: NOW.engine + 1 } }, 'saved by a newer version'],
  ['an older engine', { made: { ...NOW, engine: 1 } }, 'the simulation engine (version 1, now'],
  [
    'an older workload',
    { workload: { kind: 'payments' }, made: { ...NOW, workload: 1 } },
    'the payments workload (version 1, now',
  ],
  [
    'versions that cannot be read',
    { made: 'by me' },
    'made: The recorded version numbers are invalid',
  ],
])('opens a file with %s and prints a warning', async (_, keys, message) => {
  const { code, stderr } = await runCli(['link', 'a.json'], { 'a.json': { ...SCENARIO, ...keys } });
  expect(stderr).toContain(message);
  expect(code).toBe(0);
});

it('warns about the scenarios in a lesson', async () => {
  const scene = { title: 'One', scenario: FILES['older.json'], beside: [FILES['format1.json']] };
  const lesson = { v: 1, title: 'Old', scenes: [scene] };
  const { stderr } = await runCli(['lesson', 'lesson.json'], { 'lesson.json': lesson });
  expect(stderr).toMatch(/scenes\[0\]\.scenario: .* has been corrected/);
  expect(stderr).toMatch(/scenes\[0\]\.beside\[0\]: .* format version 1/);
});

it('keeps the versions of a link in the file that `open` prints', async () => {
  expect(parse((await runCli(['open', OLDER_LINK])).stdout)).toEqual(FILES['older.json']);
});

it.each([
  ['run', []],
  ['lab', ONE_RUN],
])(
  'records the current versions in the report of %s, and reads them back',
  async (name, options) => {
    const report = parse((await runCli([name, 'older.json', ...options], FILES)).stdout);
    expect(report['made']).toEqual(NOW);
    expect(report['scenario']).toEqual(SCENARIO);
    const reopened = await runCli(['run', 'report.json'], {
      'report.json': { ...report, made: OLDER },
    });
    expect(reopened.stderr).toContain(CORRECTED);
  },
);

it('refuses to merge shards that different versions computed', async () => {
  const runShard = async (shard: string) => {
    const argv = ['lab', 'current.json', '--runs', '2', '--jobs', '1', '--shard', shard];
    return parse((await runCli(argv, FILES)).stdout);
  };
  const shards = { a: await runShard('1/2'), b: { ...(await runShard('2/2')), made: OLDER } };
  const { code, stderr } = await runCli(['merge', 'a', 'b'], shards);
  expect(stderr).toContain('different versions of Conclave');
  expect(code).toBe(1);
});
