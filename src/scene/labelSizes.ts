/**
 * Defines the detail levels (full labels up to 9 nodes, initials up to 15, dots above that) and the
 * node label sizes available at each level.
 */
import type { LabelDetailLevel } from './types';

/** The largest cluster sizes that get full labels and initials. Larger clusters get dots. */
export const MAX_NODES_FOR_FULL_LABELS = 9;
export const MAX_NODES_FOR_INITIALS = 15;
/** A stage narrower than this has no space for labels beside the circle of nodes. */
export const NARROW_STAGE_WIDTH_PX = 560;
/** With this many nodes or more, the layout is tighter and partition gaps take less space. */
export const MIN_NODES_FOR_COMPACT_LAYOUT = 7;

/**
 * `rows` has the name and log above the badge and belief. `short` has the name and belief above the
 * badge.
 */
export type NodeLabelFormat = 'rows' | 'short' | 'line' | 'name' | 'small';

/** The space reserved for a node's label, regardless of its content. */
export interface NodeLabelSize {
  readonly form: NodeLabelFormat;
  readonly w: number;
  readonly h: number;
}

/** The preferred node label size at each level of detail, which depends on the cluster size. */
export const LABEL_SIZE_BY_DETAIL: { readonly [D in LabelDetailLevel]: NodeLabelSize } = {
  words: { form: 'rows', w: 108, h: 44 },
  initials: { form: 'short', w: 66, h: 42 },
  dots: { form: 'line', w: 92, h: 24 },
};
/** A shorter label for narrow stages, where labels go above and below the circle. */
export const NARROW_LABEL_SIZE: NodeLabelSize = { form: 'rows', w: 84, h: 42 };
/**
 * An even shorter label for narrow stages with many nodes. The label goes beside the node, with the
 * belief on the name's line.
 */
export const COMPACT_LABEL_SIZE: NodeLabelSize = { form: 'short', w: 66, h: 42 };
export const NAME_ONLY_LABEL_SIZE: NodeLabelSize = { form: 'name', w: 36, h: 22 };
/** A small, muted name for the nodes of a large cluster that have no notable role at the moment. */
export const SMALL_LABEL_SIZE: NodeLabelSize = { form: 'small', w: 28, h: 16 };

export function getDetailLevelForNodeCount(count: number): LabelDetailLevel {
  if (count <= MAX_NODES_FOR_FULL_LABELS) return 'words';
  return count <= MAX_NODES_FOR_INITIALS ? 'initials' : 'dots';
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
          LABEL_SIZE_BY_DETAIL.words,
          NARROW_LABEL_SIZE,
          COMPACT_LABEL_SIZE,
          NAME_ONLY_LABEL_SIZE,
          SMALL_LABEL_SIZE,
        ];
      return count >= MIN_NODES_FOR_COMPACT_LAYOUT
        ? [COMPACT_LABEL_SIZE, NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE]
        : [NARROW_LABEL_SIZE, COMPACT_LABEL_SIZE, NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE];
    case 'initials':
      return narrow
        ? [NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE]
        : [LABEL_SIZE_BY_DETAIL.initials, NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE];
    case 'dots':
      return narrow
        ? [NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE]
        : [LABEL_SIZE_BY_DETAIL.dots, NAME_ONLY_LABEL_SIZE, SMALL_LABEL_SIZE];
  }
}
