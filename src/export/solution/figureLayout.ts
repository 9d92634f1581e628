/**
 * Lays out textbook figures: nodes on a circle or as a graph, arrows that avoid other nodes, and labels that never
 * overlap a node or each other. Labels that do not fit are abbreviated, or else left out.
 */
import type { Edge, NodeId, Topology } from '../../engine/protocol';
import { layOutGraph } from '../../lib/graph-layout/layOutGraph';
import { estimateTextWidth } from '../../drawing/fontMetrics';
import type { Box, Point } from './figureGeometry';
import {
  ORIGIN,
  areBoxesTouching,
  getAngle,
  getDistance,
  getReach,
  measureFromBox,
  measureFromCurve,
  movePoint,
  sampleCurve,
} from './figureGeometry';

export interface FigureNode {
  readonly id: NodeId;
  /** The ID that the algorithm compares, if it differs from the node's name. */
  readonly rank: number | null;
  /** Drawn in place of `rank`, because it decides the election. */
  readonly capacity?: number | undefined;
  readonly isDown: boolean;
  readonly isLeader: boolean;
  /** The node's parent in the spanning tree, if it has one. */
  readonly parent?: NodeId | null;
}

export interface FigureGraph {
  readonly topology: Topology;
  /** The edges of `topology` that are down in at least one direction. */
  readonly cutEdges: readonly Edge[];
}

/** All messages that one node sends to another in a round. */
export interface FigureArrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
  readonly shortLabel: string;
  readonly line: 'request' | 'reply' | 'uncounted';
  /** True if the network loses the messages. A message to a crashed node is drawn as usual. */
  readonly isLost: boolean;
}

export interface Figure {
  readonly nodes: readonly FigureNode[];
  readonly arrows: readonly FigureArrow[];
  readonly isRing: boolean;
  /** Absent if the nodes are drawn on a circle. */
  readonly graph?: FigureGraph | undefined;
}

/** The dimensions that all figures of one exercise share. The origin is at the center. */
export interface FigureFrame {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  readonly nodeRadius: number;
}

export interface PlacedLabel extends Box {
  readonly lines: readonly string[];
}

export interface PlacedArrow extends FigureArrow {
  readonly points: readonly Point[];
}

export interface FigureLayout extends Pick<Figure, 'isRing' | 'graph'> {
  readonly frame: FigureFrame;
  readonly nodes: readonly (FigureNode & Point)[];
  readonly arrows: readonly PlacedArrow[];
  /** One label per arrow, in the same order. Empty if `labelStyle` is `none`. */
  readonly labels: readonly PlacedLabel[];
  readonly labelStyle: 'full' | 'short' | 'none';
}

export const LABEL_FONT_PX = 10.5;
export const LABEL_LINE_PX = 11;
export const NAME_FONT_PX = 13;

/** A printed page holds three small figures in a row, or two larger ones. */
export const SMALL_FIGURE_WIDTH = 220;
const FRAME_SIZES = [
  { width: SMALL_FIGURE_WIDTH, radius: 72 },
  { width: SMALL_FIGURE_WIDTH, radius: 86 },
  { width: 330, radius: 92 },
  { width: 330, radius: 104 },
  { width: 330, radius: 118 },
  { width: 350, radius: 138 },
] as const;

/** Labels are not even tried on more arrows than this. */
const MAX_LABELED_ARROWS = 50;

/** The shortest visible part of an edge. It has room for a message and the tree's arrowhead. */
const MIN_EDGE_LENGTH = 26;

/** Returns half the height that a graph needs. A star's spokes may be closer than other edges. */
function findGraphRadius(topology: Topology, nodeRadius: number): number {
  const { spacing } = layOutGraph(topology, 1000, 1000, 0, 0);
  const wanted = 2 * nodeRadius + (topology.kind === 'star' ? 6 : MIN_EDGE_LENGTH);
  const limit = Math.sqrt(topology.neighbors.size) * wanted;
  return Math.ceil(Math.min(limit, (500 * wanted) / spacing));
}

/** Lists the frames that have room for the nodes, smallest first. */
function listFrames({ nodes, graph }: Figure): readonly [FigureFrame, ...FigureFrame[]] {
  const nameWidth = Math.max(...nodes.map(({ id }) => estimateTextWidth(id, NAME_FONT_PX)));
  const least = nodes.some(({ rank, capacity }) => (capacity ?? rank) !== null)
    ? 16
    : nodes.length > 16
      ? 11
      : 13;
  // A capacity such as "cap. 12" is wider than an ID.
  const margin = nodes.some(({ capacity }) => capacity !== undefined) ? 3 : 0;
  const nodeRadius = Math.min(22, Math.max(least + margin, Math.ceil(nameWidth / 2) + 4));
  const needed = graph
    ? findGraphRadius(graph.topology, nodeRadius)
    : Math.ceil((nodes.length * (2 * nodeRadius + 18)) / (2 * Math.PI));
  const createFrame = (width: number, radius: number): FigureFrame => {
    const height = 2 * (radius + nodeRadius + 7);
    return { width: Math.max(width, height), height, radius, nodeRadius };
  };
  const [first = createFrame(0, needed), ...others] = FRAME_SIZES.filter(
    ({ radius }) => radius >= needed,
  ).map(({ width, radius }) => createFrame(width, radius));
  return [first, ...others];
}

