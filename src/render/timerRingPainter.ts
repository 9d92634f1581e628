/**
 * Paints the arcs around a node that show the time left on a timer or lease, clockwise from the
 * top. Countdowns are drawn in bold while the cluster has no leader.
 */
import type { NodeRingMark } from '../drawing/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { appendSvgChild } from './cachedSvgElements';
import { buildArcPath } from './stageSvgPaths';

const TOP_ANGLE = -Math.PI / 2;
const FULL_TURN = 2 * Math.PI;

/**
 * On a node with a smaller radius than this (px), timer arcs move in whole pixels, so a large
 * cluster rarely needs repainting.
 */
const SMALL_NODE_RADIUS = 18;

type TimerRingMark = Exclude<NodeRingMark, { kind: 'voters' }>;

export class TimerRingPainter {
  private readonly root: CachedSvgElement;
  private readonly track: CachedSvgElement;
  private readonly ring: CachedSvgElement;
  /**
   * The arc that shows how long the holder thinks its lease lasts. This can be longer than the lock
   * service thinks.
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

  /**
   * Paints a timer or lease ring around a node of radius `nodeRadius`. `VoteRingPainter` paints
   * vote rings.
   */
  paint(ring: NodeRingMark | null, nodeRadius: number): void {
    const isHidden = ring === null || ring.kind === 'voters';
    this.root.show(!isHidden);
    if (isHidden) return;
    // A lease has two arcs.
    const radius =
      nodeRadius +
      (ring.kind === 'lease' ? Math.max(7, nodeRadius * 0.28) : Math.max(3.5, nodeRadius * 0.2));
    if (radius !== this.radius) this.track.set('d', buildArcPath(radius, 0, FULL_TURN));
    this.radius = radius;
    const steps = Math.round(FULL_TURN * radius) * (nodeRadius < SMALL_NODE_RADIUS ? 1 : 10);
    const share = Math.ceil(getOuterArcFraction(ring) * steps) / steps;
    this.ring.set('class', getRingClass(ring)).set('d', buildArcFromTop(radius, share));
    this.paintLease(ring, radius - 4);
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
