/** Draws a node's latest exchanges as arrows: solid for what it received, and dashed for what it sent. */
import type { NodeId } from '../../engine/protocol';
import { getAngle, movePoint } from '../arrows/curves';
import { getReach } from '../arrows/labelBoxes';
import type { FigureLineMark, FigureMarks, FigureTagMark } from '../figureTypes';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import {
  distance,
  distanceToBox,
  doBoxesOverlap,
  doesSegmentIntersectBox,
  getPointBetween,
  isBoxWithinBounds,
} from '../geometry';
import { CROWN_REACH, getNodeRadiusWithRing } from '../layout/nodeSizes';
import type { Box, NodeDrawingData, Point, StageViewOptions } from '../types';
import type { PeerKnowledge } from './nodeKnowledge';

/** How far each direction keeps to its side of the line between two nodes, in px. */
const LANE_PX = 6;
const MIN_ARROW_PX = 14;
const TAG_HEIGHT = 20;
/** More exchanges than this get no names. */
const MAX_NAMED_EXCHANGES = 8;
/** The places to try for a name, as fractions of its arrow. */
const TAG_SHARES = [0.5, 0.35, 0.65, 0.2, 0.8];

interface Arrow {
  readonly name: string;
  readonly isSent: boolean;
  readonly start: Point;
  readonly end: Point;
}

/** An arrow from above stops at the crown. */
function getClearance(node: NodeDrawingData, angle: number): number {
  const isAtCrown = node.glyph === 'crown' && Math.sin(angle) < -0.75;
  return (isAtCrown ? node.radius * CROWN_REACH : getNodeRadiusWithRing(node.radius)) + 3;
}

function buildArrow(from: NodeDrawingData, to: NodeDrawingData, name: string) {
  const angle = getAngle(from, to);
  const [start, end] = [
    getClearance(from, angle),
    distance(from, to) - getClearance(to, angle + Math.PI),
  ];
  const origin = movePoint(from, angle - Math.PI / 2, LANE_PX);
  if (end - start < MIN_ARROW_PX) return [];
  const [a, b] = [movePoint(origin, angle, start), movePoint(origin, angle, end)];
  return [{ name, isSent: !from.isFog, start: a, end: b }];
}

/** A name goes on its arrow's own side, so that it hides neither arrow. One without room is left out. */
function placeTag(arrow: Arrow, isFree: (box: Box) => boolean): FigureTagMark | undefined {
  const { name: text, isSent, start, end } = arrow;
  const [w, h] = [estimateTextWidth(text, MIN_FONT_PX, !isSent) + 12, TAG_HEIGHT];
  const side = getAngle(start, end) - Math.PI / 2;
  const gap = getReach({ w, h, angle: 0 }, side) + 4;
  return TAG_SHARES.map((share): FigureTagMark => {
    const { x, y } = movePoint(getPointBetween(start, end, share), side, gap);
    return {
      box: { x: x - w / 2, y: y - h / 2, w, h },
      text: { x, y, text, fontPx: MIN_FONT_PX, isBold: !isSent, tone: 'ink', align: 'middle' },
    };
  }).find(({ box }) => isFree(box));
}

const toLine = ({ isSent, start, end }: Arrow): FigureLineMark => ({
  tone: isSent ? 'plain' : 'ink',
  isDashed: isSent,
  end: 'arrow',
  points: [start, end],
  legend: isSent ? 'sent' : 'received',
});

/** `texts` are the boxes that names must not cover. */
export function buildExchangeMarks(
  own: NodeDrawingData,
  peers: readonly PeerKnowledge[],
  nodes: ReadonlyMap<NodeId, NodeDrawingData>,
  texts: readonly Box[],
  { width, height, beat }: StageViewOptions,
): Pick<FigureMarks, 'lines' | 'tags'> {
  const exchanges = peers.filter(({ received, sent }) => received ?? sent);
  const arrows = exchanges.flatMap(({ id, received, sent }): readonly Arrow[] => {
    const peer = nodes.get(id)!;
    return [
      ...(received === null ? [] : buildArrow(peer, own, received)),
      ...(sent === null ? [] : buildArrow(own, peer, sent)),
    ];
  });
  const tags: FigureTagMark[] = [];
  const isFree = (box: Box): boolean =>
    isBoxWithinBounds(box, width, height) &&
    [...nodes.values()].every(
      (one) => distanceToBox(one, box) > getNodeRadiusWithRing(one.radius),
    ) &&
    ![...texts, ...tags.map((tag) => tag.box)].some((other) => doBoxesOverlap(box, other)) &&
    !arrows.some(({ start, end }) => doesSegmentIntersectBox(start, end, box));
  for (const arrow of exchanges.length > MAX_NAMED_EXCHANGES ? [] : arrows) {
    const tag = placeTag({ ...arrow, name: beat?.names[arrow.name] ?? arrow.name }, isFree);
    if (tag) tags.push(tag);
  }
  return { lines: arrows.map(toLine), tags };
}
