/** Tests that a swipe or K partitions every kind of cluster, and that a click on the partition heals it. */
import { expect, it } from 'vitest';
import { buildStageScene } from '../../../drawing/buildScene';
import { createTestViewOptions } from '../../../drawing/testing/fixtures';
import type { Scenario } from '../../../scenario/types';
import { createStagePointerStateMachine } from '../../features/stage/stageGestureHandlers';
import { getPageAction } from '../../state/actions/pageActions';
import { createRunLink, installFakeSite, openTab } from '../testing/appInFakeBrowser';

installFakeSite({});

async function open(scenario: Partial<Scenario>) {
  const { app } = await openTab(
    await createRunLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '1', ...scenario }),
  );
  return app;
}

it.each<Partial<Scenario>>([
  {},
  { nodes: 25 },
  { algorithm: 'ring' },
  { algorithm: 'zookeeper' },
  {
    algorithm: 'echo',
    nodes: 3,
    topology: {
      edges: [
        ['n1', 'n2'],
        ['n2', 'n3'],
      ],
    },
  },
  { workload: { kind: 'payments' } },
])('a swipe partitions %j, and a tap heals it', async (scenario) => {
  const app = await open(scenario);
  const view = createTestViewOptions();
  const scene = () => buildStageScene(app.session, view);
  const pointer = createStagePointerStateMachine(app, {
    scene,
    size: () => view,
    openToolbar: () => {},
    stroke: () => {},
  });
  const finger = { forcesStroke: false, touch: true };
  const { nodes } = scene();
  const x = nodes.reduce((sum, node) => sum + node.x, 0) / nodes.length - 5;
  pointer.down(1, { x, y: -50 }, finger);
  pointer.move(1, { x, y: 200 });
  pointer.up(1, { x, y: view.height });
  expect(app.session.world.groups).toHaveLength(2);
  expect(app.session.world.groups).toContainEqual(
    nodes.filter((node) => node.x < x).map(({ id }) => id),
  );

  const [a, b] = (scene().partitionGap?.lines ?? scene().partitionBorder)[0]!;
  const onLine = { x: 0.7 * a.x + 0.3 * b.x, y: 0.7 * a.y + 0.3 * b.y };
  pointer.down(1, onLine, finger);
  pointer.up(1, onLine);
  expect(app.session.world.groups).toHaveLength(1);
  expect(pointer.hitTest(onLine).of).not.toBe('partition');
});

it('K adds a side for each selected group', async () => {
  const app = await open({});
  for (const digits of ['24', '5']) {
    for (const digit of digits) getPageAction('gather').go(app, digit);
    getPageAction('partition').go(app, 'k');
  }
  expect(app.session.world.groups).toEqual([['n1', 'n3'], ['n2', 'n4'], ['n5']]);
});
