/** Tests the supervision columns against real runs of the orchestrator. */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import { fillTemplate } from '../../../lib/textFormats';
import type { Scenario } from '../../../scenario/types';
import type { Session } from '../../../session/types';
import { buildStageScene, createStageSceneCache } from '../../buildScene';
import { distance } from '../../geometry';
import { findLinkAtPoint } from '../../hitTest';
import { getNodeLabelBoxes } from '../../nodes/nodeLabelLayout';
import { findLayoutProblems } from '../../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../../testing/fixtures';
import type { Point, StageScene, StageViewOptions } from '../../types';

const LAPTOP = { width: 802, height: 506 };
const PHONE = { width: 390, height: 442 };
const CRASHES: Command[] = [
  { atMs: 1000, do: 'crash', node: 'n1' },
  { atMs: 1100, do: 'crash', node: 'a1' },
];

const start = (scenario: Partial<Scenario>, params = {}) =>
  createTestSession({
    nodes: 3,
    seed: '4',
    initial: { leader: 'n1' },
    workload: { kind: 'orchestrator', apis: 3, ...params },
    ...scenario,
  });

function draw(
  run: Session,
  ms: number,
  view: Partial<StageViewOptions> = {},
  cache = createStageSceneCache(),
) {
  run.seekUs(ms * 1000);
  const { en } = run.algorithm.presentation.texts;
  const words = (key: string, values = {}) => fillTemplate(en[key] ?? key, values);
  return buildStageScene(run, createTestViewOptions({ ...LAPTOP, words, ...view }), cache);
}

const find = ({ nodes }: StageScene, id: string) => nodes.find((node) => node.id === id)!;
const readLabel = (scene: StageScene, id: string) =>
  getNodeLabelBoxes(find(scene, id)).map(({ text, bar }) => bar?.value ?? text);
const readTexts = ({ figures }: StageScene) => figures!.texts.map(({ text }) => text);
const findNearest = ({ nodes }: StageScene, at: Point) =>
  nodes.toSorted((a, b) => distance(a, at) - distance(b, at))[0]!.id;
const readArrows = (scene: StageScene) =>
  scene
    .figures!.lines.filter(({ end }) => end === 'arrow')
    .map(
      ({ points, tone, isDashed }) =>
        `${findNearest(scene, points.at(-1)!)} ${isDashed ? 'dashed' : tone}`,
    )
    .sort((a, b) => a.localeCompare(b));

it('shows a failover: the new leader rises in its column and restarts the old one', async () => {
  const run = await start({ commands: CRASHES });
  const [before, during, after] = [draw(run, 900), draw(run, 1110), draw(run, 1570)];
  expect(after.nodes.map(({ x }) => x)).toEqual(before.nodes.map(({ x }) => x));
  expect(find(after, 'n3').y).toBe(find(before, 'n1').y);
  expect(find(after, 'n3').y).toBeLessThan(find(after, 'n1').y);
  expect(readTexts(during)).toContain('nobody is watching the workers');
  expect(readTexts(draw(run, 1110, { height: 206 })).join()).not.toContain('watching the workers');
  expect(readArrows(after)).toEqual(['a1 dashed', 'a2 ink', 'a3 ink', 'n1 alarm', 'n2 ink']);
  expect(readLabel(after, 'n1')).toEqual(['Restarting', '180 ms']);
  expect(readLabel(after, 'n3')).toEqual(['term 3']);
  expect(readLabel(after, 'a1')).toEqual(['Down']);
  expect(readTexts(after).slice(-2)).toEqual(['2 of 3 in service', 'nobody is watching']);
});

it('counts down to the real restart, even if it is requested twice and its watcher crashes', async () => {
  const commands: Command[] = [
    { atMs: 900, do: 'crash', node: 'a2' },
    { atMs: 1260, do: 'crash', node: 'n2' },
    { atMs: 1400, do: 'crash', node: 'a2' },
  ];
  const run = await start({ commands });
  const labels = [1049, 1050, 1349, 1350, 1410, 1255].map((ms) =>
    readLabel(draw(run, ms), 'a2').join(' '),
  );
  expect(labels).toEqual([
    'Down',
    'Restarting 300 ms',
    'Restarting 1 ms',
    '',
    'Down',
    'Restarting 95 ms',
  ]);
});

it('raises both leaders of a partition, tears the cut arrows, and restarts no running node', async () => {
  const run = await start({
    commands: [{ atMs: 1000, do: 'partition', groups: [['n1', 'a1'], ['rest']] }],
  });
  const scene = draw(run, 2100);
  expect(
    scene.nodes.filter(({ y }) => y === find(scene, 'n1').y).map(({ glyph }) => glyph),
  ).toEqual(['crown', 'crown']);
  expect(readArrows(scene)).toHaveLength(7);
  expect(scene.partitionBorder).toHaveLength(3);
  expect(scene.nodes.flatMap(({ id }) => readLabel(scene, id))).not.toContain('Restarting');
});

