/**
 * Defines the detail levels (full labels up to 9 nodes, initials up to 15, dots above that) and the
 * node label sizes available at each level.
 */
import type { Detail } from './types';

/** The largest cluster sizes that get full labels and initials. Larger clusters get dots. */
export const WORDS_MAX = 9;
export const INITIALS_MAX = 15;
/** A stage narrower than this has no space for labels beside the circle of nodes. */
export const NARROW_PX = 560;
/** With this many nodes or more, the layout is tighter and partition gaps take less space. */
export const CLOSE_FROM = 7;

/**
 * `rows` has the name and log above the badge and flag. `short` has the name and flag above the
 * badge.
 */
export type LabelForm = 'rows' | 'short' | 'line' | 'name' | 'small';

/** The space reserved for a node's label, regardless of its content. */
export interface LabelRoom {
  readonly form: LabelForm;
  readonly w: number;
  readonly h: number;
}

/** The preferred label size at each detail level. */
export const LABEL_SIZE: { readonly [D in Detail]: LabelRoom } = {
  words: { form: 'rows', w: 108, h: 44 },
  initials: { form: 'short', w: 66, h: 42 },
  dots: { form: 'line', w: 92, h: 24 },
};
/** A shorter label for narrow stages, where labels go above and below the circle. */
export const LABEL_NARROW: LabelRoom = { form: 'rows', w: 84, h: 42 };
/**
 * An even shorter label for narrow stages with many nodes. The label goes beside the node, with the
 * flag on the name's line.
 */
export const LABEL_COMPACT: LabelRoom = { form: 'short', w: 66, h: 42 };
export const LABEL_NAME: LabelRoom = { form: 'name', w: 36, h: 22 };
/** A small, muted name for the nodes of a large cluster that have no notable role at the moment. */
export const LABEL_SMALL: LabelRoom = { form: 'small', w: 28, h: 16 };

export function detailOf(count: number): Detail {
  if (count <= WORDS_MAX) return 'words';
  return count <= INITIALS_MAX ? 'initials' : 'dots';
}

/** Returns the label sizes to try, largest first. */
export function labelsToTry(detail: Detail, width: number, count: number): readonly LabelRoom[] {
  const narrow = width < NARROW_PX;
  switch (detail) {
    case 'words':
      if (!narrow) return [LABEL_SIZE.words, LABEL_NARROW, LABEL_COMPACT, LABEL_NAME, LABEL_SMALL];
      return count >= CLOSE_FROM
        ? [LABEL_COMPACT, LABEL_NAME, LABEL_SMALL]
        : [LABEL_NARROW, LABEL_COMPACT, LABEL_NAME, LABEL_SMALL];
    case 'initials':
      return narrow ? [LABEL_NAME, LABEL_SMALL] : [LABEL_SIZE.initials, LABEL_NAME, LABEL_SMALL];
    case 'dots':
      return narrow ? [LABEL_NAME, LABEL_SMALL] : [LABEL_SIZE.dots, LABEL_NAME, LABEL_SMALL];
  }
}
