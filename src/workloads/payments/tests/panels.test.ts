/** The ledger agrees with the bank, and shows why an invoice was charged twice. */
import { expect, it } from 'vitest';
import { listSidePanels } from '../../../measure/sidePanels';
import { openPreset, readPanels } from '../../testing/readPanels';
import { computeMetrics } from '../metrics';
import { scenarios } from '../scenarios';

async function readAt(id: string, ms: number, changes = {}): Promise<readonly string[]> {
  const run = await openPreset(scenarios, id, changes);
  run.seekUs(ms * 1000);
  return readPanels(run);
}

it('lists charges by invoice and token, and keeps a duplicate pinned', async () => {
  const pinned = ['alarm: Invoice 1 n1 stale, tied', 'alarm: Invoice 1 n2, tied'];
  expect(await readAt('twice', 1250)).toEqual([
    'Bank: 4 charges for 3 invoices',
    'Charged twice',
    ...pinned,
    'waiting: Invoice 2 n2',
    'waiting: Invoice 3 n2',
    'Database: invoices 1 to 3 marked as paid',
  ]);
  expect((await readAt('twice', 2900)).slice(2, 4)).toEqual(pinned);
});

it.each([
  ['fenced-bank', 1250, 'deleted: Invoice 1 n1 rejected 1, tied'],
  ['fenced-bank', 1200, 'Bank: fence: highest token 2; 3 charges for 3 invoices'],
  ['fenced-database', 1275, 'Database: highest token 2, rejected token 1'],
  ['idempotent', 1250, 'deleted: Invoice 1 n1 ignored, tied'],
  ['crash-between', 1000, 'alarm: Invoice 1 n1 1, tied'],
  ['no-election', 300, 'Charged 3 times'],
])('%s at %i ms shows "%s"', async (id, ms, line) => {
  expect((await readAt(id, ms)).join('\n')).toContain(line);
});

it('counts what the bank counts, forward and backward, also after the bank loses charges', async () => {
  const run = await openPreset(scenarios, 'no-election', {
    disk: { writeMs: 8 },
    commands: [
      { atMs: 480, do: 'crash', node: 'b1' },
      { atMs: 500, do: 'restart', node: 'b1' },
      { atMs: 650, do: 'pause', node: 'b1', forMs: 100 },
      { atMs: 1100, do: 'crash', node: 'b1' },
      { atMs: 1110, do: 'wipe', node: 'b1' },
      { atMs: 1120, do: 'restart', node: 'b1' },
    ],
  });
  const seen = [listSidePanels(run)];
  while (run.stepForward()) {
    seen.push(listSidePanels(run));
    const { charges = 0, doubleCharges = 0 } = computeMetrics(run.world);
    expect(readPanels(run)[0], `${run.playhead.us}`).toMatch(
      charges === 0
        ? 'no charges'
        : new RegExp(` ${charges} charges? for ${charges - doubleCharges} `),
    );
  }
  while (run.stepBack()) expect(listSidePanels(run)).toEqual(seen[run.playhead.event]);
});

it('does not call Chubby’s master stale because a client holds the lock', async () => {
  const lines = await readAt('twice', 2900, { algorithm: 'chubby', initial: {}, commands: [] });
  expect(lines.at(-2)).toMatch(/^waiting: Invoice \d+ n\d$/);
});

it.each([
  ['etcd', { atMs: 4040, do: 'pause', node: 'leader', forMs: 8000 }, { ttlMs: 5000 }, 12_500],
  ['zookeeper', { atMs: 3000, do: 'act', node: 's1', action: 'delete' }, {}, 3700],
  // Nobody has taken over yet.
  ['kubernetes', { atMs: 5040, do: 'act', node: 's1', action: 'delete' }, {}, 5100],
])(
  '%s: marks the charge of a leader that has lost its grant as stale',
  async (algorithm, fault, params, ms) => {
    const changes = { algorithm, params, initial: {}, commands: [fault], untilMs: ms };
    const run = await openPreset(scenarios, 'twice', changes);
    run.seekUs(fault.atMs * 1000 - 1);
    const old = run.world.leaderships[0]!.node;
    run.seekUs(ms * 1000);
    const last = listSidePanels(run)[0]!.card!.rows.findLast(({ owner }) => owner === old);
    expect(last).toMatchObject({ crown: 'stale', warning: { key: 'payments.panel.stale' } });
  },
);

it('forgets a duplicate that an action in the past prevents', async () => {
  const run = await openPreset(scenarios, 'twice');
  run.seekUs(2_000_000);
  run.seekUs(1_000_000);
  run.act({ do: 'crash', node: 'n1' });
  run.seekUs(2_000_000);
  expect(readPanels(run)).not.toContain('Charged twice');
});

it('keeps the totals when the bank and the customer crash', async () => {
  const run = await openPreset(scenarios, 'fenced-bank');
  run.seekUs(1_250_000);
  const before = computeMetrics(run.world);
  expect(before).toMatchObject({ paid: 3, refused: 1 });
  for (const node of run.world.ids) run.act({ do: 'crash', node });
  expect(computeMetrics(run.world)).toEqual(before);
});
