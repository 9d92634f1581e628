/**
 * Computes the bounding boxes of a scene's labels, nodes and pills, with the font sizes that the
 * painters use. Tests use the boxes to check for overlaps, clipping, small text and small hit
 * areas.
 */
import type { NodeId } from '../engine/protocol';
import { NAME_SMALL_PX, textWidth } from './fontMetrics';
import { freeRadius } from './hit';
import { PILL_FONT_PX } from './pillSizes';
import type { Box, LabelMark, NodeMark, Scene } from './types';

export const NAME_FONT_PX = 18;
export const BADGE_FONT_PX = 14;
export const CELL_FONT_PX = 13;
export const CELL = 17;
/** Height of a label's first line, which holds the name. The badge line is below it. */
export const NAME_LINE = 22;
const BADGE_LINE = 20;
/** Gap between two items on a label line, in px. */
const PART_GAP = 6;

export interface Placed extends Box {
  readonly what: 'name' | 'badge' | 'flag' | 'tally' | 'cells' | 'chip' | 'node' | 'pill';
  readonly of: string;
  /** Font size, or 0 for an element that is not text. */
  readonly fontPx: number;
}

export interface Geometry {
  readonly boxes: readonly Placed[];
  /** Diameter of each node's exclusive hit area, in px. */
  readonly hits: readonly { readonly node: NodeId; readonly diameter: number }[];
}

export const FLAG_PAD = 7;

/** Returns the ID of the leader that a node believes in, or "?" if it knows none. */
export function flagText(leader: NodeId | null): string {
  return leader ?? '?';
}

interface Part {
  readonly what: Placed['what'];
  readonly w: number;
  readonly fontPx: number;
}

const CHIP_PAD = 6;
const ALONE_WIDER = 1.4;

function widthOf(parts: readonly Part[]): number {
  return parts.reduce((sum, part) => sum + part.w, 0) + Math.max(0, parts.length - 1) * PART_GAP;
}

/** Returns a one-item list for a text, or an empty list if the text is empty. */
function wordPart(
  what: Placed['what'],
  text: string,
  fontPx: number,
  pad = 0,
  bold = false,
): readonly Part[] {
  if (text === '') return [];
  return [{ what, w: textWidth(text, fontPx, bold) + 2 * pad, fontPx }];
}

/** Distributes a label's items over its lines, in reading order. */
function linesOf(id: string, label: LabelMark): readonly (readonly Part[])[] {
  if (label.form === 'small') return [wordPart('name', id, NAME_SMALL_PX)];
  const name = wordPart('name', id, NAME_FONT_PX, 0, true);
  if (label.form === 'name') return [name];
  const badge = wordPart('badge', label.badge, BADGE_FONT_PX);
  const tally = wordPart('tally', label.tally, BADGE_FONT_PX, FLAG_PAD, true);
  if (label.form === 'line') return [[...name, ...badge, ...tally]];
  const flag =
    label.flag === null
      ? []
      : wordPart('flag', flagText(label.flag.leader), BADGE_FONT_PX, FLAG_PAD);
  const cells: readonly Part[] =
    label.cells === null
      ? []
      : [{ what: 'cells', w: label.cells.terms.length * CELL, fontPx: CELL_FONT_PX }];
  const isRows = label.form === 'rows';
  const first = isRows ? [...name, ...cells] : [...name, ...tally, ...flag];
  const second = isRows ? [...badge, ...tally, ...flag] : [...badge];
  const chips = label.chips.flatMap(({ text }) => wordPart('chip', text, BADGE_FONT_PX, CHIP_PAD));
  const has = (line: readonly Part[], more: readonly Part[]): boolean =>
    widthOf([...line, ...more]) <= label.box.w;
  // If the chips do not all fit on the second line, the first chip moves up beside the name.
  const [beside] = chips;
  if (beside !== undefined && !has(second, chips) && has(first, [beside])) {
    first.push(beside);
    chips.shift();
  }
  const [left] = chips;
  const isAlarm = label.chips[label.chips.length - chips.length]?.alarm === true;
  // A chip alone on its line may overflow slightly. An alarm chip takes priority over the term
  // badge.
  if (left !== undefined && (isAlarm || second.length === 0) && !isRows && !has(second, [left])) {
    return [first, left.w <= label.box.w * ALONE_WIDER ? [left] : second];
  }
  for (const chip of chips) {
    // Chips that do not fit are shown only in the Node panel.
    if (!has(second, [chip])) break;
    second.push(chip);
  }
  return [first, second];
}

/** Minimum gap between text and the edge of the stage, in px. */
const EDGE = 3;

/**
 * Returns the x coordinate where a label line starts. The line follows the label's alignment, but
 * is kept on the stage if the label's box is on it.
 */
function startOf({ box, align, stageWidth }: LabelMark, width: number): number {
  const free = box.w - width;
  const x = box.x + (align === 'start' ? 0 : align === 'end' ? free : free / 2);
  const isOn = box.x >= 0 && box.x + box.w <= stageWidth;
  return isOn ? Math.max(EDGE, Math.min(x, stageWidth - EDGE - width)) : x;
}

/** Returns the box of every item in a node's label, in reading order. */
export function labelBoxes(node: NodeMark): readonly Placed[] {
  const label = node.label;
  if (label === null) return [];
  const placed: Placed[] = [];
  const first = label.form === 'small' ? label.box.h : NAME_LINE;
  linesOf(node.id, label).forEach((row, index) => {
    let x = startOf(label, widthOf(row));
    for (const { what, w, fontPx } of row) {
      const y = label.box.y + (index === 0 ? 0 : first);
      const h = index === 0 ? first : BADGE_LINE;
      placed.push({ what, of: node.id, fontPx, x, y, w, h });
      x += w + PART_GAP;
    }
  });
  return placed;
}

/** Returns the box of every scene element that must not be covered or clipped. */
export function geometryOf(scene: Scene): Geometry {
  const boxes: Placed[] = [];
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
    boxes.push(...labelBoxes(node));
  }
  for (const mark of scene.messages) {
    if (mark.form !== 'pill') continue;
    boxes.push({
      what: 'pill',
      of: mark.name,
      fontPx: PILL_FONT_PX,
      x: mark.x - mark.w / 2,
      y: mark.y - mark.h / 2,
      w: mark.w,
      h: mark.h,
    });
  }
  const hits = scene.nodes.map((node) => ({
    node: node.id,
    diameter: 2 * freeRadius(scene, node.id),
  }));
  return { boxes, hits };
}
