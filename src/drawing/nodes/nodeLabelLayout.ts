/** Fits the parts of a node's label into its box. The least important parts are left out first. */
import { MIN_FONT_PX, estimateTextWidth, fitFontPx } from '../fontMetrics';
import { formatLastLogIndex, formatVoteTally } from './formatNodeLabelTexts';
import { BELIEF_LABEL_SIZE, LABEL_LINE_HEIGHT } from './labelSizes';
import { getNodeIdFontPx } from '../layout/nodeSizes';
import type { Box, CountdownMark, NodeDrawingData, NodeLabelMark } from '../types';

const FONT_PX = 14;
const ROOMY_FONT_PX = 16;
const ROOMY_TITLE_PX = 18;
const MIN_ROOMY_WIDTH = 121;
/** The width of a countdown bar with its value, in font sizes. */
const BAR_LINE_WIDTH = 8.5;
export const LOG_CELL_SIZE = 17;
/** Gap between two parts on a line, in px. It includes the comma. */
const PART_GAP = 8;
/** Minimum gap between text and the edge of the cluster view, in px. */
const STAGE_MARGIN = 1;

/** The parts of a label, most important first. A warning comes directly after the name. */
const PRIORITIES = [
  'name',
  'value',
  'tally',
  'badge',
  'cells',
  'chip',
  'title',
  'belief',
  'note',
] as const;
/** Two leaders are told apart by their terms and titles. */
const LEADER_PRIORITIES = ['name', 'value', 'badge', 'chip', 'cells', 'title', 'tally'];

interface LabelPart {
  readonly what: (typeof PRIORITIES)[number] | 'countdown' | 'bar';
  readonly text: string;
  readonly w: number;
  readonly isAlarm: boolean;
  /** True if the text is abbreviated, such as "2 of 5" for "2 votes, needs 3". */
  readonly isShort: boolean;
  readonly fontPx?: number;
  readonly bar?: CountdownMark;
}

export interface LabelPartBox extends LabelPart, Box {
  readonly of: string;
  readonly fontPx: number;
}

type Lines = readonly (readonly LabelPart[])[];

const isHeading = ({ what }: Pick<LabelPart, 'what'>): boolean =>
  what === 'name' || what === 'title' || what === 'countdown';

/** Lists the parts in reading order. Each has its full form, and then any abbreviation. */
function listParts(node: NodeDrawingData, label: NodeLabelMark, fontPx: number): Lines {
  const { id, radius, plate } = node;
  const { tally, belief, cells } = label;
  const parts: LabelPart[][] = [];
  const add = (
    what: LabelPart['what'],
    texts: readonly string[],
    isAlarm = false,
    extra = 0,
  ): void => {
    const isBold = isAlarm || isHeading({ what });
    const forms = texts.map((text, at) => {
      const w = estimateTextWidth(text, fontPx, isBold) + extra;
      return { what, text, w, isAlarm, isShort: at > 0 };
    });
    parts.push(forms.filter(({ w }) => w > 0 && (w <= label.box.w || what === 'name')));
  };
  if (getNodeIdFontPx(id, radius) === 0) add('name', [id]);
  add('title', [label.title]);
  add('badge', [label.badge]);
  if (plate) add('value', [`${plate.name} ${plate.text}`.trim(), plate.text]);
  if (tally) add('tally', [formatVoteTally(tally, false), formatVoteTally(tally, true)]);
  for (const { text, short = '', alarm } of label.chips) add('chip', [text, short], alarm);
  if (belief)
    add(
      'belief',
      [belief.leader === null ? 'no leader' : `follows ${belief.leader}`],
      belief.differs,
    );
  add('note', [label.note]);
  if (cells)
    add('cells', [formatLastLogIndex(cells)], false, cells.terms.length * LOG_CELL_SIZE + 2);
  return parts.filter((forms) => forms.length > 0);
}

function getLineWidth(parts: readonly LabelPart[]): number {
  return parts.reduce((sum, { w }) => sum + w + PART_GAP, -PART_GAP);
}

/** Breaks the parts into the lines of a box, as early as possible. Returns null if they do not fit. */
function breakIntoLines(parts: readonly LabelPart[], { w, h }: Box): Lines | null {
  if (parts.length < 2) return [parts];
  if (h < 2 * LABEL_LINE_HEIGHT) return getLineWidth(parts) <= w ? [parts] : null;
  const choices = parts.slice(1).map((_, at) => [parts.slice(0, at + 1), parts.slice(at + 1)]);
  return choices.find((lines) => lines.every((line) => getLineWidth(line) <= w)) ?? null;
}

function getRank([part]: readonly LabelPart[], order: readonly string[]): number {
  const { what, isAlarm } = part as LabelPart;
  return isAlarm && what !== 'belief' ? 0.5 : order.indexOf(what);
}

/** Adds each part in order of importance, in the longest form for which there is still space. */
function fitParts(parts: Lines, box: Box, order: readonly string[]): Lines {
  const chosen = new Set<LabelPart>();
  let lines: Lines = [];
  for (const forms of parts.toSorted((a, b) => getRank(a, order) - getRank(b, order))) {
    for (const form of forms) {
      const fitted = breakIntoLines(
        parts.flat().filter((one) => one === form || chosen.has(one)),
        box,
      );
      if (fitted === null) continue;
      chosen.add(form);
      lines = fitted;
      break;
    }
  }
  return lines;
}

function createBarPart(bar: CountdownMark, box: Box, fontPx: number): LabelPart {
  const w = Math.min(box.w, BAR_LINE_WIDTH * fontPx);
  return { what: 'bar', text: '', w, isAlarm: false, isShort: false, bar, fontPx };
}

