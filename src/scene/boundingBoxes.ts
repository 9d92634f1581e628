/**
 * Computes the bounding boxes of the labels, nodes and messages in the cluster view. Tests use the
 * boxes to detect overlaps, clipping, and text or click targets that are too small.
 */
import type { NodeId } from '../engine/protocol';
import { SMALL_NODE_NAME_FONT_PX, estimateTextWidth } from './fontMetrics';
import { getExclusiveHitRadius } from './hitTest';
import { formatBelievedLeader, formatLastLogIndex, formatVoteTally } from './formatNodeLabelTexts';
import { MESSAGE_PILL_FONT_PX } from './messagePillSizes';
import type { Box, NodeLabelMark, NodeDrawingData, StageScene } from './types';

export const NODE_NAME_FONT_PX = 18;
export const NODE_BADGE_FONT_PX = 14;
export const NODE_STATUS_FONT_PX = 13;
export const LOG_CELL_FONT_PX = 13;
export const LOG_CELL_SIZE = 17;
/** Height of the first line of a node's label, which holds the node's name. */
export const NODE_NAME_LINE_HEIGHT = 22;
const BADGE_LINE_HEIGHT = 20;
/** Gap between two items on a label line, in px. */
const ITEM_GAP = 6;

export interface SceneElementBox extends Box {
  readonly what: 'name' | 'badge' | 'belief' | 'tally' | 'cells' | 'chip' | 'node' | 'pill';
  readonly of: string;
  /** Font size, or 0 for an element that is not text. */
  readonly fontPx: number;
  /**
   * True if the vote count or believed leader is abbreviated, such as "2 of 5" for "2 votes,
   * needs 3".
   */
  readonly isShort?: boolean;
}

export interface SceneBoundingBoxes {
  readonly boxes: readonly SceneElementBox[];
  /** For each node, the diameter of the area in which a click selects only that node, in px. */
  readonly hits: readonly { readonly node: NodeId; readonly diameter: number }[];
}

/** Width of the arrow drawn before the name of the leader that a node follows, in px. */
export const BELIEF_ARROW_WIDTH = 13;
const TALLY_PADDING = 3;

type LabelItem = Pick<SceneElementBox, 'what' | 'w' | 'fontPx' | 'isShort'>;

const CHIP_PADDING = 6;
const LONE_CHIP_OVERFLOW_FACTOR = 1.4;

function getLineWidth(items: readonly LabelItem[]): number {
  return items.reduce((sum, item) => sum + item.w, 0) + Math.max(0, items.length - 1) * ITEM_GAP;
}

/** Returns a one-item list for a text, or an empty list if the text is empty. */
function createTextItem(
  what: SceneElementBox['what'],
  text: string,
  fontPx: number,
  pad = 0,
  bold = false,
): readonly LabelItem[] {
  if (text === '') return [];
  return [{ what, w: estimateTextWidth(text, fontPx, bold) + 2 * pad, fontPx }];
}

/**
 * Returns the label item for a node's vote count or for the leader that it follows. A label never
 * shows both.
 */
function createStatusItem(
  { tally, belief }: NodeLabelMark,
  isShort: boolean,
): readonly LabelItem[] {
  const fontPx = NODE_STATUS_FONT_PX;
  if (tally !== null) {
    const w = estimateTextWidth(formatVoteTally(tally, isShort), fontPx) + 2 * TALLY_PADDING;
    return [{ what: 'tally', w, fontPx, isShort }];
  }
  if (belief === null) return [];
  const textPx = estimateTextWidth(formatBelievedLeader(belief, isShort), fontPx, belief.differs);
  return [{ what: 'belief', w: textPx + (isShort ? BELIEF_ARROW_WIDTH : 0), fontPx, isShort }];
}

/**
 * Distributes the items of a node's label over its lines, in reading order. The vote count or
 * believed leader is abbreviated only if space is short.
 */
