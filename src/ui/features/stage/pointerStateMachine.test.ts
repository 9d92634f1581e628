/**
 * Tests how the pointer state machine recognizes and cancels clicks, drags, pans, pinches, long
 * presses and strokes.
 */
import { describe, expect, it } from 'vitest';
import { buildStageScene } from '../../../drawing/buildScene';
import type { MessageDrawingData } from '../../../drawing/types';
import { createTestSession, createTestViewOptions } from '../../../drawing/testing/fixtures';
import type { PointerDownOptions, StageHitTarget } from './pointerStateMachine';
import type { TouchPair } from '../../state/actions/zoomGestures';
import { PointerStateMachine } from './pointerStateMachine';

const MOUSE: PointerDownOptions = { forcesStroke: false, touch: false };
const FINGER: PointerDownOptions = { forcesStroke: false, touch: true };
const ALT_MOUSE: PointerDownOptions = { forcesStroke: true, touch: false };

const BACKGROUND = { x: 10, y: 10 };

function describeTarget(what: StageHitTarget): string {
  if (what.of === 'node') return what.node;
  if (what.of === 'message') return `message ${what.sent}`;
  return what.of === 'link' ? `link ${what.a} ${what.b}` : 'ground';
}

async function setUp(pans = false) {
  const session = await createTestSession();
  session.seekUs(900_000);
  const scene = buildStageScene(session, createTestViewOptions());
  const calls: string[] = [];
  const pointer = new PointerStateMachine({
    scene: () => scene,
    press: (what, _at, touch) => calls.push(`${touch ? 'tap' : 'click'} ${describeTarget(what)}`),
    menu: (what) => calls.push(`menu ${describeTarget(what)}`),
    moveNode: (node, { x, y }) => calls.push(`move ${node} ${Math.round(x)} ${Math.round(y)}`),
    dropNode: (stays) => calls.push(stays ? 'drop' : 'put back'),
    pans: () => pans,
    pan: (dx, dy) => calls.push(`pan ${dx} ${dy}`),
    pinch: ([a, b]: TouchPair, [c, d]: TouchPair) =>
      calls.push(`pinch ${a.x},${b.x} ${c.x},${d.x}`),
    stroke: (points) => calls.push(points === null ? 'away' : `stroke ${points.length}`),
    cut: (points) => calls.push(`cut ${points.length}`),
  });
  const node = scene.nodes[0]!;
  return {
    made: pointer,
    said: calls,
    scene,
    at: { x: Math.round(node.x), y: Math.round(node.y) },
  };
}

describe('one pointer', () => {
  it('treats movement under six pixels as a click', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, MOUSE);
    pointer.move(1, { x: at.x + 5, y: at.y });
    pointer.up(1, { x: at.x + 5, y: at.y });
    expect(calls).toEqual(['click n1']);
  });

  it('drags a node after six pixels and drops it without selecting it', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, MOUSE);
    pointer.move(1, { x: at.x + 6, y: at.y });
    pointer.move(1, { x: at.x + 20, y: at.y + 10 });
    pointer.up(1, { x: at.x + 20, y: at.y + 10 });
    expect(calls).toEqual([
      `move n1 ${at.x + 6} ${at.y}`,
      `move n1 ${at.x + 20} ${at.y + 10}`,
      'drop',
    ]);
  });

  it('allows more jitter for touch than for a mouse', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, FINGER);
    pointer.move(1, { x: at.x + 9, y: at.y });
    pointer.up(1, { x: at.x + 9, y: at.y });
    expect(calls).toEqual(['tap n1']);
  });

  it('prefers the nearest node over a nearby message for touch', async () => {
    const { made: pointer, said: calls, scene } = await setUp();
    const node = scene.nodes[0]!;
    const link = scene.links.find(({ a, b }) => a === node.id || b === node.id)!;
    const far = link.a === node.id ? link.to : link.from;
    const away = Math.hypot(far.x - node.x, far.y - node.y);
    const share = (node.radius + 3) / away;
    const at = { x: node.x + (far.x - node.x) * share, y: node.y + (far.y - node.y) * share };
    const message = { ...at, sent: 7, w: 20, h: 20 } as MessageDrawingData;
    (scene.messages as MessageDrawingData[]).push(message);
    for (const by of [FINGER, MOUSE]) {
      pointer.down(1, at, by);
      pointer.up(1, at);
    }
    expect(calls).toEqual([`tap ${node.id}`, 'click message 7']);
  });

  it('restores a dragged node on Escape', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, MOUSE);
    pointer.move(1, { x: at.x + 30, y: at.y });
    expect(pointer.abort()).toBe(true);
    pointer.up(1, { x: at.x + 30, y: at.y });
    expect(calls.slice(1)).toEqual(['put back']);
    expect(pointer.abort()).toBe(false);
  });

  it('draws a stroke from the background when not zoomed in', async () => {
    const { made: pointer, said: calls } = await setUp();
    pointer.down(1, BACKGROUND, MOUSE);
    pointer.move(1, { x: 400, y: 400 });
    pointer.up(1, { x: 400, y: 400 });
    expect(calls.splice(0)).toEqual(['stroke 2', 'away', 'cut 3']);
    pointer.down(1, BACKGROUND, MOUSE);
    pointer.up(1, BACKGROUND);
    expect(calls).toEqual(['click ground']);
  });

  it("pans by the pointer's movement when zoomed in", async () => {
    const { made: pointer, said: calls } = await setUp(true);
    pointer.down(1, BACKGROUND, MOUSE);
    pointer.move(1, { x: 13, y: 10 });
    pointer.move(1, { x: 20, y: 15 });
    pointer.move(1, { x: 21, y: 15 });
    pointer.up(1, { x: 21, y: 15 });
    expect(calls).toEqual(['pan 10 5', 'pan 1 0']);
  });

  it('hits a link where nothing covers it, for both click and hover', async () => {
    const { made: pointer, said: calls, scene } = await setUp();
    const link = scene.links[0]!;
    const at = {
      x: link.from.x + (link.to.x - link.from.x) * 0.37,
      y: link.from.y + (link.to.y - link.from.y) * 0.37,
    };
    pointer.down(1, at, MOUSE);
    pointer.up(1, at);
    expect(calls).toEqual([`click link ${link.a} ${link.b}`]);
    expect(pointer.hitTest(at).of).toBe('link');
    expect(pointer.hitTest({ x: 2, y: 2 }).of).toBe('ground');
  });
});

