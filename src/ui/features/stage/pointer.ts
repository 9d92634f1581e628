/**
 * A state machine that turns the events of one or two pointers into a click, node drag, pan, pinch,
 * partition stroke or long press. It has no access to the DOM, the session or a clock, and reports
 * gestures to `StageGestureHandlers`.
 */
import type { NodeId } from '../../../engine/protocol';
import { freeRadius, linkAt, messageAt, NODE_REACH, nodeAt, onDisc } from '../../../scene/hit';
import { distance } from '../../../scene/geometry';
import type { Point, Scene } from '../../../scene/types';
import type { Pair } from '../../state/actions/zoomGestures';

/**
 * Movement below this threshold is a click. Touch is less steady than a mouse, so its threshold is
 * larger.
 */
export const DRAG_PX = 6;
export const TOUCH_DRAG_PX = 10;
/** Minimum distance between consecutive points of a stroke. */
const STROKE_STEP_PX = 4;

/** The topmost clickable item at a point. */
export type Under =
  | { readonly of: 'node'; readonly node: NodeId }
  | { readonly of: 'message'; readonly sent: number }
  | { readonly of: 'link'; readonly a: NodeId; readonly b: NodeId }
  | { readonly of: 'ground' };

/** The callbacks through which the state machine reports gestures. */
export interface StageGestures {
  readonly scene: () => Scene | null;
  /** A click or a tap. */
  readonly press: (what: Under, at: Point, touch: boolean) => void;
  /** A long press or right click, which opens the target's action menu. */
  readonly menu: (what: Under, at: Point) => void;
  readonly moveNode: (node: NodeId, to: Point) => void;
  /** Ends a node drag. If `stays` is false, the node returns to where it started. */
  readonly dropNode: (stays: boolean) => void;
  /** True if the background can be dragged, which is only the case while zoomed in. */
  readonly pans: () => boolean;
  readonly pan: (dx: number, dy: number) => void;
  readonly pinch: (from: Pair, to: Pair) => void;
  /** Reports the partition stroke so far, or null when it ends. */
  readonly stroke: (points: readonly Point[] | null) => void;
  /** Applies a completed partition stroke. */
  readonly cut: (points: readonly Point[]) => void;
}

export interface Down {
  readonly knife: boolean;
  readonly touch: boolean;
}

interface Finger {
  readonly id: number;
  readonly at: Point;
}

type State =
  | { readonly at: 'rest' }
  | { readonly at: 'pressed'; readonly start: Point; readonly on: Under; readonly touch: boolean }
  | { readonly at: 'dragging'; readonly node: NodeId; readonly off: Point }
  | { readonly at: 'panning'; readonly last: Point }
  | { readonly at: 'pinching' }
  | { readonly at: 'cutting'; readonly points: readonly Point[] }
  /** The gesture has ended, but the pointer is still down. */
  | { readonly at: 'spent' };

/**
 * The fraction of the free space around a crowded node that counts as a touch on the node. The rest
 * is left for messages.
 */
const SHARE_OF_FINGER = 0.75;

/** Returns the nearest node if it is within touch reach. */
function nodeUnderFinger(scene: Scene, point: Point): NodeId | null {
  const node = scene.nodes.find(({ id }) => id === nodeAt(scene, point));
  if (node === undefined) return null;
  const free = freeRadius(scene, node.id);
  const reach = free < NODE_REACH ? free * SHARE_OF_FINGER : NODE_REACH;
  return distance(node, point) <= Math.max(reach, node.radius + 4) ? node.id : null;
}

/**
 * Hit priority is node disc, message, the area around a node, then link. For touch, a nearby node
 * takes priority over messages.
 */
export function under(scene: Scene | null, point: Point, touch = false): Under {
  if (scene === null) return { of: 'ground' };
  const near = touch ? nodeUnderFinger(scene, point) : null;
  if (near !== null) return { of: 'node', node: near };
  const message = onDisc(scene, point) ? null : messageAt(scene, point);
  if (message !== null) return { of: 'message', sent: message.sent };
  const node = nodeAt(scene, point);
  if (node !== null) return { of: 'node', node };
  const link = linkAt(scene, point);
  return link === null ? { of: 'ground' } : { of: 'link', a: link.a, b: link.b };
}

export class PointerMachine {
  private state: State = { at: 'rest' };
  private fingers: readonly Finger[] = [];

  constructor(private readonly hands: StageGestures) {}

  get busy(): boolean {
    return this.state.at !== 'rest';
  }

  /** True while the current touch can still become a long press. */
  get waits(): boolean {
    return this.state.at === 'pressed' && this.state.touch;
  }

