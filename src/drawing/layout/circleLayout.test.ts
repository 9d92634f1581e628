/**
 * Tests the circle layout across stage sizes and node counts: no label is covered, clipped or too
 * small, every node can be clicked, and partition groups are separated.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from '../legend/buildLegend';
import { buildStageScene } from '../buildScene';
import { findSegmentIntersection, distance, isBoxWithinBounds, doBoxesOverlap } from '../geometry';
import { getSceneBoundingBoxes } from '../testing/boundingBoxes';
import { findFirstPartitionGapCrossing } from '../network/partitionGapGeometry';
import { findLayoutProblems } from '../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

const STAGES = [
  { name: 'desktop', width: 920, height: 500 },
  { name: 'laptop', width: 1006, height: 470 },
  { name: 'projector', width: 1560, height: 720 },
  { name: 'phone', width: 390, height: 366 },
] as const;
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 15, 16, 25];

describe.each(STAGES)('$name stage', ({ name: _name, ...stage }) => {
  it.each(COUNTS)('lays out %i nodes without layout problems', async (nodes) => {
    const session = await createTestSession({ nodes });
    session.seekUs(900_000);
    const scene = buildStageScene(session, createTestViewOptions({ ...stage, selected: 'n1' }));
    expect(findLayoutProblems(scene, stage.width)).toEqual([]);
  });

  it.each([
    [5, [['n1', 'n2'], ['rest']]],
    [5, [['n2'], ['rest']]],
    [5, [['n1', 'n3'], ['rest']]],
    [9, [['n1', 'n2', 'n8'], ['n3', 'n4', 'n5'], ['rest']]],
    [9, [['n4', 'n5', 'n6', 'n7'], ['rest']]],
    [12, [['n1', 'n2', 'n3', 'n4', 'n5'], ['rest']]],
    [25, [['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8'], ['rest']]],
  ] as const)('lays out %i partitioned nodes without layout problems', async (nodes, groups) => {
    const session = await createTestSession({
      nodes,
      commands: [{ atMs: 500, do: 'partition', groups }],
    });
    session.seekUs(900_000);
    const scene = buildStageScene(session, createTestViewOptions(stage));
    expect(scene.partitionGap).not.toBeNull();
    expect(findLayoutProblems(scene, stage.width)).toEqual([]);
  });
});

describe('message pills', () => {
  it.each([
    ['raft', 5],
    ['raft', 9],
    ['bully', 5],
  ] as const)('cover no node name in a %s election with %i nodes', async (algorithm, nodes) => {
    const session = await createTestSession({
      algorithm,
      nodes,
      commands: [{ atMs: 3000, do: 'crash', node: 'leader' }],
    });
    let pills = 0;
    for (let us = 3_040_000; us < 3_420_000; us += 1500) {
      session.seekUs(us);
      const scene = buildStageScene(session, createTestViewOptions());
      const { boxes } = getSceneBoundingBoxes(scene);
      const names = boxes.filter((box) => box.what === 'name');
      for (const pill of boxes.filter((box) => box.what === 'pill')) {
        pills++;
        expect(isBoxWithinBounds(pill, scene.width, scene.height)).toBe(true);
        for (const name of names) expect(doBoxesOverlap(pill, name)).toBe(false);
      }
    }
    expect(pills).toBeGreaterThan(40);
  });
});

describe('partitioned network', () => {
  it('has a gap between two nodes exactly when they are in different groups', async () => {
    const session = await createTestSession({
      nodes: 9,
      commands: [
        { atMs: 10, do: 'partition', groups: [['n1', 'n5', 'n9'], ['n2', 'n3'], ['rest']] },
      ],
    });
    session.seekUs(20_000);
    const scene = buildStageScene(session, createTestViewOptions());
    const groupOf = new Map(
      session.world.groups.flatMap((ids, group) => ids.map((id) => [id, group] as const)),
    );
    for (const a of scene.nodes) {
      for (const b of scene.nodes) {
        if (a.id >= b.id) continue;
        const crosses = scene.partitionGap!.lines.some(
          ([p, q]) => findSegmentIntersection(a, b, p, q) !== null,
        );
        expect(crosses).toBe(groupOf.get(a.id) !== groupOf.get(b.id));
      }
    }
  });

  it('keeps manual positions and tints the groups instead', async () => {
    const session = await createTestSession({
      commands: [{ atMs: 10, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
    });
    session.seekUs(20_000);
    const scene = buildStageScene(
      session,
      createTestViewOptions({ positions: { n3: [0.3, 0.6] } }),
    );
    expect(scene.partitionGap).toBeNull();
    expect(scene.grounds).toHaveLength(5);
    expect(new Set(scene.grounds.map((ground) => ground.group)).size).toBe(2);
    const n3 = scene.nodes.find((node) => node.id === 'n3')!;
    expect([n3.x, n3.y]).toEqual([0.3 * 920, 0.6 * 530]);
  });

  it('interpolates node positions during a layout transition', async () => {
    const session = await createTestSession({
      commands: [{ atMs: 10, do: 'partition', groups: [['n1', 'n3'], ['rest']] }],
    });
    session.seekUs(5000);
    const from = new Map(
      buildStageScene(session, createTestViewOptions()).nodes.map(
        (node) => [node.id, node] as const,
      ),
    );
    session.seekUs(20_000);
    const there = buildStageScene(session, createTestViewOptions());
    const half = buildStageScene(
      session,
      createTestViewOptions({ glide: { from, progress: 0.5 } }),
    );
    half.nodes.forEach((node, index) => {
      const goal = there.nodes[index]!;
      const start = from.get(node.id)!;
      expect(distance(node, { x: (goal.x + start.x) / 2, y: (goal.y + start.y) / 2 })).toBeLessThan(
        1e-6,
      );
    });
    const end = buildStageScene(session, createTestViewOptions({ glide: { from, progress: 1 } }));
    expect(end.nodes).toEqual(there.nodes);
  });

  it('breaks a link at its midpoint if no partition gap crosses it', () => {
    expect(findFirstPartitionGapCrossing(null, { x: 0, y: 0 }, { x: 9, y: 9 })).toBe(0.5);
  });
});

describe('single cut link', () => {
  it('shows which direction still works', async () => {
    const session = await createTestSession({
      commands: [{ atMs: 10, do: 'cut', from: 'n1', to: 'n3', oneWay: true }],
    });
    session.seekUs(20_000);
    const scene = buildStageScene(session, createTestViewOptions());
    const broken = scene.links.filter((link) => link.state !== 'whole');
    expect(broken).toHaveLength(1);
    expect(broken[0]).toMatchObject({ a: 'n3', b: 'n1', state: 'oneWay' });
    expect(buildStageLegend(scene).legend).toContain('oneWay');
  });
});
