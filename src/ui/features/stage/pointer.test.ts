/**
 * Tests how the pointer state machine recognizes and cancels clicks, drags, pans, pinches, long
 * presses and strokes.
 */
import { describe, expect, it } from 'vitest';
import { buildScene } from '../../../scene/buildScene';
import type { MessageMark } from '../../../scene/types';
import { sessionOf, viewOf } from '../../../scene/testing/runs';
import type { Down, Under } from './pointer';
import type { Pair } from '../../state/actions/zoomGestures';
import { PointerMachine } from './pointer';

const MOUSE: Down = { knife: false, touch: false };
const FINGER: Down = { knife: false, touch: true };
const KNIFE: Down = { knife: true, touch: false };

const GROUND = { x: 10, y: 10 };

function name(what: Under): string {
  if (what.of === 'node') return what.node;
  if (what.of === 'message') return `message ${what.sent}`;
  return what.of === 'link' ? `link ${what.a} ${what.b}` : 'ground';
}

async function machine(pans = false) {
  const session = await sessionOf();
  session.seekUs(900_000);
  const scene = buildScene(session, viewOf());
  const said: string[] = [];
  const made = new PointerMachine({
    scene: () => scene,
    press: (what, _at, touch) => said.push(`${touch ? 'tap' : 'click'} ${name(what)}`),
    menu: (what) => said.push(`menu ${name(what)}`),
    moveNode: (node, { x, y }) => said.push(`move ${node} ${Math.round(x)} ${Math.round(y)}`),
    dropNode: (stays) => said.push(stays ? 'drop' : 'put back'),
    pans: () => pans,
    pan: (dx, dy) => said.push(`pan ${dx} ${dy}`),
    pinch: ([a, b]: Pair, [c, d]: Pair) => said.push(`pinch ${a.x},${b.x} ${c.x},${d.x}`),
    stroke: (points) => said.push(points === null ? 'away' : `stroke ${points.length}`),
    cut: (points) => said.push(`cut ${points.length}`),
  });
  const node = scene.nodes[0]!;
  return { made, said, scene, at: { x: Math.round(node.x), y: Math.round(node.y) } };
}

describe('one pointer', () => {
  it("treats movement under six pixels as a click", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, MOUSE);
    made.move(1, { x: at.x + 5, y: at.y });
    made.up(1, { x: at.x + 5, y: at.y });
    expect(said).toEqual(['click n1']);
  });

  it("drags a node after six pixels and drops it without selecting it", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, MOUSE);
    made.move(1, { x: at.x + 6, y: at.y });
    made.move(1, { x: at.x + 20, y: at.y + 10 });
    made.up(1, { x: at.x + 20, y: at.y + 10 });
    expect(said).toEqual([
      `move n1 ${at.x + 6} ${at.y}`,
      `move n1 ${at.x + 20} ${at.y + 10}`,
      'drop',
    ]);
  });

  it("allows more jitter for touch than for a mouse", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, FINGER);
    made.move(1, { x: at.x + 9, y: at.y });
    made.up(1, { x: at.x + 9, y: at.y });
    expect(said).toEqual(['tap n1']);
  });

  it("prefers the nearest node over a nearby message for touch", async () => {
    const { made, said, scene } = await machine();
    const node = scene.nodes[0]!;
    const link = scene.links.find(({ a, b }) => a === node.id || b === node.id)!;
    const far = link.a === node.id ? link.to : link.from;
    const away = Math.hypot(far.x - node.x, far.y - node.y);
    const share = (node.radius + 3) / away;
    const at = { x: node.x + (far.x - node.x) * share, y: node.y + (far.y - node.y) * share };
    const message = { ...at, sent: 7, w: 20, h: 20 } as MessageMark;
    (scene.messages as MessageMark[]).push(message);
    for (const by of [FINGER, MOUSE]) {
      made.down(1, at, by);
      made.up(1, at);
    }
    expect(said).toEqual([`tap ${node.id}`, 'click message 7']);
  });

  it("restores a dragged node on Escape", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, MOUSE);
    made.move(1, { x: at.x + 30, y: at.y });
    expect(made.abort()).toBe(true);
    made.up(1, { x: at.x + 30, y: at.y });
    expect(said.slice(1)).toEqual(['put back']);
    expect(made.abort()).toBe(false);
  });

  it("ignores a background drag when not zoomed in", async () => {
    const { made, said } = await machine();
    made.down(1, GROUND, MOUSE);
    made.move(1, { x: 400, y: 400 });
    made.up(1, { x: 400, y: 400 });
    expect(said).toEqual([]);
    made.down(1, GROUND, MOUSE);
    made.up(1, GROUND);
    expect(said).toEqual(['click ground']);
  });

  it("pans by the pointer's movement when zoomed in", async () => {
    const { made, said } = await machine(true);
    made.down(1, GROUND, MOUSE);
    made.move(1, { x: 13, y: 10 });
    made.move(1, { x: 20, y: 15 });
    made.move(1, { x: 21, y: 15 });
    made.up(1, { x: 21, y: 15 });
    expect(said).toEqual(['pan 10 5', 'pan 1 0']);
  });

  it("hits a link where nothing covers it, for both click and hover", async () => {
    const { made, said, scene } = await machine();
    const link = scene.links[0]!;
    const at = {
      x: link.from.x + (link.to.x - link.from.x) * 0.37,
      y: link.from.y + (link.to.y - link.from.y) * 0.37,
    };
    made.down(1, at, MOUSE);
    made.up(1, at);
    expect(said).toEqual([`click link ${link.a} ${link.b}`]);
    expect(made.over(at).of).toBe('link');
    expect(made.over({ x: 2, y: 2 }).of).toBe('ground');
  });
});

