/**
 * Tests that an unregistered algorithm gets a complete drawing, legend and captions from its
 * display settings alone.
 */
import { describe, expect, it } from 'vitest';
import { buildStageLegend } from '../drawing/legend/buildLegend';
import type { NodeId } from '../engine/protocol';
import { describeEvent } from '../narration/captions/stepCaptions';
import { StageSvgPainter } from './sceneSvgPainter';
import { FakeSvgElement } from './testing/fakeSvg';
import { buildStageScene } from '../drawing/buildScene';
import { createTestViewOptions } from '../drawing/testing/fixtures';
import {
  TOY_BANK_ID,
  TOY_HOLDER_LEASE_US,
  TOY_CLIENT_IDS,
  TOY_STORE_NODE_IDS,
  toyPresentation,
  toyAlgorithm,
  createToySession,
  withToyNodeKinds,
} from '../drawing/testing/toyAlgorithm';
import type { NodeDrawingData, StageScene } from '../drawing/types';

/**
 * In the test algorithm, n4 requests the lease at 80 ms, is granted it at 90 ms, and leads at 100
 * ms. n5 requests the lease at 100 ms and is rejected at 120 ms.
 */
const ASKED_US = 80_000;
const GRANTED_US = 90_000;
const ELECTED_US = 100_000;

function buildSceneAt(
  us: number,
  more: Parameters<typeof createTestViewOptions>[0] = {},
): StageScene {
  const session = createToySession();
  session.seekUs(us);
  return buildStageScene(withToyNodeKinds(session), createTestViewOptions(more));
}

function getNode(scene: StageScene, id: NodeId): NodeDrawingData {
  return scene.nodes.find((node) => node.id === id)!;
}

function paintScene(scene: StageScene): FakeSvgElement {
  const svg = new FakeSvgElement('svg');
  const painter = new StageSvgPainter(
    svg as unknown as SVGElement,
    (tag) => new FakeSvgElement(tag) as unknown as SVGElement,
    (node) => node.id,
  );
  painter.paint(scene);
  return svg;
}

/** Returns the visible elements that have the given class. */
function findVisibleByClass(svg: FakeSvgElement, name: string): readonly FakeSvgElement[] {
  const found: FakeSvgElement[] = [];
  const walk = (element: FakeSvgElement): void => {
    if (element.attributes.get('display') === 'none') return;
    if ((element.attributes.get('class') ?? '').split(' ').includes(name)) found.push(element);
    element.children.forEach(walk);
  };
  walk(svg);
  return found;
}

function getTextsByClass(svg: FakeSvgElement, name: string): readonly string[] {
  return findVisibleByClass(svg, name).map((element) => element.textContent);
}

