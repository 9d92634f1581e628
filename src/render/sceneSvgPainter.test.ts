/**
 * Tests the SVG painter of the cluster view against fake elements, including that it writes only
 * what changed.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { buildStageScene, createStageSceneCache } from '../drawing/buildScene';
import {
  CRASH_AND_PARTITION_SCENARIO,
  createTestSession,
  createTestViewOptions,
} from '../drawing/testing/fixtures';
import { StageSvgPainter } from './sceneSvgPainter';
import { FakeSvgElement } from './testing/fakeSvg';

/** All tests share one cache, just as consecutive frames do in the app. */
const cache = createStageSceneCache();

function createPainter() {
  const svg = new FakeSvgElement('svg');
  const describedIds: string[] = [];
  const painter = new StageSvgPainter(
    svg as unknown as SVGElement,
    (tag) => new FakeSvgElement(tag) as unknown as SVGElement,
    (node) => {
      describedIds.push(node.id);
      return `${node.id} ${node.glyph}`;
    },
  );
  return { svg, painter, spoken: describedIds };
}

describe('SceneSvgPainter', () => {
  it('renders each node as a labeled button and hides other layers from screen readers', async () => {
    const session = await createTestSession();
    session.seekUs(900_000);
    const { svg, painter } = createPainter();
    painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    const buttons = svg.all().filter((one) => one.attributes.get('role') === 'button');
    expect(buttons.map((one) => one.attributes.get('data-node'))).toEqual([...session.world.ids]);
    for (const button of buttons) expect(button.attributes.get('aria-label')).toMatch(/^n\d \w+$/);
    const layers = svg.children.filter((one) => one.tag === 'g');
    const open = layers.filter((one) => one.attributes.get('aria-hidden') !== 'true');
    expect(open.map((one) => one.attributes.get('class'))).toEqual(['layer-nodes']);
  });

  it('orders nodes and their labels correctly after switching to another run', async () => {
    const { svg, painter } = createPainter();
    for (const [nodes, clients] of [
      [3, 2],
      [5, 1],
      [4, 3],
    ] as const) {
      const session = await createTestSession({ algorithm: 'chubby', nodes, params: { clients } });
      painter.paint(buildStageScene(session, createTestViewOptions(), cache));
      const left = svg.all().filter((one) => !one.attributes.has('removed'));
      for (const name of ['data-node', 'data-label'])
        expect(left.flatMap((one) => one.attributes.get(name) ?? [])).toEqual(session.world.ids);
    }
  });

  it('writes nothing when the scene is unchanged', async () => {
    const session = await createTestSession();
    session.seekUs(905_000);
    const { painter } = createPainter();
    painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    FakeSvgElement.writes = 0;
    painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    expect(FakeSvgElement.writes).toBe(0);
  });

  it("updates a node's accessible name only when its state changes", async () => {
    const session = await createTestSession({
      commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
    });
    session.seekUs(990_000);
    const { painter, spoken: describedIds } = createPainter();
    painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    expect(describedIds).toHaveLength(5);
    for (let us = 991_000; us < 1_000_000; us += 1000) {
      session.seekUs(us);
      painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    }
    expect(describedIds).toHaveLength(5);
    session.seekUs(1_000_000);
    painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    expect(describedIds).toHaveLength(6);
  });

  it('reuses pooled elements without leaking over a whole run', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    const { svg, painter } = createPainter();
    const sizes: number[] = [];
    for (let round = 0; round < 3; round++) {
      for (let us = 0; us <= 3_400_000; us += 17_000) {
        session.seekUs(us);
        painter.paint(buildStageScene(session, createTestViewOptions({ messages: 'all' }), cache));
      }
      sizes.push(svg.all().length);
    }
    expect(sizes[2]).toBe(sizes[0]);
  });

  it('removes the nodes of a replaced run', async () => {
    const { svg, painter } = createPainter();
    for (const nodes of [5, 3]) {
      const session = await createTestSession({ nodes });
      session.seekUs(10_000);
      painter.paint(buildStageScene(session, createTestViewOptions(), cache));
    }
    const buttons = svg.all().filter((one) => one.attributes.get('role') === 'button');
    const left = buttons.filter((one) => !one.attributes.has('removed'));
    expect(left).toHaveLength(3);
  });

  it('writes no inline style (forbidden by the CSP) and no invalid number', async () => {
    const session = await createTestSession(CRASH_AND_PARTITION_SCENARIO);
    const { svg, painter } = createPainter();
    for (let us = 0; us <= 3_400_000; us += 50_000) {
      session.seekUs(us);
      painter.paint(buildStageScene(session, createTestViewOptions(), cache));
      for (const element of svg.all()) {
        expect(element.attributes.has('style')).toBe(false);
        for (const value of element.attributes.values())
          expect(value).not.toMatch(/NaN|undefined|Infinity/);
      }
    }
  });
});
