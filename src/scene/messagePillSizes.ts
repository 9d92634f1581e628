/**
 * Computes the text and size of a drawn message, whether it has a full label, an initial or only a
 * dot.
 */
import { isNumericNodeId } from '../lib/numericNodeId';
import type { MessageShape } from '../engine/protocol';
import { estimateTextWidth } from './fontMetrics';
import type { MessageAppearance } from './messageAppearance';
import { formatMessageName } from '../narration/formatMessageName';
import type { LabelDetailLevel, StageViewOptions } from './types';

export const MESSAGE_PILL_FONT_PX = 14;
/** Text shown in a message's label is truncated to this many characters. IDs are shown in full. */
const MAX_PAYLOAD_CHARS = 4;

type PillDetailLevel = Exclude<LabelDetailLevel, 'dots'>;

const PILL_HEIGHT: { readonly [D in PillDetailLevel]: number } = { words: 24, initials: 20 };

/**
 * Total horizontal padding for each pill shape, which covers rounded ends, notches and the icon.
 */
const HORIZONTAL_PADDING: {
  readonly [D in PillDetailLevel]: { readonly [S in MessageShape]: number };
} = {
  words: { request: 18, grant: 34, refusal: 38, answer: 18, announce: 28, routine: 16 },
  initials: { request: 11, grant: 24, refusal: 28, answer: 12, announce: 18, routine: 10 },
};

/**
 * Length and thickness of the short stroke that represents a routine message, such as a heartbeat,
 * in px.
 */
export const MESSAGE_TICK_SIZE = { w: 9, h: 4 } as const;

/**
 * Returns the size of a message dot in px. Dots are larger in small clusters, where nodes are
 * larger too.
 */
export function getMessageDotSize(detail: LabelDetailLevel): number {
  return detail === 'dots' ? 11 : 16;
}

export interface Size {
  readonly w: number;
  readonly h: number;
}

/** The view settings that determine how messages are labeled. */
export type MessageLabelOptions = Pick<StageViewOptions, 'words' | 'plainLabels'>;

export function formatMessagePillText(
  { face, type }: MessageAppearance,
  detail: PillDetailLevel,
  labelOptions: MessageLabelOptions,
): string {
  const carried = String(face.carries ?? '');
  const payload = isNumericNodeId(carried) ? carried : carried.slice(0, MAX_PAYLOAD_CHARS);
  if (detail === 'initials') return payload === '' ? face.initial : payload;
  if (labelOptions.plainLabels !== true || face.word === '')
    return formatMessageName({ type, face });
  return `${labelOptions.words(face.word)} ${payload}`.trimEnd();
}

export function measureMessagePill(
  shape: MessageShape,
  text: string,
  detail: PillDetailLevel,
): Size {
  const h = PILL_HEIGHT[detail];
  return {
    w: Math.max(
      h,
      Math.ceil(estimateTextWidth(text, MESSAGE_PILL_FONT_PX)) + HORIZONTAL_PADDING[detail][shape],
    ),
    h,
  };
}