describe("the action menu", () => {
  it("opens once on a long press and ignores the rest of the gesture", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, FINGER);
    expect(made.waits).toBe(true);
    made.held();
    made.held();
    made.move(1, { x: at.x + 80, y: at.y });
    made.up(1, { x: at.x + 80, y: at.y });
    expect(said).toEqual(['menu n1']);
    expect(made.busy).toBe(false);
  });

  it("does not open if the touch has moved", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, FINGER);
    made.move(1, { x: at.x + 40, y: at.y });
    expect(made.waits).toBe(false);
    made.held();
    made.up(1, { x: at.x + 40, y: at.y });
    expect(said).toEqual([`move n1 ${at.x + 40} ${at.y}`, 'drop']);
  });

  it("opens on right click, but not during another gesture", async () => {
    const { made, said, at } = await machine();
    made.menuAt(at);
    expect(said).toEqual(['menu n1']);
    made.down(1, GROUND, KNIFE);
    made.menuAt(at);
    expect(said).toEqual(['menu n1', 'stroke 1']);
  });
});

describe('two fingers', () => {
  it("pinch over any target without selecting it", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, FINGER);
    made.down(2, { x: at.x + 100, y: at.y }, FINGER);
    made.move(2, { x: at.x + 150, y: at.y });
    made.up(2, { x: at.x + 150, y: at.y });
    made.up(1, at);
    expect(said).toEqual([`pinch ${at.x},${at.x + 100} ${at.x},${at.x + 150}`]);
    expect(made.busy).toBe(false);
  });

  it("cancel the gesture that the first finger started", async () => {
    const { made, said, at } = await machine();
    made.down(1, at, FINGER);
    made.move(1, { x: at.x + 20, y: at.y });
    made.down(2, { x: 300, y: 300 }, FINGER);
    expect(said.slice(1)).toEqual(['put back']);
    const knife = await machine();
    knife.made.down(1, GROUND, { knife: true, touch: true });
    knife.made.down(2, { x: 300, y: 300 }, { knife: true, touch: true });
    knife.made.up(2, { x: 300, y: 300 });
    knife.made.up(1, GROUND);
    expect(knife.said).toEqual(['stroke 1', 'away']);
  });

  it("continue as a pan when one is lifted", async () => {
    const { made, said } = await machine(true);
    made.down(1, { x: 100, y: 100 }, FINGER);
    made.down(2, { x: 200, y: 100 }, FINGER);
    made.up(1, { x: 100, y: 100 });
    made.move(2, { x: 207, y: 101 });
    made.up(2, { x: 207, y: 101 });
    expect(said).toEqual(['pan 7 1']);
  });
});

describe("the Partition tool", () => {
  it("applies a stroke once, on release", async () => {
    const { made, said } = await machine();
    made.down(1, GROUND, KNIFE);
    made.move(1, { x: 11, y: 10 });
    made.move(1, { x: 100, y: 10 });
    made.up(1, { x: 200, y: 10 });
    expect(said).toEqual(['stroke 1', 'stroke 2', 'away', 'cut 3']);
    expect(made.busy).toBe(false);
  });

  it("cancels a stroke without cutting any link", async () => {
    const { made, said } = await machine();
    made.down(1, GROUND, KNIFE);
    made.move(1, { x: 100, y: 10 });
    expect(made.abort()).toBe(true);
    made.up(1, { x: 200, y: 10 });
    expect(said).toEqual(['stroke 1', 'stroke 2', 'away']);
    expect(made.abort()).toBe(false);
  });
});
