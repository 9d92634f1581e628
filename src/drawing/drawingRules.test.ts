/** Tests what the cluster view uses to tell leaders, followers and kinds of network apart. */
import { expect, it } from 'vitest';
import type { Scenario } from '../scenario/types';
import { buildStageLegend } from './legend/buildLegend';
import { buildStageScene } from './buildScene';
import { getNodeLabelBoxes } from './nodes/nodeLabelLayout';
import { createTestSession, createTestViewOptions } from './testing/fixtures';
import type { StageViewOptions } from './types';

async function draw(scenario: Partial<Scenario>, ms: number, view: Partial<StageViewOptions> = {}) {
  const run = await createTestSession(scenario);
  run.seekUs(ms * 1000);
  const words = (key: string) => run.algorithm.presentation.texts.en[key] ?? key;
  return buildStageScene(run, createTestViewOptions({ words, ...view }));
}

const SPLIT: Partial<Scenario> = {
  initial: { leader: 'n1' },
  commands: [{ atMs: 100, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
};

it('joins followers to their leader, with a dashed line to a stale one', async () => {
  const scene = await draw(SPLIT, 1500);
  const leader = scene.nodes.find(({ seated }) => seated)!;
  expect(scene.ties.map(({ kind, to }) => `${kind} ${to}`)).toEqual([
    'followsStale n1',
    `follows ${leader.id}`,
    `follows ${leader.id}`,
  ]);
  expect([scene.nodes[0]!, leader].map((node) => getNodeLabelBoxes(node)[0]?.text)).toEqual([
    'Stale leader',
    'Leader',
  ]);
  const { legend, unlabeled } = buildStageLegend(scene);
  expect(legend.filter((key) => !unlabeled.includes(key))).toEqual(['leader', 'claims']);
});

it('draws the partition gap under a workload too', async () => {
  const { partitionGap, grounds } = await draw({ ...SPLIT, workload: { kind: 'register' } }, 200);
  expect(partitionGap?.lines).toHaveLength(1);
  expect(new Set(grounds.map(({ group }) => group)).size).toBe(2);
});

it.each([5, 8, 25])('draws a ring of %i in the same way for every algorithm', async (nodes) => {
  const rings: Partial<Scenario>[] = [
    { algorithm: 'ring' },
    { algorithm: 'franklin' },
    { algorithm: 'itai-rodeh' },
    { algorithm: 'echo', topology: { kind: 'ring' } },
  ];
  const scenes = await Promise.all(rings.map((ring) => draw({ ...ring, nodes }, 0)));
  const layouts = scenes.map((scene) => scene.nodes.map(({ x, y, radius }) => [x, y, radius]));
  for (const layout of layouts) expect(layout).toEqual(layouts[0]);
  for (const { paper, links } of scenes) {
    expect(paper).toBeNull();
    expect(links.filter(({ isEdge }) => isEdge)).toHaveLength(nodes);
  }
});

it('marks the node of the current step only if the caption is about it', async () => {
  const scenario: Partial<Scenario> = {
    nodes: [{ id: 'n1', params: { electionTimeoutMs: 100 } }, { id: 'n2' }, { id: 'n3' }],
  };
  const findMarked = async (ms: number, named: string[]) =>
    (await draw(scenario, ms, { named })).nodes.find(({ isActing }) => isActing)?.id;
  expect(await findMarked(100, ['n1'])).toBe('n1');
  expect(await findMarked(100, ['n2', 'n1'])).toBeUndefined();
  expect(await findMarked(101, ['n1'])).toBeUndefined();
});