function routeArrows(
  { arrows, isRing, graph }: Figure,
  nodes: FigureLayout['nodes'],
  { radius, nodeRadius }: FigureFrame,
): readonly PlacedArrow[] {
  const pairs = new Set(arrows.map(({ from, to }) => JSON.stringify([from, to])));
  return arrows.map((arrow) => {
    const from = nodes.find(({ id }) => id === arrow.from);
    const to = nodes.find(({ id }) => id === arrow.to);
    if (from === undefined || to === undefined)
      throw new Error(`The figure lacks ${arrow.from} or ${arrow.to}`);
    const hops = (nodes.indexOf(to) - nodes.indexOf(from) + nodes.length) % nodes.length;
    const hasReverse = pairs.has(JSON.stringify([arrow.to, arrow.from]));
    const alongRing = radius * (1 - Math.cos(Math.PI / Math.max(3, nodes.length)));
    // On a graph, every arrow curves, so that it does not hide its edge.
    let bend = graph ? 9 : isRing && hops === 1 ? alongRing : hasReverse ? 7 : 0;
    const others = nodes.filter((node) => node !== from && node !== to);
    const isClear = (point: Point): boolean =>
      others.every((node) => getDistance(node, point) > nodeRadius + 5);
    // An arrow that would touch another node bends toward the center instead.
    const inward = hops <= nodes.length / 2 ? -6 : 6;
    let curve = sampleCurve(from, to, bend);
    for (let tries = 0; !graph && tries < 8 && !curve.every(isClear); tries++)
      curve = sampleCurve(from, to, (bend += inward));
    const points = curve.filter(
      (point) =>
        getDistance(point, from) > nodeRadius + 0.5 && getDistance(point, to) > nodeRadius + 1,
    );
    return { ...arrow, points };
  });
}