describe('the action menu', () => {
  it('opens once on a long press and ignores the rest of the gesture', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, FINGER);
    expect(pointer.awaitsLongPress).toBe(true);
    pointer.longPress();
    pointer.longPress();
    pointer.move(1, { x: at.x + 80, y: at.y });
    pointer.up(1, { x: at.x + 80, y: at.y });
    expect(calls).toEqual(['menu n1']);
    expect(pointer.busy).toBe(false);
  });

  it('does not open if the touch has moved', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, FINGER);
    pointer.move(1, { x: at.x + 40, y: at.y });
    expect(pointer.awaitsLongPress).toBe(false);
    pointer.longPress();
    pointer.up(1, { x: at.x + 40, y: at.y });
    expect(calls).toEqual([`move n1 ${at.x + 40} ${at.y}`, 'drop']);
  });

  it('opens on right click, but not during another gesture', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.menuAt(at);
    expect(calls).toEqual(['menu n1']);
    pointer.down(1, BACKGROUND, ALT_MOUSE);
    pointer.menuAt(at);
    expect(calls).toEqual(['menu n1', 'stroke 1']);
  });
});

describe('two fingers', () => {
  it('pinch over any target without selecting it', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, FINGER);
    pointer.down(2, { x: at.x + 100, y: at.y }, FINGER);
    pointer.move(2, { x: at.x + 150, y: at.y });
    pointer.up(2, { x: at.x + 150, y: at.y });
    pointer.up(1, at);
    expect(calls).toEqual([`pinch ${at.x},${at.x + 100} ${at.x},${at.x + 150}`]);
    expect(pointer.busy).toBe(false);
  });

  it('cancel the gesture that the first finger started', async () => {
    const { made: pointer, said: calls, at } = await setUp();
    pointer.down(1, at, FINGER);
    pointer.move(1, { x: at.x + 20, y: at.y });
    pointer.down(2, { x: 300, y: 300 }, FINGER);
    expect(calls.slice(1)).toEqual(['put back']);
    const stroke = await setUp();
    stroke.made.down(1, BACKGROUND, { forcesStroke: true, touch: true });
    stroke.made.down(2, { x: 300, y: 300 }, { forcesStroke: true, touch: true });
    stroke.made.up(2, { x: 300, y: 300 });
    stroke.made.up(1, BACKGROUND);
    expect(stroke.said).toEqual(['stroke 1', 'away']);
  });

  it('continue as a pan when one is lifted', async () => {
    const { made: pointer, said: calls } = await setUp(true);
    pointer.down(1, { x: 100, y: 100 }, FINGER);
    pointer.down(2, { x: 200, y: 100 }, FINGER);
    pointer.up(1, { x: 100, y: 100 });
    pointer.move(2, { x: 207, y: 101 });
    pointer.up(2, { x: 207, y: 101 });
    expect(calls).toEqual(['pan 7 1']);
  });
});

describe('a stroke', () => {
  it('applies a stroke once, on release', async () => {
    const { made: pointer, said: calls } = await setUp();
    pointer.down(1, BACKGROUND, ALT_MOUSE);
    pointer.move(1, { x: 11, y: 10 });
    pointer.move(1, { x: 100, y: 10 });
    pointer.up(1, { x: 200, y: 10 });
    expect(calls).toEqual(['stroke 1', 'stroke 2', 'away', 'cut 3']);
    expect(pointer.busy).toBe(false);
  });

  it('starts beside a node, where a click would select it', async () => {
    const { made: pointer, said: calls, at, scene } = await setUp();
    Object.assign(scene.nodes[0]!, { radius: 15 });
    const start = { x: at.x - 40, y: at.y };
    expect(pointer.hitTest(start).of).toBe('node');
    pointer.down(1, start, FINGER);
    pointer.move(1, BACKGROUND);
    expect(calls).toEqual(['stroke 2']);
  });

  it('yields to scrolling, unlike a node drag or a pan', async () => {
    for (const [isZoomed, isOnNode] of [
      [false, false],
      [false, true],
      [true, false],
    ]) {
      const { made: pointer, at } = await setUp(isZoomed);
      pointer.down(1, isOnNode ? at : BACKGROUND, FINGER);
      pointer.move(1, { x: 10, y: 300 });
      expect(pointer.canYieldToScrolling).toBe(!isZoomed && !isOnNode);
    }
  });

  it('cancels a stroke without cutting any link', async () => {
    const { made: pointer, said: calls } = await setUp();
    pointer.down(1, BACKGROUND, ALT_MOUSE);
    pointer.move(1, { x: 100, y: 10 });
    expect(pointer.abort()).toBe(true);
    pointer.up(1, { x: 200, y: 10 });
    expect(calls).toEqual(['stroke 1', 'stroke 2', 'away']);
    expect(pointer.abort()).toBe(false);
  });
});