it('keeps a fixed supervisor on top, and gives servers only to the first workers', async () => {
  const scene = draw(await start({ commands: CRASHES }, { elect: false, workers: 1 }), 2000);
  expect(readTexts(scene)[0]).toBe('Supervisor');
  expect(find(scene, 'n1').y).toBeLessThan(find(scene, 'n3').y);
  expect(readArrows(scene)).toEqual(['a1', 'a2', 'a3', 'n2', 'n3'].map((id) => `${id} dashed`));
});

it('marks a faulty leader and its stopped servers, however narrow they are', async () => {
  const run = await start({}, { wrong: 1, apis: 9 });
  const scene = draw(run, 500, PHONE);
  expect(readLabel(scene, 'n1')).toContain('faulty');
  expect(readLabel(scene, 'a5')).toEqual(['Off']);
  expect(readLabel(draw(await start({}, { wrong: 1 }), 500, PHONE), 'a2')).toEqual(['Stopped']);
});

it('folds all but the leader and the columns with a selected or crashed node', async () => {
  const commands: Command[] = [{ atMs: 10, do: 'crash', node: 'a7' }];
  const run = await start({ nodes: 12, initial: { leader: 'n11' }, commands }, { apis: 10 });
  const { nodes, figures } = draw(run, 20, { selected: 'a9' });
  expect(nodes.map(({ id }) => id).join(' ')).toBe('n1 n7 n9 n11 a1 a7 a9');
  expect(figures!.tags.map(({ text }) => text.text)).toEqual(['8 more', '7 more']);
});

it('finds a link on its arrow, which turns orange when the link is cut', async () => {
  const scene = draw(
    await start({ commands: [{ atMs: 10, do: 'cut', from: 'n1', to: 'n3' }] }),
    20,
  );
  const { x, y } = find(scene, 'n3');
  expect(findLinkAtPoint(scene, { x, y: y - 80 })).toMatchObject({
    a: 'n1',
    b: 'n3',
    state: 'cut',
  });
  expect(readArrows(scene)).toContain('n3 alarm');
});

it('arcs messages over the workers in between', async () => {
  const run = await start({
    nodes: 5,
    initial: {},
    commands: [{ atMs: 10, do: 'timeout', node: 'n1' }],
  });
  for (const ms of [11, 12, 13, 14]) {
    const { messages, nodes } = draw(run, ms);
    const mark = messages.find(({ to }) => to === 'n5')!;
    expect(mark.bend).toBeGreaterThan(0);
    expect(mark.y + mark.h / 2).toBeLessThan(nodes[2]!.y - nodes[2]!.radius);
  }
});

it('draws the same after playing and seeking as in a new session', { tags: ['full'] }, async () => {
  const commands: Command[] = [
    { atMs: 300, do: 'pause', node: 'n6', forMs: 150 },
    { atMs: 600, do: 'cut', from: 'n2', to: 'a2' },
    ...CRASHES,
    { atMs: 1800, do: 'partition', groups: [['leader'], ['rest']] },
  ];
  const create = () => start({ nodes: 7, commands }, { wrong: 1 });
  const [run, cache, view] = [await create(), createStageSceneCache(), createTestViewOptions()];
  const times = Array.from({ length: 24 }, (_, step) => step * 101);
  for (const ms of [...times, 1500, 700, 500, 350, 250, 100]) {
    const fresh = await create();
    for (const session of [run, fresh]) session.seekUs(ms * 1000);
    expect(buildStageScene(run, view, cache), `${ms} ms`).toEqual(buildStageScene(fresh, view));
  }
});

describe.each([
  'raft',
  'bully',
  'ring',
  'successor-watch',
  'paxos',
  'chubby',
  'zookeeper',
  'etcd',
  'consul',
  'kubernetes',
])('over %s', { tags: ['full'] }, (algorithm) => {
  it.each([
    [1, 20],
    [3, 6],
    [5, 4],
    [12, 20],
    [25, 4],
  ])('fits %i workers and %i servers', async (nodes, apis) => {
    const commands: Command[] = [
      { atMs: 3000, do: 'crash', node: ['n1', 'a1'] },
      { atMs: 4000, do: 'partition', groups: [['leader', 'a2'], ['rest']] },
    ];
    const run = await start({ algorithm, nodes, initial: {}, commands }, { apis });
    const sizes = [
      LAPTOP,
      PHONE,
      { width: 560, height: 380 },
      { width: 320, height: 300 },
      { width: 240, height: 180, isBare: true },
    ];
    const views = sizes.map((size) => ({ size, cache: createStageSceneCache() }));
    for (const ms of [2803, 3403, 4803]) {
      for (const { size, cache } of views) {
        const scene = draw(run, ms, size, cache);
        expect(findLayoutProblems(scene, size.width), `${ms} ms, ${size.width} px`).toEqual([]);
        expect(scene.nodes.length + scene.folded.length).toBe(run.world.ids.length);
      }
    }
  });
});
