/**
 * Tests every node layout with 1 to 50 nodes at many screen sizes. Nodes must not touch, labels
 * must not be covered or clipped, and clusters of up to 15 nodes must be fully labeled.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Presentation } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { buildStageScene } from '../buildScene';
import { getNodeLabelBoxes } from '../nodes/nodeLabelLayout';
import { getNodeIdFontPx } from './nodeSizes';
import { distance } from '../geometry';
import { findLayoutProblems } from '../testing/findLayoutProblems';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';
import { overrideProperties } from '../testing/overrideObjectProperties';
import type { StageScene } from '../types';

const STAGES = [
  ['desktop', 920, 530],
  ['laptop', 1006, 520],
  ['short window', 920, 260],
  ['phone', 390, 390],
  ['half a phone', 390, 240],
] as const;
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 13, 15, 16, 19, 25, 33, 50];
const LAYOUTS = ['circle', 'ring'] as const;

function withLayout(run: RunView, layout: Presentation['layout']): RunView {
  return overrideProperties(run, {
    algorithm: (real) => ({ ...real, presentation: { ...real.presentation, layout } }),
  });
}

/**
 * Filters out reports of small click targets when the screen is too cramped for any layout to avoid
 * them.
 */
function ignoreUnavoidable(
  scene: StageScene,
  found: readonly string[],
  isCramped: boolean,
): readonly string[] {
  return isCramped ? found.filter((fault) => !fault.endsWith('is hard to hit')) : found;
}

/** Lists the nodes whose ID is drawn, inside them or else in their label. */
const listNamedNodes = ({ nodes }: StageScene) =>
  nodes
    .filter(
      (node) =>
        getNodeIdFontPx(node.id, node.radius) > 0 || getNodeLabelBoxes(node)[0]?.text === node.id,
    )
    .map(({ id }) => id);

/** Describes each pair of nodes whose discs touch. */
function findTouchingNodes(scene: StageScene): readonly string[] {
  const found: string[] = [];
  scene.nodes.forEach((a, index) => {
    for (const b of scene.nodes.slice(index + 1)) {
      if (distance(a, b) < a.radius + b.radius + 1) found.push(`${a.id} touches ${b.id}`);
    }
  });
  return found;
}

describe.each(STAGES)('%s stage', (_, width, height) => {
  describe.each(LAYOUTS)('%s layout', (layout) => {
    it.each(COUNTS)('lays out %i nodes without layout problems', async (nodes) => {
      const session = await createTestSession({ nodes });
      session.seekUs(nodes > 25 ? 20_000 : 420_000);
      const run = withLayout(session, layout);
      const view = createTestViewOptions({
        width,
        height,
        selected: 'n1',
        named: [`n${nodes}`],
      });
      const scene = buildStageScene(run, view);
      const isCramped = nodes > 15 && (width < 600 || height < 300);
      expect(ignoreUnavoidable(scene, findLayoutProblems(scene, width), isCramped)).toEqual([]);
      expect(findTouchingNodes(scene)).toEqual([]);
      const named = scene.nodes.filter((node) => node.label !== null);
      if (nodes <= 15) expect(named).toHaveLength(nodes);
      expect(listNamedNodes(scene)).toEqual(expect.arrayContaining(['n1', `n${nodes}`]));
      // Messages need space, so the circle must span about half of the stage's shorter side or
      // more.
      if (nodes > 1 && scene.table.radius > 0) {
        expect(scene.table.radius * 2).toBeGreaterThan(Math.min(width, height) * 0.45);
      }
    });
  });

  it('fills the view of a 1366 × 768 screen with the disc', async () => {
    const view = createTestViewOptions({ width: 802, height: 506 });
    const { table } = buildStageScene(await createTestSession({ nodes: 5 }), view);
    expect(table.radius * 2).toBeGreaterThan(400);
  });

  it('shows the IDs of all 25 nodes', async () => {
    const session = await createTestSession({ nodes: 25 });
    session.seekUs(0);
    const scene = buildStageScene(session, createTestViewOptions({ width, height }));
    expect(listNamedNodes(scene)).toHaveLength(25);
  });
});

describe('grid layout', () => {
  it('replaces the circle when the nodes do not fit on it', async () => {
    const session = await createTestSession({ nodes: 50 });
    session.seekUs(0);
    const phone = buildStageScene(session, createTestViewOptions({ width: 390, height: 390 }));
    expect(phone.table.radius).toBe(0);
    expect(new Set(phone.nodes.map((node) => Math.round(node.y))).size).toBeLessThan(10);
    const desktop = buildStageScene(session, createTestViewOptions());
    expect(desktop.table.radius).toBeGreaterThan(150);
  });

  it('tints partition groups instead of moving nodes', async () => {
    const session = await createTestSession({
      nodes: 50,
      commands: [{ atMs: 10, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
    });
    session.seekUs(20_000);
    const scene = buildStageScene(session, createTestViewOptions({ width: 390, height: 390 }));
    expect(scene.partitionGap).toBeNull();
    expect(new Set(scene.grounds.map((ground) => ground.group)).size).toBe(2);
  });
});

describe('labels in a large cluster', () => {
  it('are full-size for nodes in the caption and small for the others', async () => {
    const session = await createTestSession({ algorithm: 'ring', nodes: 25 });
    session.seekUs(0);
    const scene = buildStageScene(session, createTestViewOptions({ named: ['n21'] }));
    for (const node of scene.nodes) {
      expect(node.label?.form, node.id).toBe(node.id === 'n21' ? 'line' : 'small');
    }
  });
});
