/**
 * Defines how labels shrink as a cluster grows. Messages show full labels up to 9 nodes, initials
 * up to 15, and only dots above that.
 */
import type { LabelDetailLevel } from './types';

/** The largest cluster in which messages show their full labels. */
export const MAX_NODES_FOR_FULL_LABELS = 9;
export const MAX_NODES_FOR_MESSAGE_INITIALS = 15;
/** If the cluster view is narrower than this, labels do not fit beside the circle of nodes. */
export const NARROW_STAGE_WIDTH_PX = 560;
/** With this many nodes or more, the layout is tighter and partition gaps take less space. */
export const MIN_NODES_FOR_COMPACT_LAYOUT = 7;

/**
 * The layouts of a node's label. `rows` has the name and log above the term and believed leader.
 * `short` has the name and believed leader above the term.
 */
export type NodeLabelFormat = 'rows' | 'short' | 'line' | 'name' | 'small';

/** The space reserved for a node's label, regardless of its content. */
export interface NodeLabelSize {
  readonly form: NodeLabelFormat;
  readonly w: number;
  readonly h: number;
}

/** The preferred size of a node's label. Larger clusters use less detailed, smaller labels. */
export const NODE_LABEL_SIZE_BY_DETAIL_LEVEL: { readonly [D in LabelDetailLevel]: NodeLabelSize } =
  {
    words: { form: 'rows', w: 108, h: 44 },
    initials: { form: 'short', w: 66, h: 42 },
    dots: { form: 'line', w: 92, h: 24 },
  };
/**
 * The size of a node's label on narrow screens, where labels go above and below the circle of
 * nodes.
 */
export const NARROW_STAGE_NODE_LABEL_SIZE: NodeLabelSize = { form: 'rows', w: 84, h: 42 };
/**
 * The size of a node's label on narrow screens with many nodes. The node's name and its believed
 * leader share one line.
 */
export const COMPACT_NODE_LABEL_SIZE: NodeLabelSize = { form: 'short', w: 66, h: 42 };
export const NAME_ONLY_LABEL_SIZE: NodeLabelSize = { form: 'name', w: 36, h: 22 };
/** The size of the name-only label that ordinary nodes get in a large cluster. */
export const SMALL_NODE_LABEL_SIZE: NodeLabelSize = { form: 'small', w: 28, h: 16 };

export function getLabelDetailLevelForNodeCount(count: number): LabelDetailLevel {
  if (count <= MAX_NODES_FOR_FULL_LABELS) return 'words';
  return count <= MAX_NODES_FOR_MESSAGE_INITIALS ? 'initials' : 'dots';
}

/** Returns the label sizes to try, largest first. */
export function getLabelSizesToTry(
  detail: LabelDetailLevel,
  width: number,
  count: number,
): readonly NodeLabelSize[] {
  const narrow = width < NARROW_STAGE_WIDTH_PX;
  switch (detail) {
    case 'words':
      if (!narrow)
        return [
          NODE_LABEL_SIZE_BY_DETAIL_LEVEL.words,
          NARROW_STAGE_NODE_LABEL_SIZE,
          COMPACT_NODE_LABEL_SIZE,
          NAME_ONLY_LABEL_SIZE,
          SMALL_NODE_LABEL_SIZE,
        ];
      return count >= MIN_NODES_FOR_COMPACT_LAYOUT
        ? [COMPACT_NODE_LABEL_SIZE, NAME_ONLY_LABEL_SIZE, SMALL_NODE_LABEL_SIZE]
        : [
            NARROW_STAGE_NODE_LABEL_SIZE,
            COMPACT_NODE_LABEL_SIZE,
            NAME_ONLY_LABEL_SIZE,
            SMALL_NODE_LABEL_SIZE,
          ];
    case 'initials':
      return narrow
        ? [NAME_ONLY_LABEL_SIZE, SMALL_NODE_LABEL_SIZE]
        : [NODE_LABEL_SIZE_BY_DETAIL_LEVEL.initials, NAME_ONLY_LABEL_SIZE, SMALL_NODE_LABEL_SIZE];
    case 'dots':
      return narrow
        ? [NAME_ONLY_LABEL_SIZE, SMALL_NODE_LABEL_SIZE]
        : [NODE_LABEL_SIZE_BY_DETAIL_LEVEL.dots, NAME_ONLY_LABEL_SIZE, SMALL_NODE_LABEL_SIZE];
  }
}
