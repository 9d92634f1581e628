/**
 * Paints the lines that show relationships between nodes: followers, votes, ring successors, tree edges,
 * client connections and watch subscriptions. Lines of one style share one SVG path.
 */
import { trimSegment } from '../drawing/geometry';
import type { RingSuccessorArrow, StageScene, ConnectionLineMark } from '../drawing/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { appendSvgChild, roundToTenth } from './cachedSvgElements';
import { buildArrowheadPath, formatPoint } from './stageSvgPaths';

const n = roundToTenth;

function buildLinePath({ start, end }: RingSuccessorArrow | ConnectionLineMark): string {
  return `M${formatPoint(start)}L${formatPoint(end)}`;
}

function buildCurvePath({ start, bend, end }: ConnectionLineMark): string {
  return `M${formatPoint(start)}Q${formatPoint(bend)} ${formatPoint(end)}`;
}

/**
 * Builds the eye icon that marks the watching node on a line that represents a watch subscription.
 */
function buildWatcherEyePath({ start, bend }: ConnectionLineMark): string {
  const dx = bend.x - start.x;
  const dy = bend.y - start.y;
  const length = Math.hypot(dx, dy) || 1;
  // On a short line, the eye would cover the arrowhead.
  if (length < 14) return '';
  const along = Math.min(24, length / 2) / length;
  return buildEyeIconPath(start.x + dx * along, start.y + dy * along);
}

/** Builds an edge of the spanning tree, with an arrowhead at the parent. */
function buildTreeArrowPath({ start, end }: ConnectionLineMark): string {
  const [, tip] = trimSegment(start, end, 3);
  return `M${formatPoint(start)}L${formatPoint(tip)}${buildArrowheadPath(start, tip, 8)}`;
}

export function buildEyeIconPath(x: number, y: number): string {
  return `M${n(x - 7)} ${n(y)}Q${n(x)} ${n(y - 7)} ${n(x + 7)} ${n(y)}Q${n(x)} ${n(y + 7)} ${n(x - 7)} ${n(y)}ZM${n(x - 2)} ${n(y)}a2 2 0 1 0 4 0a2 2 0 1 0 -4 0`;
}

export class ConnectionPainter {
  private readonly follows: CachedSvgElement;
  private readonly followsStale: CachedSvgElement;
  private readonly votes: CachedSvgElement;
  private readonly steps: CachedSvgElement;
  private readonly closed: CachedSvgElement;
  private readonly heads: CachedSvgElement;
  private readonly ties: CachedSvgElement;
  private readonly sights: CachedSvgElement;
  private readonly ends: CachedSvgElement;
  private readonly eyes: CachedSvgElement;
  private readonly tree: CachedSvgElement;

  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    const part = (name: string): CachedSvgElement => appendSvgChild(make, parent, 'path', name);
    this.follows = part('follows');
    this.followsStale = part('follows follows--stale');
    this.votes = part('vote-line');
    this.steps = part('ring-step');
    this.closed = part('ring-step ring-step--closed');
    this.heads = part('ring-head');
    this.ties = part('tie');
    this.sights = part('sight');
    this.ends = part('sight-end');
    this.eyes = part('sight-eye');
    this.tree = part('tree-edge');
  }

  paint(scene: StageScene): void {
    let steps = '';
    let closed = '';
    let heads = '';
    for (const step of scene.ring) {
      if (step.closed) closed += buildLinePath(step);
      else steps += buildLinePath(step);
      heads += buildArrowheadPath(step.start, step.end);
      if (step.bothWays) heads += buildArrowheadPath(step.end, step.start);
    }
    this.steps.set('d', steps);
    this.closed.set('d', closed);
    this.heads.set('d', heads);
    const join = (
      kind: ConnectionLineMark['kind'],
      build: (tie: ConnectionLineMark) => string,
    ): string =>
      scene.ties
        .filter((tie) => tie.kind === kind)
        .map(build)
        .join('');
    this.follows.set('d', join('follows', buildLinePath));
    this.followsStale.set('d', join('followsStale', buildLinePath));
    this.votes.set('d', join('vote', buildLinePath));
    this.ties.set('d', join('tie', buildCurvePath));
    this.sights.set('d', join('sight', buildCurvePath));
    this.ends.set(
      'd',
      join('sight', ({ bend, end }) => buildArrowheadPath(bend, end, 8)),
    );
    this.eyes.set('d', join('sight', buildWatcherEyePath));
    this.tree.set('d', join('parent', buildTreeArrowPath));
  }
}