describe('toy service algorithm', () => {
  it.each([920, 390])(
    'puts all nodes on the disc at a width of %i, because it declares no store',
    (width) => {
      const { nodes, table } = buildSceneAt(10_000, { width });
      for (const { x, y, radius } of nodes) {
        expect(Math.hypot(x - table.x, y - table.y)).toBeCloseTo(table.radius);
        expect(radius).toBeGreaterThanOrEqual(9);
      }
    },
  );

  it('distinguishes node kinds by glyph and label', () => {
    const scene = buildSceneAt(10_000);
    expect(scene.nodes.map((node) => node.kind)).toEqual([
      'store',
      'store',
      'store',
      'client',
      'client',
      'bank',
    ]);
    expect(buildStageLegend(scene).legend).toEqual(
      expect.arrayContaining(['kind.store', 'kind.client', 'kind.bank', 'tie']),
    );
    expect(buildStageLegend(scene).legendWords['kind.bank']).toBe('kind.bank');
    expect(['n1', 'n4'].map((id) => getNode(scene, id).label?.title)).toEqual(['Store', '']);
  });

  it('shows remaining time as arcs, which are bold while there is no leader', () => {
    const scene = buildSceneAt(30_000);
    expect(getNode(scene, 'n4').ring).toMatchObject({
      kind: 'countdown',
      share: 0.5,
      racing: true,
      word: 'wait.ask',
    });
    expect(getNode(scene, 'n5').ring).toMatchObject({ share: 0.7 });
    const svg = paintScene(scene);
    expect(findVisibleByClass(svg, 'is-racing')).not.toHaveLength(0);
  });

  it('shows votes in voter order, with a tally', () => {
    const before = getNode(buildSceneAt(ASKED_US + 5000), 'n4').ring;
    expect(before).toMatchObject({ kind: 'voters', have: 0, need: 2, word: 'word.promises' });
    if (before?.kind !== 'voters') throw new Error('no ring of voters');
    expect(before.segments.map(({ node }) => node)).toEqual(TOY_STORE_NODE_IDS);
    const turn = 2 * Math.PI;
    expect(before.notch).toBeCloseTo(-turn / 4 + (turn * 2) / 3, 9);
    expect(before.filled).toBeCloseTo(-turn / 4, 9);
    const scene = buildSceneAt(ASKED_US + 5000);
    expect(getTextsByClass(paintScene(scene), 'label-tally')).toEqual(['has 0, needs 2']);
    expect(buildStageLegend(scene).legendWords.votes).toBe('word.promises');
  });

  it('shrinks a time window arc and removes it when its timer is canceled', () => {
    const open = getNode(buildSceneAt(ELECTED_US + 15_000), 'n5').ring;
    expect(open).toEqual({ kind: 'window', share: 0.75, word: 'wait.answer' });
    expect(getNode(buildSceneAt(ELECTED_US + 20_000), 'n5').ring).toBeNull();
  });

  it("measures a lease on the holder's own clock", () => {
    const us = ELECTED_US + 200_000;
    const session = createToySession();
    session.seekUs(0);
    session.act({ do: 'clock', node: 'n4', ppm: 500_000 });
    // n4's fast clock makes it request the lease earlier, so the remaining time is read from the
    // run.
    session.seekUs(us);
    const holder = getNode(
      buildStageScene(withToyNodeKinds(session), createTestViewOptions()),
      'n4',
    ).ring;
    if (holder?.kind !== 'arc') throw new Error('no lease');
    session.seekUs(us + 30_000);
    const later = getNode(
      buildStageScene(withToyNodeKinds(session), createTestViewOptions()),
      'n4',
    ).ring;
    if (later?.kind !== 'arc') throw new Error('no lease');
    // The arc uses simulation time rather than the node's clock, so 30 ms later it shows 30 ms
    // less.
    expect((holder.share - later.share) * TOY_HOLDER_LEASE_US).toBeCloseTo(30_000, 0);
    // The whole lease lasts 700 ms on a clock that runs 1.5 times as fast.
    expect(holder.share).toBeLessThan(TOY_HOLDER_LEASE_US / 1.5 / TOY_HOLDER_LEASE_US);
  });

  it('draws arcs for deadlines in node state', () => {
    const scene = buildSceneAt(GRANTED_US + 100_000);
    expect(getNode(scene, 'n1').ring).toEqual({
      kind: 'arc',
      share: 0.8,
      word: 'word.kept',
    });
    expect(buildStageLegend(scene).legendWords.arc).toBe('word.kept word.lease');
  });

  it('shows tokens, fencing numbers, counters, logs and connections', () => {
    const scene = buildSceneAt(300_000);
    expect(getNode(scene, 'n4').plate).toEqual({ what: 'token', text: '40', word: '', name: '' });
    const waits = getNode(scene, 'n5');
    expect(waits).toMatchObject({ glyph: 'waiting' });
    expect(waits.plate?.text).toBe('abcdefg');
    expect(waits.label?.chips).toEqual([{ what: 'swallowed', text: 'discarded 3', alarm: false }]);
    const bank = getNode(scene, TOY_BANK_ID);
    expect(bank.plate).toMatchObject({ what: 'token', text: '40' });
    expect(bank.label?.chips).toEqual([
      { what: 'count', text: 'rejected 1', alarm: true },
      { what: 'count', text: 'charged 1', alarm: false },
    ]);
    expect(getNode(scene, 'n1').label?.cells).toEqual({
      terms: [40, 50, null],
      committed: 1,
      before: 0,
    });
    expect(scene.ties.map(({ kind, from, to }) => `${kind} ${from} ${to}`)).toEqual([
      'sight n5 n4',
      'tie n5 n1',
    ]);
    const sight = scene.ties[0]!;
    const watched = getNode(scene, 'n4');
    expect(Math.hypot(sight.end.x - watched.x, sight.end.y - watched.y)).toBeLessThan(
      watched.radius * 1.5,
    );
    const svg = paintScene(scene);
    const getParts = (part: string) =>
      getTextsByClass(svg, `label-${part}`).map((text) => text.replace(/,$/, ''));
    expect(getTextsByClass(svg, 'node-id')).toEqual(scene.nodes.map(({ id }) => id));
    expect(getParts('value')).toEqual(['40', 'abcdefg', '40']);
    expect(getParts('chip')).toEqual(['discarded 3', 'rejected 1', 'charged 1']);
    expect(getTextsByClass(svg, 'cell-term').slice(0, 3)).toEqual(['40', '50', '']);
    expect(findVisibleByClass(svg, 'sight')[0]?.attributes.get('d')).toMatch(/^M.*Q/);
    expect(buildStageLegend(scene).legend).toEqual(
      expect.arrayContaining(['token', 'sight', 'tie']),
    );
  });

  it("shows a message's key field on its pill", () => {
    const flying = buildSceneAt(ASKED_US + 5000).messages.filter(({ from }) => from === 'n4');
    expect(flying).toHaveLength(3);
    for (const mark of flying) expect(mark.text).toBe('ASK(40)');
  });

  it('produces captions from custom and generic sentences', () => {
    const session = createToySession();
    session.seekUs(300_000);
    const run = withToyNodeKinds(session);
    const keys = Array.from({ length: session.trace.length }, (_, event) =>
      describeEvent(run, event),
    );
    expect(
      keys.filter(({ key }) => key === 'says.asks').map(({ values }) => values?.['node']),
    ).toEqual([...TOY_CLIENT_IDS]);
    expect(keys.filter(({ key }) => key === 'says.charged').length).toBeGreaterThan(1);
    expect(keys.every(({ key }) => key.length > 0)).toBe(true);
  });
});

