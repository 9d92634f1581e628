/** Tests that a stored position, perhaps from a link that is older than the cards, covers no card. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../scenario/types';
import { buildStageScene } from '../buildScene';
import { distanceToBox } from '../geometry';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

it.each<Partial<Scenario>>([
  {},
  { workload: { kind: 'payments' } },
  { workload: { kind: 'orchestrator' } },
])('keeps a moved node off the cards of %j', async (scenario) => {
  const run = await createTestSession({ algorithm: 'zookeeper', nodes: 3, ...scenario });
  const view = createTestViewOptions();
  const { cards } = buildStageScene(run, view);
  expect(cards).not.toEqual([]);
  for (const { box } of cards) {
    const n1 = [(box.x + box.w / 2) / view.width, (box.y + box.h / 2) / view.height] as const;
    const { nodes } = buildStageScene(run, { ...view, positions: { n1, n2: [0.25, 0.75] } });
    expect(nodes.filter((node) => distanceToBox(node, box) === 0).map(({ id }) => id)).toEqual([]);
    expect(nodes.find(({ id }) => id === 'n2')!.x).toBe(view.width / 4);
  }
});
