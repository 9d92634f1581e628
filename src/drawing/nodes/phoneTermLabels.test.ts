/**
 * Tests that both leaders' terms are shown on a phone during a partition, because the term is what
 * distinguishes them.
 */
import { expect, it } from 'vitest';
import { buildStageScene } from '../buildScene';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

it.each([3, 4, 5, 6, 7, 8, 9])("shows both leaders' terms with %i nodes", async (nodes) => {
  const groups = [['leader'], ['rest']];
  const run = await createTestSession({
    nodes,
    commands: [{ atMs: 1000, do: 'partition', groups }],
  });
  run.seekUs(2.5e6);
  const view = createTestViewOptions({ width: 390, height: 390 });
  const { nodes: marks } = buildStageScene(run, view);
  const leading = marks.filter(({ id, belief }) => belief === id);
  expect(leading).toHaveLength(2);
  for (const { id, label } of leading) expect(label?.badge, id).toMatch(/^term \d+$/);
});