function buildLabelLines(id: string, label: NodeLabelMark): readonly (readonly LabelItem[])[] {
  if (label.form === 'small') return [createTextItem('name', id, SMALL_NODE_NAME_FONT_PX)];
  const name = createTextItem('name', id, NODE_NAME_FONT_PX, 0, true);
  if (label.form === 'name') return [name];
  const badge = createTextItem('badge', label.badge, NODE_BADGE_FONT_PX);
  const short = createStatusItem(label, true);
  if (label.form === 'line') return [[...name, ...badge, ...short]];
  const cells: readonly LabelItem[] =
    label.cells === null
      ? []
      : [
          {
            what: 'cells',
            w:
              label.cells.terms.length * LOG_CELL_SIZE +
              estimateTextWidth(formatLastLogIndex(label.cells), LOG_CELL_FONT_PX),
            fontPx: LOG_CELL_FONT_PX,
          },
        ];
  const chips = label.chips.flatMap(({ text }) =>
    createTextItem('chip', text, NODE_BADGE_FONT_PX, CHIP_PADDING),
  );
  const long = createStatusItem(label, false);
  const arrangements = [
    [
      [...name, ...long],
      [...badge, ...cells, ...chips],
    ],
    [
      [...name, ...cells],
      [...badge, ...long, ...chips],
    ],
    [
      [...name, ...badge, ...cells],
      [...long, ...chips],
    ],
    [
      [...name, ...short],
      [...badge, ...cells, ...chips],
    ],
  ];
  const fitting = arrangements.find((lines) =>
    lines.every((line) => getLineWidth(line) <= label.box.w),
  );
  if (fitting !== undefined) return fitting;
  const isRows = label.form === 'rows';
  const first = isRows ? [...name, ...cells] : [...name, ...short];
  const second = isRows ? [...badge, ...short] : [...badge];
  const fitsOnLine = (line: readonly LabelItem[], more: readonly LabelItem[]): boolean =>
    getLineWidth([...line, ...more]) <= label.box.w;
  // If the small value boxes do not all fit on the label's second line, move the first box up
  // beside the node's name.
  const [firstChip] = chips;
  if (firstChip !== undefined && !fitsOnLine(second, chips) && fitsOnLine(first, [firstChip])) {
    first.push(firstChip);
    chips.shift();
  }
  const [nextChip] = chips;
  const isAlarm = label.chips[label.chips.length - chips.length]?.alarm === true;
  // A value box that is alone on its line may overflow slightly. A box that shows a warning takes
  // priority over the node's term.
  if (
    nextChip !== undefined &&
    (isAlarm || second.length === 0) &&
    !isRows &&
    !fitsOnLine(second, [nextChip])
  ) {
    return [first, nextChip.w <= label.box.w * LONE_CHIP_OVERFLOW_FACTOR ? [nextChip] : second];
  }
  for (const chip of chips) {
    // Values that do not fit in the label are shown only in the Node panel.
    if (!fitsOnLine(second, [chip])) break;
    second.push(chip);
  }
  return [first, second];
}

/** Minimum gap between text and the edge of the cluster view, in px. */
const STAGE_MARGIN = 3;

/**
 * Returns the x coordinate at which a line of a node's label starts. The line is shifted if needed
 * to stay inside the cluster view, unless the label itself is outside.
 */
function getLineStartX({ box, align, stageWidth }: NodeLabelMark, width: number): number {
  const free = box.w - width;
  const x = box.x + (align === 'start' ? 0 : align === 'end' ? free : free / 2);
  const isOn = box.x >= 0 && box.x + box.w <= stageWidth;
  return isOn ? Math.max(STAGE_MARGIN, Math.min(x, stageWidth - STAGE_MARGIN - width)) : x;
}

/** Returns the box of every item in a node's label, in reading order. */
export function getNodeLabelBoxes(node: NodeDrawingData): readonly SceneElementBox[] {
  const label = node.label;
  if (label === null) return [];
  const placed: SceneElementBox[] = [];
  const first = label.form === 'small' ? label.box.h : NODE_NAME_LINE_HEIGHT;
  buildLabelLines(node.id, label).forEach((row, index) => {
    let x = getLineStartX(label, getLineWidth(row));
    for (const item of row) {
      const y = label.box.y + (index === 0 ? 0 : first);
      const h = index === 0 ? first : BADGE_LINE_HEIGHT;
      placed.push({ ...item, of: node.id, x, y, h });
      x += item.w + ITEM_GAP;
    }
  });
  return placed;
}

/**
 * Returns the bounding box of every element in the cluster view that must not be covered or
 * clipped.
 */
export function getSceneBoundingBoxes(scene: StageScene): SceneBoundingBoxes {
  const boxes: SceneElementBox[] = [];
  for (const node of scene.nodes) {
    boxes.push({
      what: 'node',
      of: node.id,
      fontPx: 0,
      x: node.x - node.radius,
      y: node.y - node.radius,
      w: node.radius * 2,
      h: node.radius * 2,
    });
    boxes.push(...getNodeLabelBoxes(node));
  }
  for (const mark of scene.messages) {
    if (mark.form !== 'pill') continue;
    boxes.push({
      what: 'pill',
      of: mark.name,
      fontPx: MESSAGE_PILL_FONT_PX,
      x: mark.x - mark.w / 2,
      y: mark.y - mark.h / 2,
      w: mark.w,
      h: mark.h,
    });
  }
  const hits = scene.nodes.map((node) => ({
    node: node.id,
    diameter: 2 * getExclusiveHitRadius(scene, node.id),
  }));
  return { boxes, hits };
}
