/** Tests when the log grid is drawn, and what it shows. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../scenario/types';
import { buildStageScene } from '../buildScene';
import { chooseLessonNodeLayout } from '../layout/chooseLessonNodeLayout';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

const SCENARIO: Partial<Scenario> = {
  timing: 'textbook',
  initial: {
    logs: { n1: [1, 2], n2: [1], n3: [1, 2, 2], n4: [1, 3], n5: [1, 1] },
    down: ['n4'],
    terms: { n1: 3 },
  },
  commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
};

/** Too narrow for the Log card. */
const NARROW = createTestViewOptions({ width: 600 });

it('shows every log, also of a crashed server, and the votes once they are cast', async () => {
  const run = await createTestSession(SCENARIO);
  const drawAt = (us: number) => {
    run.seekUs(us);
    return buildStageScene(run, NARROW);
  };
  expect(drawAt(2500).logs?.votes).toEqual(['Votes for n1 in term 4', 'Yes: n1, n2, n5', 'No: n3']);
  const { logs, nodes } = drawAt(500);
  expect(logs?.votes).toEqual(['Votes for n1 in term 4', 'Yes: n1', '']);
  const terms = logs?.rows.map(({ cells }) =>
    cells.flatMap((cell) => (cell.kind === 'entry' ? cell.term : [])),
  );
  expect(terms).toEqual(Object.values(SCENARIO.initial!.logs!));
  for (const { label } of nodes) {
    expect(label!.box.x + label!.box.w).toBeLessThanOrEqual(logs!.left);
    expect(label!.cells).toBeNull();
  }
});

it('lies below the cluster on a phone', async () => {
  const run = await createTestSession(SCENARIO);
  run.seekUs(2500);
  const { logs, nodes } = buildStageScene(run, createTestViewOptions({ width: 390, height: 430 }));
  expect(logs!.rows).toHaveLength(5);
  expect(logs!.y + 5 * logs!.rowHeight).toBeLessThanOrEqual(430);
  for (const { label } of nodes) expect(label!.box.y + label!.box.h).toBeLessThan(logs!.y - 14);
});

it('is left out without entries, and gives way to the labels in a small view', async () => {
  expect(buildStageScene(await createTestSession(), createTestViewOptions()).logs).toBeNull();
  const run = await createTestSession(SCENARIO);
  run.seekUs(500);
  const { logs, nodes } = buildStageScene(run, createTestViewOptions({ width: 390, height: 300 }));
  expect(logs).toBeNull();
  expect(nodes[2]?.label?.cells?.terms).toEqual([1, 2, 2]);
});

it('shows the votes that waited for a disk write', async () => {
  const run = await createTestSession({ ...SCENARIO, disk: { writeMs: 1 } });
  run.seekUs(5500);
  const { logs } = buildStageScene(run, NARROW);
  expect(logs?.votes).toEqual(['Votes for n1 in term 4', 'Yes: n1, n2, n5', 'No: n3']);
});

it.each([
  [496, 346, 'beside'],
  [335, 340, 'below'],
  [320, 216, 'beside'],
])('is whole in a lesson of %i × %i, %s the cluster', async (width, height, place) => {
  const view = createTestViewOptions({ width, height, chooseLayout: chooseLessonNodeLayout });
  const logs = buildStageScene(await createTestSession(SCENARIO), view).logs!;
  expect(logs.indexes).toEqual([1, 2, 3, 4]);
  expect(logs.cluster.width < width ? 'beside' : 'below').toBe(place);
  expect(logs.x + logs.columns * logs.cellWidth).toBeLessThanOrEqual(width);
  expect(logs.y + logs.rows.length * logs.rowHeight).toBeLessThanOrEqual(height);
});
