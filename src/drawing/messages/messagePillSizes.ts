/**
 * Computes the text and size of a drawn message, whether it has its name, only its value or only a
 * dot.
 */
import { isNumericNodeId } from '../../lib/numericNodeId';
import type { MessageShape } from '../../engine/protocol';
import { estimateTextWidth } from '../fontMetrics';
import type { MessageAppearance } from './messageAppearance';
import { formatMessageName } from '../../narration/formatMessageName';
import type { NodeLayout } from '../layout/nodeLayout';
import type { LabelDetailLevel, StageViewOptions } from '../types';

export const MESSAGE_PILL_FONT_PX = 14;
/** Text shown in a message's label is truncated to this many characters. IDs are shown in full. */
const MAX_PAYLOAD_CHARS = 4;

export type PillDetailLevel = Exclude<LabelDetailLevel, 'dots'>;

const PILL_HEIGHT: { readonly [D in PillDetailLevel]: number } = { words: 26, compact: 22 };

const HORIZONTAL_PADDING: { readonly [D in PillDetailLevel]: number } = { words: 18, compact: 11 };
/** The width of the check mark of a grant and the cross of a rejection, with its gap. */
export const PILL_SIGN_WIDTH = 13;
/** A name this short, such as OK, fits even in a crowd. */
const MAX_COMPACT_NAME_CHARS = 4;

export const hasPillSign = (shape: MessageShape): boolean =>
  shape === 'grant' || shape === 'refusal';

/** Returns the diameter of a routine message: a heart, or else a small ring. */
export function getMessageTickSize(
  isHeartbeat: boolean,
  { detail, nodeRadius }: NodeLayout,
): number {
  const heart = detail === 'dots' ? 12 : Math.max(18, Math.min(24, Math.round(nodeRadius)));
  return isHeartbeat ? heart : Math.max(7, heart * 0.4);
}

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

export const getPillDetailLevel = ({ h }: Size): PillDetailLevel =>
  h === PILL_HEIGHT.words ? 'words' : 'compact';

/** The view settings that determine how messages are labeled. */
export type MessageLabelOptions = Pick<StageViewOptions, 'words' | 'plainLabels'>;

export function formatMessagePillText(
  { face, type }: MessageAppearance,
  detail: PillDetailLevel,
  labelOptions: MessageLabelOptions,
): string {
  const carried = String(face.carries ?? '');
  const payload = isNumericNodeId(carried) ? carried : carried.slice(0, MAX_PAYLOAD_CHARS);
  if (detail === 'compact') return payload || (type.length <= MAX_COMPACT_NAME_CHARS ? type : '');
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
  const content =
    estimateTextWidth(text, MESSAGE_PILL_FONT_PX, true) +
    (hasPillSign(shape) ? PILL_SIGN_WIDTH : 0);
  return { w: text === '' ? h : Math.max(h, Math.ceil(content) + HORIZONTAL_PADDING[detail]), h };
}
