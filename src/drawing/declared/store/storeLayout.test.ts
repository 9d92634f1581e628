/** Tests the store layout: rows and candidates, lanes, folding, partitions, gestures and sizes. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../scenario/types';
import { buildStageScene, createStageSceneCache } from '../../buildScene';
import { distance, doBoxesOverlap, isBoxWithinBounds, getPointBetween } from '../../geometry';
import { findLinkAtPoint, findNodeAtPoint, isPointOnPartition } from '../../hitTest';
import { buildStageLegend } from '../../legend/buildLegend';
import { findLayoutProblems } from '../../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../../testing/fixtures';
import type { StageScene, StageViewOptions } from '../../types';

async function open(ms: number, scenario: Partial<Scenario> = {}) {
  const run = await createTestSession({ algorithm: 'zookeeper', ...scenario });
  run.seekUs(ms * 1000);
  const draw = (view: Partial<StageViewOptions> = {}) =>
    buildStageScene(run, createTestViewOptions(view));
  return { run, draw, scene: draw() };
}

const getNode = ({ nodes }: StageScene, id: string | null) => nodes.find((node) => node.id === id)!;
const getLane = ({ links }: StageScene, id: string) =>
  links.find(({ carries }) => carries?.includes(id))!;
const listTags = ({ figures }: StageScene) => figures!.tags.map(({ text }) => text.text);

it('puts each candidate level with its row, watching the row above', async () => {
  const { scene } = await open(1100, { commands: [{ atMs: 1000, do: 'crash', node: 'leader' }] });
  const { rows } = scene.cards[0]!;
  for (const { owner, box } of rows) expect(getNode(scene, owner).y).toBeCloseTo(box.y + box.h / 2);
  const arrows = scene
    .figures!.lines.filter(({ eye }) => eye)
    .map(
      ({ tone, points }) =>
        `${points.map(({ y }) => rows.findLastIndex(({ box }) => box.y < y)).join('>')} ${tone}`,
    );
  expect(arrows.toSorted()).toEqual(['1>0 alarm', '2>1 ink', '3>2 ink', '4>3 ink']);
  expect(buildStageLegend(scene).unlabeled).toEqual(expect.arrayContaining(['watch', 'owns']));
});

it('sends named messages along the lanes, and never over the card', async () => {
  const { run, draw } = await open(0);
  const names = new Set<string>();
  for (let ms = 1; ms < 70; ms += 3) {
    run.seekUs(ms * 1000);
    for (const scene of [draw(), draw({ width: 390 })]) {
      for (const { from, to, text, x, w, leaves, meets } of scene.messages) {
        for (const { y } of [leaves, meets])
          expect(y).toBeCloseTo(getNode(scene, from === 's1' ? to : from).y);
        expect(x + w / 2).toBeLessThan(scene.cards[0]!.box.x + 1);
        names.add(text);
      }
    }
  }
  expect([...names]).toEqual(expect.arrayContaining(['Create', 'CreateReply']));
});

it('ends a lane in the ID of a server that does not lead', async () => {
  const { scene } = await open(1500, { params: { replicas: 3 } });
  const leader = scene.nodes.find(({ glyph }) => glyph === 'keeps')!.id;
  const others = scene.links.filter(({ carries, b }) => carries && b !== leader).map(({ b }) => b);
  expect(others).not.toEqual([]);
  expect(listTags(scene)).toEqual(others);
});

it('names a cut link that has no lane', async () => {
  const { scene } = await open(500, {
    commands: [{ atMs: 490, do: 'cut', from: ['n1'], to: ['n2', 's1'] }],
  });
  expect(getLane(scene, 'n1').state).toBe('cut');
  expect(listTags(scene)).toEqual(['Cut: n1–n2']);
});

it('dashes the lanes to a crashed server', async () => {
  const { scene } = await open(500, { commands: [{ atMs: 499, do: 'crash', node: 's1' }] });
  const lanes = scene.figures!.lines.filter(({ eye }) => !eye);
  expect(lanes.map(({ isDashed }) => isDashed)).toEqual([true, true, true, true, true]);
});

it('keeps pills off a tear', async () => {
  const { draw } = await open(2, {
    commands: [{ atMs: 1, do: 'partition', groups: [['s1'], ['rest']] }],
  });
  const { messages, partitionBorder } = draw({ width: 640 });
  expect(messages).toHaveLength(5);
  for (const { x, w } of messages) expect(x + w / 2).toBeLessThanOrEqual(partitionBorder[0]![0].x);
});

describe('folding', () => {
  it('keeps the leader, the next in line, and selected and faulty nodes', async () => {
    const { run, draw, scene } = await open(500, { nodes: 25 });
    const [selected, crashed] = scene.folded.map(({ id }) => id) as [string, string];
    run.act({ do: 'crash', node: crashed });
    run.seekUs(510_000);
    const after = draw({ selected });
    const first = run.algorithm.presentation.store!(run.world).card.rows.slice(0, 2);
    const shown = after.cards[0]!.rows.map(({ owner }) => owner);
    expect(shown).toEqual(
      expect.arrayContaining([...first.map(({ owner }) => owner), selected, crashed]),
    );
    expect(listTags(after)).toEqual([`${25 - shown.length} more`]);
  });

  it('merges the messages of folded candidates, with their count', async () => {
    const { scene } = await open(1, { nodes: 25 });
    const merged = scene.messages.filter(({ from }) => !getNode(scene, from));
    expect(merged.map(({ text }) => text)).toEqual([`×${scene.folded.length}`]);
  });
});

describe('gestures', () => {
  it('cut off the candidate whose lane is crossed, and tear that lane without moving a node', async () => {
    const { run, draw, scene } = await open(500);
    const { from, to } = getLane(scene, 'n2');
    const { x, y } = getPointBetween(from, to);
    expect(findLinkAtPoint(scene, { x, y })).toMatchObject({ a: 'n2', b: 's1' });
    const { stroke } = draw({
      stroke: [
        { x, y: y - 25 },
        { x, y: y + 25 },
      ],
    });
    expect(stroke!.separated).toEqual(['n2']);
    run.act({ do: 'partition', groups: stroke!.groups! });
    run.seekUs(501_000);
    const partitioned = draw();
    expect(partitioned.nodes.map((node) => node.y)).toEqual(scene.nodes.map((node) => node.y));
    expect([scene, partitioned].map((one) => isPointOnPartition(one, { x, y }))).toEqual([
      false,
      true,
    ]);
  });

  it('find a node that was moved and magnified, and its lane follows it', async () => {
    const { draw } = await open(500);
    const scene = draw({ positions: { n1: [0.1, 0.5] }, zoom: { scale: 2, x: 84, y: 330 } });
    const node = getNode(scene, findNodeAtPoint(scene, { x: 100, y: 200 }));
    expect(distance(node, getLane(scene, 'n1').from)).toBeCloseTo(node.radius);
  });
});

const VIEWS = [
  { width: 802, height: 506 },
  { width: 640, height: 300 },
  { width: 920, height: 200 },
  { width: 460, height: 480 },
  { width: 390, height: 442 },
  { width: 390, height: 240 },
  { width: 300, height: 200, isBare: true },
];

describe.each(['zookeeper', 'etcd', 'consul', 'kubernetes', 'chubby'])(
  '%s',
  { tags: ['full'] },
  (algorithm) => {
    it.each([1, 3, 12, 25])(
      'fits %i nodes into every view, with or without a cache',
      async (nodes) => {
        const params = ['kubernetes', 'chubby'].includes(algorithm)
          ? {}
          : { replicas: nodes > 3 ? 5 : 3 };
        const { run, draw } = await open(0, { algorithm, nodes, params });
        const caches = VIEWS.map(createStageSceneCache);
        for (const ms of [3000, 10, 400]) {
          run.seekUs(ms * 1000);
          for (const [index, view] of VIEWS.entries()) {
            const scene = draw(view);
            const where = `${ms} ms, ${view.width} x ${view.height}`;
            expect(buildStageScene(run, createTestViewOptions(view), caches[index]), where).toEqual(
              scene,
            );
            expect(findLayoutProblems(scene, view.width), where).toEqual([]);
            const boxes = [
              ...scene.nodes.map(({ x, y, radius: r }) => ({
                x: x - r,
                y: y - r,
                w: 2 * r,
                h: 2 * r,
              })),
              scene.cards[0]!.box,
            ];
            const misplaced = boxes.filter(
              (box) =>
                !isBoxWithinBounds(box, view.width, view.height) ||
                boxes.some((other) => other !== box && doBoxesOverlap(box, other)),
            );
            expect(misplaced, where).toEqual([]);
          }
        }
      },
    );
  },
);

it('draws no heart on a write that a service replicates only once', async () => {
  const { run, draw } = await open(0, { algorithm: 'chubby', params: { serversReady: true } });
  const hearts = new Map();
  for (let ms = 1; ms < 100; ms += 3) {
    run.seekUs(ms * 1000);
    for (const { word, isHeartbeat } of draw().messages) hearts.set(word, isHeartbeat);
  }
  expect([hearts.get('RENEW'), hearts.get('WRITE')]).toEqual([true, false]);
});
