/** Defines how the labels of nodes and messages shrink as a cluster grows. */
import type { LabelDetailLevel } from '../types';

/** The largest cluster in which messages show their names. */
export const MAX_NODES_FOR_FULL_LABELS = 9;
const MAX_NODES_FOR_COMPACT_LABELS = 15;
/** If the cluster view is narrower than this, labels do not fit beside the circle of nodes. */
export const NARROW_STAGE_WIDTH_PX = 560;
/** With this many nodes or more, the layout is tighter and partition gaps take less space. */
export const MIN_NODES_FOR_COMPACT_LAYOUT = 7;

/**
 * The layouts of a node's label. `rows` and `short` have two lines, and `line` has one. `small` is
 * one value, which is left out where it does not fit.
 */
export type NodeLabelFormat = 'rows' | 'short' | 'line' | 'small';

/** The space reserved for a node's label, regardless of its content. */
export interface NodeLabelSize {
  readonly form: NodeLabelFormat;
  readonly w: number;
  readonly h: number;
}

export const LABEL_LINE_HEIGHT = 19;

const WIDE: NodeLabelSize = { form: 'rows', w: 150, h: 2 * LABEL_LINE_HEIGHT };
const MEDIUM: NodeLabelSize = { ...WIDE, w: 120 };
const NARROW: NodeLabelSize = { ...WIDE, w: 86 };
const SHORT: NodeLabelSize = { ...WIDE, form: 'short', w: 68 };
/** A countdown takes two lines: its title and its bar. */
const ROOMY_LABEL_SIZE: NodeLabelSize = { ...WIDE, h: 3 * LABEL_LINE_HEIGHT };
/** Two large lines and a bar. */
export const BELIEF_LABEL_SIZE: NodeLabelSize = { form: 'rows', w: 160, h: 66 };
const COUNTDOWN_SIZES = [ROOMY_LABEL_SIZE, { ...MEDIUM, h: ROOMY_LABEL_SIZE.h }];
const NARROW_COUNTDOWN: NodeLabelSize = { ...WIDE, w: 112 };
const LINE: NodeLabelSize = { form: 'line', w: 100, h: LABEL_LINE_HEIGHT };
const SHORT_LINE: NodeLabelSize = { ...LINE, w: 52 };
export const SMALL_NODE_LABEL_SIZE: NodeLabelSize = { form: 'small', w: 28, h: 16 };

/** The size of a node's label where there is enough space. */
export const NODE_LABEL_SIZE_BY_DETAIL_LEVEL: { readonly [D in LabelDetailLevel]: NodeLabelSize } =
  { words: MEDIUM, compact: SHORT, dots: LINE };

export function getLabelDetailLevelForNodeCount(count: number): LabelDetailLevel {
  if (count <= MAX_NODES_FOR_FULL_LABELS) return 'words';
  return count <= MAX_NODES_FOR_COMPACT_LABELS ? 'compact' : 'dots';
}

function listLargeSizes(
  detail: LabelDetailLevel,
  width: number,
  count: number,
): readonly NodeLabelSize[] {
  const isNarrow = width < NARROW_STAGE_WIDTH_PX;
  if (detail === 'dots') return isNarrow ? [] : [LINE];
  if (detail === 'compact') return isNarrow ? [] : [MEDIUM, NARROW, SHORT];
  if (!isNarrow) return [WIDE, MEDIUM, NARROW, SHORT, LINE].filter(({ w }) => w <= width / 5);
  return count >= MIN_NODES_FOR_COMPACT_LAYOUT ? [SHORT] : [NARROW, SHORT];
}

/** Returns the label sizes to try, largest first. */
export function getLabelSizesToTry(
  detail: LabelDetailLevel,
  width: number,
  count: number,
  hasCountdowns = false,
): readonly NodeLabelSize[] {
  const withBars =
    hasCountdowns && detail === 'words'
      ? [...COUNTDOWN_SIZES.filter(({ w }) => w <= width / 5), NARROW_COUNTDOWN]
      : [];
  const large = listLargeSizes(detail, width, count);
  return [...withBars, ...large, SHORT_LINE, SMALL_NODE_LABEL_SIZE];
}
