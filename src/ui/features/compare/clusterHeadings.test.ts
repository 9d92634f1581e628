/** Tests what a comparison says about each cluster, and over which range it adds up. */
import { beforeAll, expect, it } from 'vitest';
import { compareTexts } from '../../../i18n/en/compare';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { switchBugOff } from '../../../scenario/bugSettings';
import { CUT_OFF_LEADER, FIVE_WAYS } from '../../../scenario/library/fiveWaysComparison';
import { withDetection } from '../../../scenario/editing/matchedDetection';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { summarizeComparison } from './summarizeComparison';

beforeAll(() => {
  initTranslations(initialPageTexts, narrationTexts);
  registerUiTranslations(compareTexts);
});

async function open(scenarios: readonly Scenario[], detectionMs?: number) {
  const runs = await Promise.all(
    scenarios.map(async (scenario) => {
      const algorithm = await loadAlgorithmWithProperties(
        scenario.algorithm,
        undefined,
        scenario.bug,
      );
      if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
      return createSession(
        detectionMs ? withDetection({ scenario, algorithm }, detectionMs) : scenario,
        algorithm,
      );
    }),
  );
  return (ms: number) => {
    for (const run of runs) run.seekUs(1000 * ms);
    return summarizeComparison(runs);
  };
}

it('groups the five by their status, and says the same after computing ahead', async () => {
  const summarizeAt = await open(
    FIVE_WAYS.map((one) => ({ ...one, commands: [{ atMs: 300, ...CUT_OFF_LEADER }] })),
    300,
  );
  const early = summarizeAt(400);
  expect(early.groups).toMatchObject([{ heading: 'No working leader', rule: '', size: 5 }]);
  expect(early.clusters[0]?.line).toMatch(/^For 100.ms so far$/);
  const { groups, clusters, columns, settings, range } = summarizeAt(1100);
  expect(groups).toMatchObject([
    { heading: 'Two active leaders', rule: 'No majority needed', size: 3 },
    { heading: 'One active leader', rule: 'Majority needed', size: 2 },
  ]);
  expect(clusters.map(({ line }) => line).slice(2)).toEqual([
    'n4 and n5 can both act',
    'n3 leads, n5 stepped down',
    'n5 is a stale leader',
  ]);
  expect(columns[1]?.cells.map(({ isAlarming }) => isAlarming)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
  expect(settings).toContain('Detection: 300 ms after a heartbeat');
  expect(range).toMatch(/at 300.ms, to 1,100.ms/);
  expect(summarizeAt(400)).toEqual(early);
});

it('gives the clusters that ping the same outage if the crash comes one heartbeat later', async () => {
  const measure = async (atMs: number) => {
    const commands = [{ atMs, do: 'crash', node: 'n5' }] as const;
    const summarizeAt = await open(
      FIVE_WAYS.map((one) => ({ ...one, commands })),
      300,
    );
    return summarizeAt(1100).columns[0]?.cells.slice(0, 3);
  };
  expect(await measure(425)).toEqual(await measure(300));
});

it.each([300, 3000])(
  'charges Successor watch 50 ms per skipped node, as Ring, at %i ms',
  async (ms) => {
    const measure = async (...node: string[]) => {
      const commands = [{ atMs: 1, do: 'crash', node }] as const;
      const summarizeAt = await open([{ ...FIVE_WAYS[2]!, commands }], ms);
      return Number(summarizeAt(3 * ms).columns[0]?.cells[0]?.text.replace(/\D/g, ''));
    };
    expect((await measure('n4', 'n5')) - (await measure('n5'))).toBe(50);
  },
);

it('names long detection times in seconds', async () => {
  expect((await open(FIVE_WAYS, 30_000))(0).settings).toMatch(/30.s after a heartbeat/);
});

it('does not reveal that the correct twin of a bug violates the property later', async () => {
  const buggy: Scenario = {
    v: 2,
    algorithm: 'ring',
    nodes: 3,
    seed: '9655',
    bug: 'forwards-every-id',
    network: { fifo: true },
    commands: [{ atMs: 63.838, origin: 'hand', do: 'crash', node: 'leader' }],
    untilMs: 1114,
  };
  const summarizeAt = await open([buggy, switchBugOff(buggy)]);
  const { clusters } = summarizeAt(100);
  expect(clusters.map(({ heading }) => heading)).toEqual([
    expect.stringMatching(/is violated/),
    expect.stringMatching(/^No violation .* so far/),
  ]);
  summarizeAt(1114);
  expect(summarizeAt(100).clusters).toEqual(clusters);
});

it('names each node that a scripted fault hits', async () => {
  const summarizeAt = await open(
    ['n1', 'n5', 'n5'].map((node) => ({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      commands: [{ atMs: 100, do: 'crash', node }],
    })),
  );
  expect(summarizeAt(200).faults).toMatchObject([{ label: 'n1 crashes / n5 crashes' }]);
});

it('gives one short label to partitions with different groups', async () => {
  const summarizeAt = await open(
    ['n1', 'n5'].map((node) => ({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      commands: [{ atMs: 100, do: 'partition', groups: [[node], ['rest']] }],
    })),
  );
  expect(summarizeAt(200).faults).toMatchObject([{ label: 'Partition' }]);
});

it('says that a fault skipped a cluster, and gives it no totals to compare', async () => {
  const commands = [{ atMs: 50, do: 'pause', node: 'leader' }] as const;
  const raft = { v: 2, algorithm: 'raft', nodes: 3, commands } as const;
  const summarizeAt = await open([{ ...raft, initial: { leader: 'n1' } }, raft]);
  expect(summarizeAt(40).clusters[1]!.heading).toBe('No working leader');
  const { clusters, columns } = summarizeAt(2000);
  expect(clusters).toMatchObject([
    { heading: 'One active leader' },
    { heading: 'Fault skipped', line: '“Leader paused” had no effect here: there is no leader' },
  ]);
  expect(columns.map(({ cells }) => cells.map(({ text }) => text === '–'))).toEqual(
    columns.map(() => [false, true]),
  );
});

it('gives no answer for an exercise that a scene stops while the others go on', async () => {
  const ring: Scenario = {
    v: 2,
    algorithm: 'ring',
    timing: 'textbook',
    nodes: 4,
    commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
  };
  const { groups, columns } = (await open([{ ...ring, untilMs: 1.5 }, ring]))(1.5);
  expect(groups).toMatchObject([{ heading: 'Election in progress', size: 2 }]);
  expect(columns[1]?.cells.map(({ text }) => text)).toEqual(['1', '1']);
});
