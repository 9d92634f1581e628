/**
 * Paints the network behind the nodes: the paper of a full mesh, the links and any partition. Links in
 * the same state share one SVG path, which is rewritten only when the links change.
 */
import { distance, getPointBetween } from '../drawing/geometry';
import { getMessageLaneNormal } from '../drawing/messages/messagePaths';
import { buildJaggedLine } from '../drawing/network/partitionGapGeometry';
import type { NetworkLinkMark, NodeDrawingData, Point, StageScene } from '../drawing/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { buildCirclePath, buildPolylinePath, buildPartitionGapPaths } from './stageSvgPaths';

interface TintElement {
  readonly root: CachedSvgElement;
}

/** Half the width of the gap in a cut link, in px. */
const CUT_HALF_GAP = 9;

function buildSegmentPath(a: Point, b: Point): string {
  return buildPolylinePath([a, b]);
}

/** Draws a cut link as two segments with a gap, each ending in a short crossbar. */
function buildCutLinkPath(link: NetworkLinkMark): string {
  const length = Math.hypot(link.to.x - link.from.x, link.to.y - link.from.y) || 1;
  const half = Math.min(0.15, CUT_HALF_GAP / length);
  const p = getPointBetween(link.from, link.to, Math.max(0.03, link.partitionLineAt - half));
  const q = getPointBetween(link.from, link.to, Math.min(0.97, link.partitionLineEnd + half));
  const nx = (-(link.to.y - link.from.y) / length) * 5;
  const ny = ((link.to.x - link.from.x) / length) * 5;
  const bar = (at: Point): string =>
    buildSegmentPath({ x: at.x - nx, y: at.y - ny }, { x: at.x + nx, y: at.y + ny });
  return buildSegmentPath(link.from, p) + bar(p) + buildSegmentPath(q, link.to) + bar(q);
}

/**
 * A link that works in only one direction is drawn as two parallel lines, each this many px from
 * the center line.
 */
const LANE_OFFSET = 5;

/** Shifts one direction of a link sideways, so that the two directions do not overlap. */
function offsetToLane(link: NetworkLinkMark, from: Point, to: Point): NetworkLinkMark {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const out = getMessageLaneNormal((to.x - from.x) / length, (to.y - from.y) / length);
  const move = (p: Point): Point => ({
    x: p.x + out.x * LANE_OFFSET,
    y: p.y + out.y * LANE_OFFSET,
  });
  return { ...link, from: move(from), to: move(to) };
}

/** Draws the working direction of a one-way link as a line with arrowheads. */
function buildOpenDirectionPath(link: NetworkLinkMark): string {
  const { from, to } = offsetToLane(link, link.from, link.to);
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const ux = (to.x - from.x) / length;
  const uy = (to.y - from.y) / length;
  let d = buildSegmentPath(from, to);
  for (const fraction of [0.3, 0.56, 0.82]) {
    const tip = getPointBetween(from, to, fraction);
    const wing = (side: number): Point => ({
      x: tip.x - ux * 10 - uy * 6 * side,
      y: tip.y - uy * 10 + ux * 6 * side,
    });
    d += buildPolylinePath([wing(1), tip, wing(-1)]);
  }
  return d;
}

/**
 * Draws the failed direction of a one-way link as a broken line, parallel to the working direction.
 */
function buildCutDirectionPath(link: NetworkLinkMark): string {
  const back = offsetToLane(link, link.to, link.from);
  return buildCutLinkPath({ ...link, from: back.to, to: back.from });
}

/** A shorter border tears a single line. */
const MAX_TEAR_LENGTH = 64;

function buildTearPath([a, b]: readonly [Point, Point]): string {
  const length = distance(a, b);
  const steps = Math.max(3, Math.round(length / 8));
  return buildPolylinePath(
    Array.from({ length: steps + 1 }, (_, step) => {
      const { x, y } = getPointBetween(a, b, step / steps);
      const swing = (step % 2 === 0 ? 2 : -2) / length;
      return { x: x + (a.y - b.y) * swing, y: y + (b.x - a.x) * swing };
    }),
  );
}

/** Scissors, centered on the current point. */
const SCISSORS_PATH = 'm8-8l-12 12a3 3 0 1 0 .1.1m11.9 3.9l-12-12a3 3 0 1 1 .1-.1';

export class NetworkPainter {
  private readonly paper: CachedSvgElement;
  private readonly tints: SvgElementPool<TintElement>;
  private readonly gapFibers: CachedSvgElement;
  private readonly gapArea: CachedSvgElement;
  private readonly gapEdges: CachedSvgElement;
  private readonly border: CachedSvgElement;
  private readonly tears: readonly CachedSvgElement[];
  private readonly idle: CachedSvgElement;
  private readonly altered: CachedSvgElement;
  private readonly picked: CachedSvgElement;
  private readonly cut: CachedSvgElement;
  private readonly open: CachedSvgElement;
  private readonly crossed: CachedSvgElement;
  private readonly stroke: CachedSvgElement;
  private readonly strokeStart: CachedSvgElement;
  private readonly strokeEnd: CachedSvgElement;
  private readonly scissors: CachedSvgElement;
  private links: readonly NetworkLinkMark[] | null = null;
  private gapKey = '';

