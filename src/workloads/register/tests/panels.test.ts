/** The register's panel marks exactly the reads that the checker and the metric call stale. */
import { expect, it } from 'vitest';
import { listSidePanels } from '../../../measure/sidePanels';
import { findViolatedProperty } from '../../../session/safetyViolations';
import { openPreset, readPanels } from '../../testing/readPanels';
import { computeMetrics } from '../metrics';
import { scenarios } from '../scenarios';

const FAULTY = {
  network: { delayMs: 25, loss: 0.1 },
  commands: [{ atMs: 1000, do: 'pause', node: 'u2', forMs: 700 }],
};

it.each([...scenarios.map(({ id }) => [id, {}] as const), ['local', FAULTY] as const])(
  'marks the stale reads of %s',
  { tags: ['full'] },
  async (id, changes) => {
    const run = await openPreset(scenarios, id, changes);
    const marked = new Set<number>();
    while (run.stepForward())
      for (const row of listSidePanels(run)[0]!.card!.rows)
        if (row.status === 'alarm') marked.add(Number(row.id));
    expect(marked.size).toBe(computeMetrics(run.world)['staleReads']);
    expect([...marked][0]).toBe(run.findings().find((one) => one.id === 'REG1')!.breach?.event);
  },
);

it('pins a stale read below the write that it missed', async () => {
  const run = await openPreset(scenarios, 'leader-reads');
  run.seekUs(1_800_000);
  expect(readPanels(run)).toMatchInlineSnapshot(`
    [
      "Register: newest value seen: 30",
      "Stale read",
      "waiting: u3 writes n2 30, tied",
      "waiting: u1 writes timed out 25",
      "alarm: u1 reads n1 stale 16, tied",
      "waiting: u2 reads n2 30",
    ]
  `);
});

it('reports a safety violation from the first stale read on', async () => {
  const run = await openPreset(scenarios, 'leader-reads');
  run.seekUs(1_750_000);
  expect(findViolatedProperty(run)?.id).toBe('REG1');
  run.seekUs(1_740_000);
  expect(findViolatedProperty(run)).toBeUndefined();
});

it('finds no stale read when a user loses its disk and writes its values again', async () => {
  const run = await openPreset(scenarios, 'calm', {
    commands: [
      { atMs: 1500, do: 'crash', node: 'u1' },
      { atMs: 1510, do: 'wipe', node: 'u1' },
      { atMs: 1520, do: 'restart', node: 'u1' },
    ],
  });
  run.seekUs(3_000_000);
  expect([
    listSidePanels(run)[0]!.card!.alarm,
    findViolatedProperty(run)?.breach,
    computeMetrics(run.world)['staleReads'],
  ]).toEqual([undefined, undefined, 0]);
});

it('keeps the operations of a crashed user in the metrics', async () => {
  const run = await openPreset(scenarios, 'leader-reads');
  run.seekUs(1_800_000);
  const before = computeMetrics(run.world);
  expect(before['staleReads']).toBe(1);
  for (const action of ['crash', 'restart', 'wipe'] as const) {
    run.act({ do: action, node: 'u1' });
    expect(run.world.node('u1').up).toBe(action === 'restart');
    expect(computeMetrics(run.world)).toEqual(before);
  }
});