/** Returns the lines of what a node believes. In a low box, the note is left out first. */
function fitStatement(
  { id, radius }: NodeDrawingData,
  { box, tally }: NodeLabelMark,
  { title, isAlarm, note, bar }: NonNullable<NodeLabelMark['statement']>,
  basePx: number,
): Lines {
  const fit = (what: LabelPart['what'], text: string): readonly LabelPart[] => {
    const isBold = isHeading({ what });
    const maxPx = isBold && basePx === ROOMY_FONT_PX ? ROOMY_TITLE_PX : basePx;
    const fontPx = fitFontPx(text, maxPx, isBold, box.w);
    const w = estimateTextWidth(text, fontPx, isBold);
    const part = { what, text, w, fontPx, isAlarm: isAlarm && what === 'title', isShort: false };
    return w > 0 && (w <= box.w || what === 'name') ? [part] : [];
  };
  const name = fit('name', getNodeIdFontPx(id, radius) === 0 ? id : '');
  const heading = fit('title', title);
  const votes = fit('tally', tally ? formatVoteTally(tally, false) : '');
  const remark = fit('note', note);
  const time = bar ? [createBarPart(bar, box, basePx)] : [];
  const kept = [name, heading, votes, time, remark]
    .filter((line) => line.length > 0)
    .slice(0, Math.max(1, box.h / LABEL_LINE_HEIGHT));
  return [name, heading, votes, remark, time].filter((line) => kept.includes(line));
}

/**
 * Returns the lines of a label. A countdown takes the last two, or one if its title does not fit. It
 * never displaces a name, a warning or a vote count.
 */
function fitLines(node: NodeDrawingData, label: NodeLabelMark, fontPx: number): Lines {
  const { box, countdown } = label;
  const parts = listParts(node, label, fontPx);
  const order = node.glyph === 'crown' ? LEADER_PRIORITIES : PRIORITIES;
  const rows = Math.floor(box.h / LABEL_LINE_HEIGHT);
  if (countdown === null || rows < 2) return fitParts(parts, box, order);
  const createLine = (what: LabelPart['what'], text: string, w: number, px = fontPx): Lines =>
    w > 0 && w <= box.w ? [[{ what, text, w, fontPx: px, isAlarm: false, isShort: false }]] : [];
  const { title, note } = countdown;
  const titlePx = isRoomy(box) ? fitFontPx(title, ROOMY_TITLE_PX, true, box.w) : fontPx;
  const bar = [
    ...createLine('countdown', title, estimateTextWidth(title, titlePx, true), titlePx),
    [createBarPart(countdown, box, fontPx)],
  ];
  const isNeeded = parts
    .flat()
    .some(
      ({ what, isAlarm }) => what === 'name' || what === 'tally' || (isAlarm && what !== 'belief'),
    );
  if (bar.length === rows) return isNeeded ? fitParts(parts, box, order) : bar;
  const noted = isNeeded ? [] : createLine('note', note, estimateTextWidth(note, fontPx));
  const first =
    noted.length > 0
      ? noted
      : fitParts(parts, { ...box, h: LABEL_LINE_HEIGHT }, label.tally ? PRIORITIES : order);
  return [...first, ...bar];
}

const isRoomy = ({ w, h }: Box): boolean => w >= MIN_ROOMY_WIDTH && h > 2 * LABEL_LINE_HEIGHT;

function getFontPx({ box, form, countdown }: NodeLabelMark): number {
  if (isRoomy(box)) return ROOMY_FONT_PX;
  const isTight = countdown !== null && estimateTextWidth(countdown.title, FONT_PX, true) > box.w;
  return form === 'rows' && !isTight ? FONT_PX : MIN_FONT_PX;
}

/**
 * Returns the x coordinate at which a line starts. The line is shifted if needed to stay inside the
 * cluster view, unless the label itself is outside.
 */
function getLineStartX({ box, align, stageWidth }: NodeLabelMark, width: number): number {
  const free = box.w - width;
  const x = box.x + (align === 'start' ? 0 : align === 'end' ? free : free / 2);
  const isOn = box.x >= 0 && box.x + box.w <= stageWidth;
  return isOn ? Math.max(STAGE_MARGIN, Math.min(x, stageWidth - STAGE_MARGIN - width)) : x;
}

/** Returns the box of every part of a node's label that fits, in reading order. */
export function getNodeLabelBoxes(node: NodeDrawingData): readonly LabelPartBox[] {
  const { label } = node;
  if (label === null) return [];
  const { box } = label;
  const fontPx = getFontPx(label);
  const crash = { title: label.title, isAlarm: true, note: label.note, bar: null };
  const statement = label.statement ?? (!node.up && isRoomy(box) ? crash : null);
  const lines = statement
    ? fitStatement(node, label, statement, fontPx)
    : fitLines(node, label, fontPx);
  const h = Math.min(
    box.h / lines.length,
    isRoomy(box) ? BELIEF_LABEL_SIZE.h / 3 : LABEL_LINE_HEIGHT,
  );
  // The lines stay as close to their node as the box allows.
  const top = Math.max(
    box.y,
    Math.min(node.y - (lines.length * h) / 2, box.y + box.h - lines.length * h),
  );
  return lines.flatMap((line, row) => {
    let next = getLineStartX(label, getLineWidth(line));
    return line.map((part, at) => {
      const x = next;
      next += part.w + PART_GAP;
      const hasComma = !isHeading(part) && at < line.length - 1 && line[at + 1]?.what !== 'cells';
      return {
        ...part,
        text: hasComma ? `${part.text},` : part.text,
        of: node.id,
        fontPx: part.fontPx ?? fontPx,
        x,
        y: top + row * h,
        h,
      };
    });
  });
}
