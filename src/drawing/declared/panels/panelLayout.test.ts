/** Tests that the ledger's picture explains a double charge, and stays legible over every kind of cluster. */
import { expect, it } from 'vitest';
import { fillTemplate } from '../../../lib/textFormats';
import type { Session } from '../../../session/types';
import { scenarios } from '../../../workloads/payments/scenarios';
import { openPreset } from '../../../workloads/testing/readPanels';
import { buildStageScene, createStageSceneCache } from '../../buildScene';
import { distance, distanceToBox } from '../../geometry';
import { getNodeLabelBoxes } from '../../nodes/nodeLabelLayout';
import { findLayoutProblems } from '../../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../../testing/fixtures';
import type { StageScene, StageViewOptions } from '../../types';

const LAPTOP = { width: 802, height: 506 };
const PHONE = { width: 390, height: 442 };

function draw(
  run: Session,
  ms: number,
  size = LAPTOP,
  cache = createStageSceneCache(),
): StageScene {
  run.seekUs(ms * 1000);
  const words: StageViewOptions['words'] = (key, values) =>
    fillTemplate(run.algorithm.presentation.texts.en[key] ?? key, values);
  return buildStageScene(run, createTestViewOptions({ words, ...size }), cache);
}

const readLabel = ({ nodes }: StageScene, index: number): string =>
  getNodeLabelBoxes(nodes[index]!)
    .map(({ text }) => text)
    .join(' ');

it.each([LAPTOP, PHONE])(
  'shows two servers about to charge one invoice at $width px',
  async (size) => {
    const run = await openPreset(scenarios, 'twice');
    const before = draw(run, 640, size);
    expect(readLabel(before, 0)).toBe('Paused leader will charge invoice 1');
    expect(readLabel(before, 1)).toContain('will charge invoice 1');
    expect(readLabel(draw(run, 1250, size), 0)).toBe('Old leader');
    const fenced = await openPreset(scenarios, 'fenced-database');
    expect(readLabel(draw(fenced, 1250, size), 0)).toBe('Old leader led with token 1');
  },
);

it.each([3, 12, 25])('joins the duplicates to their senders among %i nodes', async (count) => {
  const { nodes, cards, figures } = draw(
    await openPreset(scenarios, 'twice', { nodes: count }),
    1290,
  );
  const findSender = (start: { x: number; y: number }) =>
    nodes.find((node) => distance(node, start) < node.radius + 1)?.id;
  expect(figures?.lines.map(({ points }) => [findSender(points[0]!), points.at(-1)])).toEqual(
    cards[0]!.rows.slice(0, 2).map(({ owner, anchor }) => [owner, anchor]),
  );
});

it.each([
  [653, 253],
  [482, 253],
  [780, 206],
  [300, 200],
])('reports the duplicate in %i × %i px', async (width, height) => {
  const { cards, figures } = draw(await openPreset(scenarios, 'twice'), 1250, { width, height });
  expect((width > 300 ? cards[0] : figures)?.texts.map(({ text }) => text)).toContain(
    'Charged twice',
  );
});

it('lists all three charges of an invoice in a card that has room for two', async () => {
  const run = await openPreset(scenarios, 'no-election');
  const size = { width: 390, height: 363 };
  const [before, after] = [draw(run, 200, size), draw(run, 300, size)];
  const { box, rows } = after.cards[0]!;
  expect(rows.map(({ owner }) => owner)).toEqual(['n1', 'n2', 'n3']);
  // The card grows with its rows, and stays within the view.
  expect({ ...box, h: 77 }).toEqual(before.cards[0]!.box);
  expect(box.h).toBe(126);
  expect(rows[2]!.box.y + rows[2]!.box.h).toBeCloseTo(box.y + box.h);
});

it('shows the pending charge below a long name', async () => {
  const nodes = ['frankfurt-1', 'n2', 'n3'].map((id) => ({ id }));
  const changes = { nodes, initial: { leader: 'frankfurt-1' }, commands: [] };
  const scene = draw(await openPreset(scenarios, 'twice', changes), 240);
  expect(readLabel(scene, 0)).toBe('frankfurt-1 will charge invoice 1');
});

it('ends the border around an isolated bank before the ledger', async () => {
  const commands = [{ atMs: 100, do: 'partition', groups: [['b1'], ['rest']] }];
  const { partitionBorder, cards } = draw(await openPreset(scenarios, 'twice', { commands }), 150);
  expect(partitionBorder).not.toEqual([]);
  for (const { x } of partitionBorder.flat()) expect(x).toBeLessThan(cards[0]!.box.x);
});

it.each([
  [205, 'Order(1)'],
  [215, 'Lookup(1)'],
  [1245, 'Charge(1)'],
  [2805, 'Order(12)'],
])('names a request at %i ms: %s', async (ms, name) => {
  const { messages } = draw(await openPreset(scenarios, 'twice'), ms);
  expect(messages.map(({ text }) => text)).toContain(name);
});

it.each(['raft', 'ring', 'successor-watch', 'zookeeper', 'etcd', 'chubby'])(
  'keeps the nodes, labels and cards of %s apart, whatever was drawn before',
  { tags: ['full'] },
  async (algorithm) => {
    for (const kind of ['payments', 'register']) {
      for (const nodes of [3, 12, 25]) {
        const run = await createTestSession({
          algorithm,
          nodes,
          workload: { kind },
          commands: [{ atMs: 600, do: 'partition', groups: [['n1', 'u1'], ['rest']] }],
        });
        for (const size of [LAPTOP, PHONE]) {
          const cache = createStageSceneCache();
          for (const ms of [900, 100, 500]) {
            const scene = draw(run, ms, size, cache);
            const covered = scene.nodes.filter(
              (node) =>
                scene.cards.some(({ box }) => distanceToBox(node, box) < node.radius) ||
                scene.nodes.some(
                  (one) => one !== node && distance(one, node) < one.radius + node.radius,
                ),
            );
            const where = `${kind}, ${nodes} nodes, ${size.width} px, ${ms} ms`;
            expect
              .soft(
                [...findLayoutProblems(scene, size.width), ...covered.map(({ id }) => id)],
                where,
              )
              .toEqual([]);
            expect(scene, where).toEqual(draw(run, ms, size));
          }
        }
      }
    }
  },
);

it('keeps the leader’s label off the lines of a large disc, wherever the leader sits', async () => {
  for (let at = 1; at <= 12; at++) {
    const changes = { nodes: 12, initial: { leader: `n${at}` }, commands: [] };
    const { nodes, table } = draw(await openPreset(scenarios, 'twice', changes), 240);
    for (const box of getNodeLabelBoxes(nodes[at - 1]!))
      expect(distanceToBox(table, box), `n${at}`).toBeGreaterThan(0.6 * table.radius);
  }
});