describe('toy ring algorithm', () => {
  const ring = {
    ...toyAlgorithm,
    presentation: { ...toyPresentation, kinds: {}, layout: 'ring' as const },
  };

  function buildRingScene(
    crashed: readonly NodeId[],
    more: Partial<typeof toyPresentation> = {},
  ): StageScene {
    const session = createToySession(
      { ...ring, presentation: { ...ring.presentation, ...more } },
      7,
    );
    session.seekUs(20_000);
    for (const node of crashed) session.act({ do: 'crash', node });
    session.seekUs(30_000);
    return buildStageScene(session, createTestViewOptions());
  }

  it('draws arrows and links only between neighbors', () => {
    const scene = buildRingScene([]);
    expect(scene.ring.map(({ from, to }) => `${from}>${to}`)).toEqual([
      'n1>n2',
      'n2>n3',
      'n3>n4',
      'n4>n5',
      'n5>n6',
      'n6>n7',
      'n7>n1',
    ]);
    expect(scene.ring.some(({ closed }) => closed)).toBe(false);
    expect(scene.links).toHaveLength(7);
    expect(buildStageLegend(scene).legend).toContain('ringStep');
  });

  it('skips crashed nodes', () => {
    const scene = buildRingScene(['n3', 'n4']);
    expect(scene.ring.map(({ from, to }) => `${from}>${to}`)).toEqual([
      'n1>n2',
      'n2>n5',
      'n5>n6',
      'n6>n7',
      'n7>n1',
    ]);
    expect(scene.ring.find(({ from }) => from === 'n2')?.closed).toBe(true);
    expect(buildStageLegend(scene).legend).toContain('closed');
    expect(
      findVisibleByClass(paintScene(scene), 'ring-step--closed')[0]?.attributes.get('d'),
    ).toMatch(/^M/);
  });

  it('uses the order, successors and direction that the algorithm reports', () => {
    const order = ['n1', 'n4', 'n2', 'n7', 'n3', 'n6', 'n5'];
    const scene = buildRingScene([], {
      ring: {
        order: () => order,
        bothWays: () => true,
        next: (_, __, node) => (node === 'n4' ? null : order[(order.indexOf(node) + 1) % 7]!),
      },
    });
    expect(scene.ring.map(({ from }) => from)).toEqual(order.filter((id) => id !== 'n4'));
    expect(scene.ring.every(({ bothWays }) => bothWays)).toBe(true);
    const top = getNode(scene, 'n1');
    const second = getNode(scene, 'n4');
    expect(second.x).toBeGreaterThan(top.x);
    expect(Math.hypot(second.x - top.x, second.y - top.y)).toBeLessThan(
      Math.hypot(getNode(scene, 'n2').x - top.x, getNode(scene, 'n2').y - top.y),
    );
  });
});
