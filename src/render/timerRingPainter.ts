/**
 * Paints the timer arcs around a node: a countdown, a time window, or a lease (two arcs). An arc
 * always shows the remaining time, clockwise from the top. Countdowns are bold while there is no
 * leader.
 */
import type { NodeRingMark } from '../scene/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { appendSvgChild } from './cachedSvgElements';
import { buildArcPath } from './stageSvgPaths';

const TOP_ANGLE = -Math.PI / 2;
const FULL_TURN = 2 * Math.PI;

/** Below this radius (px), arcs move in whole pixels, so a large cluster rarely needs repainting. */
const SMALL_NODE_RADIUS = 18;

type TimerRingMark = Exclude<NodeRingMark, { kind: 'voters' }>;

export class TimerRingPainter {
  private readonly root: CachedSvgElement;
  private readonly track: CachedSvgElement;
  private readonly ring: CachedSvgElement;
  /**
   * The inner arc shows the lease as its holder sees it, including the portion that extends past
   * the expiry known to the service.
   */
  private readonly inner: CachedSvgElement;
  private readonly danger: CachedSvgElement;
  private radius = 0;

  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    this.root = appendSvgChild(make, parent, 'g').show(false);
    this.track = appendSvgChild(make, this.root, 'path', 'node-track');
    this.ring = appendSvgChild(make, this.root, 'path');
    this.inner = appendSvgChild(make, this.root, 'path', 'node-ring node-ring--holder');
    this.danger = appendSvgChild(make, this.root, 'path', 'node-ring node-ring--danger');
  }

  /** `nodeRadius` is the radius of the node's disc. Vote rings are left to `VoteRingPainter`. */
  paint(ring: NodeRingMark | null, nodeRadius: number): void {
    const isHidden = ring === null || ring.kind === 'voters';
    this.root.show(!isHidden);
    if (isHidden) return;
    const radius = nodeRadius + Math.max(3.5, nodeRadius * 0.2);
    if (radius !== this.radius) this.track.set('d', buildArcPath(radius, 0, FULL_TURN));
    this.radius = radius;
    const steps = Math.round(FULL_TURN * radius) * (nodeRadius < SMALL_NODE_RADIUS ? 1 : 10);
    const share = Math.ceil(getOuterArcFraction(ring) * steps) / steps;
    this.ring.set('class', getRingClass(ring)).set('d', buildArcFromTop(radius, share));
    this.paintLease(ring, radius - Math.max(3, nodeRadius * 0.12));
  }

  private paintLease(ring: TimerRingMark, radius: number): void {
    const lease = ring.kind === 'lease' ? ring : null;
    this.inner.show(lease !== null);
    this.danger.show(lease !== null && lease.danger !== null);
    if (lease === null) return;
    this.inner.set('d', buildArcFromTop(radius, lease.holder ?? 0));
    if (lease.danger === null) return;
    const [from, to] = lease.danger;
    this.danger.set(
      'd',
      buildArcPath(radius, TOP_ANGLE + FULL_TURN * from, TOP_ANGLE + FULL_TURN * to),
    );
  }
}

function buildArcFromTop(radius: number, share: number): string {
  return buildArcPath(radius, TOP_ANGLE, TOP_ANGLE + FULL_TURN * share);
}

function getOuterArcFraction(ring: TimerRingMark): number {
  return ring.kind === 'lease' ? (ring.service ?? 0) : ring.share;
}

function getRingClass(ring: TimerRingMark): string {
  switch (ring.kind) {
    case 'window':
      return 'node-ring node-ring--window';
    case 'lease':
      return 'node-ring node-ring--service';
    case 'arc':
      return ring.danger ? 'node-ring node-ring--danger' : 'node-ring node-ring--arc';
    case 'countdown':
      return ring.racing ? 'node-ring is-racing' : 'node-ring';
  }
}