/** Returns the text on one line and, if it is long and has a list or a value, on two. */
function listLineBreaks(text: string): readonly (readonly string[])[] {
  const at = text.includes(', ') ? text.indexOf(', ') + 1 : text.search(/ ?\(/);
  return at < 4 ? [[text]] : [[text], [text.slice(0, at), text.slice(at).trim()]];
}

/** Lists the places for an arrow's label, best first. */
function listLabelPlaces(
  { points }: PlacedArrow,
  text: string,
  prefersHorizontal: boolean,
  hasEdgeOnRight: boolean,
): readonly (PlacedLabel & { readonly cost: number })[] {
  const length = getDistance(points[0] ?? ORIGIN, points.at(-1) ?? ORIGIN);
  const places: (PlacedLabel & { cost: number })[] = [];
  for (const lines of listLineBreaks(text)) {
    const width = Math.max(...lines.map((line) => estimateTextWidth(line, LABEL_FONT_PX)));
    const height = lines.length * LABEL_LINE_PX;
    for (const t of [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2]) {
      const index = Math.floor(t * (points.length - 1));
      const [point, next] = [points[index], points[index + 1]];
      if (point === undefined || next === undefined) continue;
      const direction = getAngle(point, next);
      const upright = Math.cos(direction) < -0.001 ? direction + Math.PI : direction;
      for (const angle of [upright, 0]) {
        for (const side of [direction - Math.PI / 2, direction + Math.PI / 2]) {
          for (const gap of [4, 8, 12, 17]) {
            const size = { x: point.x, y: point.y, width, height, angle };
            const isPreferred = (angle === 0) === prefersHorizontal || upright === 0;
            const cost =
              Math.abs(t - 0.5) * 40 +
              gap * 2.5 +
              (isPreferred ? 0 : 14) +
              (lines.length - 1) * 8 +
              (angle === 0 ? 0 : Math.max(0, width - length) * 0.6) +
              (hasEdgeOnRight && side > direction ? 30 : 0) +
              (Math.sin(side) > 0 ? 1 : 0);
            const { x, y } = movePoint(point, side, getReach(size, side) + gap);
            places.push({ x, y, width, height, angle, lines, cost });
          }
        }
      }
    }
  }
  return places.sort((a, b) => a.cost - b.cost);
}

type Drawing = Omit<FigureLayout, 'labels' | 'labelStyle'>;

interface RatedPlace extends PlacedLabel {
  readonly cost: number;
  /** The number of arrows that pass through the label. */
  readonly crossings: number;
  /** True if the label is next to the middle of its own arrow and to no third node. */
  readonly isTidy: boolean;
}

/** Returns the best place that touches no node and none of the `taken` labels, if there is one. */
function placeLabel(
  { frame, nodes, arrows, isRing, graph }: Drawing,
  arrow: PlacedArrow,
  text: string,
  taken: readonly PlacedLabel[],
): RatedPlace | null {
  let best: RatedPlace | null = null;
  for (const place of listLabelPlaces(
    arrow,
    text,
    isRing || text.length <= 2,
    graph !== undefined,
  )) {
    if (best !== null && place.cost >= best.cost) break;
    const measure = measureFromBox(place);
    if (
      Math.abs(place.x) + getReach(place, 0) > frame.width / 2 ||
      Math.abs(place.y) + getReach(place, Math.PI / 2) > frame.height / 2 ||
      nodes.some((node) => measure(node) < frame.nodeRadius + (node.isDown ? 7 : 2)) ||
      taken.some((other) => areBoxesTouching(place, other, 2))
    )
      continue;
    const gaps = arrows.map(({ points }) => measureFromCurve(measure, points));
    const ownGap = gaps[arrows.indexOf(arrow)] ?? 0;
    const crossings = gaps.filter((gap) => gap < 1.5).length;
    // A label that is as close to another arrow as to its own is ambiguous.
    const rivals = gaps.filter((gap) => gap < ownGap + 3).length - 1;
    // Beside the end of an arrow, a label could be mistaken for the node's own.
    const fromMiddle = measure(arrow.points[arrow.points.length >> 1] ?? ORIGIN);
    const isTidy =
      (isRing || (ownGap < 9 && fromMiddle < 16)) &&
      nodes.every(
        (node) => [arrow.from, arrow.to].includes(node.id) || measure(node) > frame.nodeRadius + 5,
      );
    const cost = place.cost + rivals * 30 + (isTidy ? 0 : 80) + crossings * 1000;
    if (best === null || cost < best.cost) best = { ...place, cost, crossings, isTidy };
  }
  return best;
}

/** Places every label. Returns null if one has no free place, or too many are crossed by arrows. */
function placeLabels(
  drawing: Drawing,
  getText: (arrow: PlacedArrow) => string,
  maxCrossings: number,
): readonly RatedPlace[] | null {
  const labels = new Map<PlacedArrow, RatedPlace>();
  let crossings = 0;
  // Short arrows have the fewest places, so they choose first.
  for (const arrow of drawing.arrows.toSorted((a, b) => a.points.length - b.points.length)) {
    const label = placeLabel(drawing, arrow, getText(arrow), [...labels.values()]);
    crossings += label?.crossings ?? 0;
    if (label === null || crossings > maxCrossings) return null;
    labels.set(arrow, label);
  }
  return drawing.arrows.flatMap((arrow) => labels.get(arrow) ?? []);
}

function placeNodesAndArrows(figure: Figure, frame: FigureFrame): Drawing {
  const { isRing, graph } = figure;
  const { width, height, radius } = frame;
  const pad = height / 2 - radius + 4;
  const positions = graph && layOutGraph(graph.topology, width, height, pad, pad).positions;
  const nodes = figure.nodes.map((node, index, { length }) => {
    const at = positions?.[index];
    const point = at
      ? { x: at.x - width / 2, y: at.y - height / 2 }
      : movePoint(ORIGIN, (2 * Math.PI * index) / length - Math.PI / 2, radius);
    return { ...node, ...point };
  });
  return { frame, nodes, arrows: routeArrows(figure, nodes, frame), isRing, graph };
}

function placeFullLabels(drawing: Drawing): readonly RatedPlace[] | null {
  if (drawing.arrows.length > MAX_LABELED_ARROWS) return null;
  return placeLabels(drawing, ({ label }) => label, 0);
}

/** Uses the longest labels that fit. */
function layOutInFrame(figure: Figure, frame: FigureFrame): FigureLayout {
  const drawing = placeNodesAndArrows(figure, frame);
  const { length } = drawing.arrows;
  const full = placeFullLabels(drawing);
  if (full !== null) return { ...drawing, labels: full, labelStyle: 'full' };
  // A label's white background interrupts an arrow that crosses it, which is fine now and then.
  const short =
    length > MAX_LABELED_ARROWS ? null : placeLabels(drawing, (one) => one.shortLabel, length / 4);
  return { ...drawing, labels: short ?? [], labelStyle: short === null ? 'none' : 'short' };
}

/** Lays out figures of the same nodes in one frame: the smallest in which all labels fit well. */
export function layOutFigures(figures: readonly Figure[]): readonly FigureLayout[] {
  const [first] = figures;
  if (first === undefined) return [];
  const frames = listFrames(first);
  const isLargeEnough = (frame: FigureFrame): boolean =>
    frame === frames.at(-1) ||
    figures.every((figure) =>
      placeFullLabels(placeNodesAndArrows(figure, frame))?.every(({ isTidy }) => isTidy),
    );
  const frame = frames.find(isLargeEnough) ?? frames[0];
  return figures.map((figure) => layOutInFrame(figure, frame));
}

export function layOutFigure(figure: Figure): FigureLayout {
  return layOutInFrame(figure, listFrames(figure)[0]);
}