  down(id: number, point: Point, { knife, touch }: Down): void {
    this.fingers = [...this.fingers.filter((finger) => finger.id !== id), { id, at: point }];
    if (this.fingers.length > 2) return;
    if (this.fingers.length === 2) {
      // A second pointer starts a pinch and cancels whatever the first one began.
      this.letGo();
      this.state = { at: 'pinching' };
    } else if (knife) {
      this.state = { at: 'cutting', points: [point] };
      this.hands.stroke([point]);
    } else {
      this.state = {
        at: 'pressed',
        start: point,
        on: under(this.hands.scene(), point, touch),
        touch,
      };
    }
  }

  move(id: number, point: Point): void {
    const before = this.fingers;
    if (!before.some((finger) => finger.id === id)) return;
    this.fingers = before.map((finger) => (finger.id === id ? { id, at: point } : finger));
    if (this.state.at === 'pinching') {
      const [from, to] = [pairOf(before), pairOf(this.fingers)];
      if (from !== null && to !== null) this.hands.pinch(from, to);
      return;
    }
    if (this.state.at === 'pressed') this.begin(this.state, point);
    this.goOn(this.state, point);
  }

  up(id: number, point: Point): void {
    this.fingers = this.fingers.filter((finger) => finger.id !== id);
    const { state } = this;
    const [other] = this.fingers;
    if (other !== undefined) {
      // When one finger of a pinch is lifted, the other continues as a pan.
      if (state.at === 'pinching' && this.fingers.length === 1) {
        this.state = this.hands.pans() ? { at: 'panning', last: other.at } : { at: 'spent' };
      }
      return;
    }
    this.state = { at: 'rest' };
    if (state.at === 'pressed') this.hands.press(state.on, state.start, state.touch);
    if (state.at === 'dragging') this.hands.dropNode(true);
    if (state.at === 'cutting') {
      this.hands.stroke(null);
      this.hands.cut([...state.points, point]);
    }
  }

  /** Called when the pointer has stayed in place long enough. */
  held(): void {
    const { state } = this;
    if (state.at !== 'pressed') return;
    this.state = { at: 'spent' };
    this.hands.menu(state.on, state.start);
  }

  /** Handles a right click or the context menu key. */
  menuAt(point: Point): void {
    if (this.busy) return;
    this.hands.menu(under(this.hands.scene(), point), point);
  }

  /**
   * Returns what a click here would hit. Used for the cursor, and for labeling the hovered node in
   * a large cluster.
   */
  over(point: Point): Under {
    return under(this.hands.scene(), point);
  }

  /**
   * Cancels the gesture after Escape or a lost pointer. Returns true if a gesture was in progress.
   */
  abort(): boolean {
    const { at } = this.state;
    this.letGo();
    this.fingers = [];
    this.state = { at: 'rest' };
    return at !== 'rest';
  }

  /** Undoes the effects of the current gesture. */
  private letGo(): void {
    if (this.state.at === 'cutting') this.hands.stroke(null);
    if (this.state.at === 'dragging') this.hands.dropNode(false);
  }

  /** A press that has moved past the threshold becomes a drag or a pan, or is discarded. */
  private begin(state: Extract<State, { at: 'pressed' }>, point: Point): void {
    const { start, on, touch } = state;
    if (distance(start, point) < (touch ? TOUCH_DRAG_PX : DRAG_PX)) return;
    if (on.of === 'node') {
      const node = this.hands.scene()?.nodes.find((one) => one.id === on.node);
      if (node === undefined) return;
      this.state = {
        at: 'dragging',
        node: on.node,
        off: { x: node.x - start.x, y: node.y - start.y },
      };
    } else if (this.hands.pans()) this.state = { at: 'panning', last: start };
    else if (on.of === 'ground' || touch) this.state = { at: 'spent' };
  }

  private goOn(state: State, point: Point): void {
    if (state.at === 'dragging') {
      const { node, off } = state;
      this.hands.moveNode(node, { x: point.x + off.x, y: point.y + off.y });
    }
    if (state.at === 'panning') {
      this.state = { at: 'panning', last: point };
      this.hands.pan(point.x - state.last.x, point.y - state.last.y);
    }
    if (state.at === 'cutting') {
      const last = state.points[state.points.length - 1];
      if (last !== undefined && distance(last, point) < STROKE_STEP_PX) return;
      const points = [...state.points, point];
      this.state = { at: 'cutting', points };
      this.hands.stroke(points);
    }
  }
}

function pairOf([first, second]: readonly Finger[]): Pair | null {
  return first === undefined || second === undefined ? null : [first.at, second.at];
}