  constructor(
    make: SvgElementFactory,
    under: CachedSvgElement,
    ties: CachedSvgElement,
    over: CachedSvgElement,
  ) {
    this.paper = appendSvgChild(make, under, 'rect', 'stage-paper');
    this.gapFibers = appendSvgChild(make, under, 'path', 'stage-gap-fibers');
    this.gapEdges = appendSvgChild(make, under, 'path', 'stage-gap-edge');
    this.gapArea = appendSvgChild(make, under, 'path', 'stage-gap');
    this.border = appendSvgChild(make, under, 'path', 'stage-border');
    const tints = appendSvgChild(make, under, 'g');
    this.tints = new SvgElementPool(() => ({ root: appendSvgChild(make, tints, 'circle') }));
    this.idle = appendSvgChild(make, under, 'path', 'stage-link stage-link--edge');
    this.altered = appendSvgChild(make, under, 'path', 'stage-link stage-link--altered');
    this.picked = appendSvgChild(make, under, 'path', 'stage-link stage-link--picked');
    this.cut = appendSvgChild(make, under, 'path', 'stage-link stage-link--cut');
    this.open = appendSvgChild(make, under, 'path', 'stage-link stage-link--open');
    this.crossed = appendSvgChild(make, under, 'path', 'stage-crossed');
    this.tears = ['stage-tear', 'stage-tear stage-tear--gap'].map((name) =>
      appendSvgChild(make, ties, 'path', name),
    );
    this.stroke = appendSvgChild(make, over, 'path', 'stage-stroke');
    this.strokeStart = appendSvgChild(make, over, 'path', 'stage-stroke-start');
    this.strokeEnd = appendSvgChild(make, over, 'path', 'stage-stroke-end');
    this.scissors = appendSvgChild(make, over, 'path', 'stage-scissors');
  }

  paint(scene: StageScene): void {
    this.paper.show(scene.paper !== null);
    if (scene.paper !== null) {
      this.paper.setBox(scene.paper).set('rx', scene.paper.rx).set('ry', scene.paper.ry);
    }
    this.paintTints(scene);
    this.paintPartitionLine(scene);
    if (this.links !== scene.links) {
      this.links = scene.links;
      this.paintLinks(scene);
    }
    this.paintStroke(scene);
  }

  private paintTints(scene: StageScene): void {
    this.tints.begin();
    for (const ground of scene.grounds) {
      this.tints
        .next()
        .root.set('class', `stage-ground stage-ground--${ground.group % 6}`)
        .set('cx', ground.x)
        .set('cy', ground.y)
        .set('r', ground.radius);
    }
    this.tints.end();
  }

  private paintPartitionLine(scene: StageScene): void {
    const { partitionGap, partitionBorder } = scene;
    const key = JSON.stringify(partitionGap ?? partitionBorder);
    if (key === this.gapKey) return;
    this.gapKey = key;
    const outline =
      partitionGap === null
        ? { area: '', edges: '' }
        : buildPartitionGapPaths(partitionGap, scene.table);
    const isShort = ([a, b]: readonly [Point, Point]): boolean =>
      scene.figures !== undefined &&
      distance(a, b) < MAX_TEAR_LENGTH * (scene.magnification?.scale ?? 1);
    const border = partitionBorder
      .filter((line) => !isShort(line))
      .map(([a, b]) => buildPolylinePath([a, ...buildJaggedLine(a, b, 5, 5).slice(1, -1), b]));
    this.border.set('d', border.join(''));
    for (const part of this.tears)
      part.set('d', partitionBorder.filter(isShort).map(buildTearPath).join(''));
    this.gapArea.set('d', outline.area);
    this.gapFibers.set('d', outline.edges);
    this.gapEdges.set('d', outline.edges);
  }

  private paintLinks(scene: StageScene): void {
    let idle = '';
    let cut = '';
    let open = '';
    let altered = '';
    let picked = '';
    for (const link of scene.links) {
      if (link.picked) picked += buildSegmentPath(link.from, link.to);
      if (link.state === 'whole' && link.altered) altered += buildSegmentPath(link.from, link.to);
      else if (link.state === 'whole')
        idle += link.isEdge ? buildSegmentPath(link.from, link.to) : '';
      else if (link.state === 'cut') cut += link.crossesPartition ? '' : buildCutLinkPath(link);
      else {
        open += buildOpenDirectionPath(link);
        cut += buildCutDirectionPath(link);
      }
    }
    this.idle.set('d', idle);
    this.altered.set('d', altered);
    this.picked.set('d', picked);
    this.cut.set('d', cut);
    this.open.set('d', open);
  }

  private paintStroke({ stroke, nodes }: StageScene): void {
    const { points = [], pairs = [], separated = [] } = stroke ?? {};
    const findNodes = (ids: readonly string[]): NodeDrawingData[] =>
      nodes.filter(({ id }) => ids.includes(id));
    const affected =
      separated.length > 0
        ? findNodes(separated).map((node) => buildCirclePath(node, node.radius * 1.2 + 7))
        : pairs.map((pair) => buildPolylinePath(findNodes(pair)));
    const [start, end] = [points[0], points.at(-1)];
    this.crossed.set('d', affected.join(''));
    this.stroke.set('d', buildPolylinePath(points));
    this.strokeStart.set('d', start ? buildCirclePath(start, 6) : '');
    this.strokeEnd.set('d', end ? buildCirclePath(end, 20) : '');
    this.scissors.set('d', end ? buildPolylinePath([end]) + SCISSORS_PATH : '');
  }
}
