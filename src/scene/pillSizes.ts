/** Computes the text and size of a message mark at each detail level. */
import type { MessageShape } from '../engine/protocol';
import { textWidth } from './fontMetrics';
import type { Looks } from './messageLooks';
import { formatMessageName } from '../narration/messageName';
import type { Detail, SceneView } from './types';

export const PILL_FONT_PX = 14;
/** A value shown on a pill is truncated to this many characters. */
const CARRIES_MAX = 4;

type Written = Exclude<Detail, 'dots'>;

const HEIGHT: { readonly [D in Written]: number } = { words: 24, initials: 20 };

/**
 * Total horizontal padding for each pill shape, which covers rounded ends, notches and the icon.
 */
const BESIDE: { readonly [D in Written]: { readonly [S in MessageShape]: number } } = {
  words: { request: 18, grant: 34, refusal: 38, answer: 18, announce: 28, routine: 16 },
  initials: { request: 11, grant: 24, refusal: 28, answer: 12, announce: 18, routine: 10 },
};

/** Length and thickness of the tick for a routine message, in px. */
export const TICK = { w: 9, h: 4 } as const;

/**
 * Returns the size of a message dot in px. Dots are larger in small clusters, where nodes are
 * larger too.
 */
export function dotSize(detail: Detail): number {
  return detail === 'dots' ? 11 : 16;
}

export interface Size {
  readonly w: number;
  readonly h: number;
}

/** The view settings that determine how messages are labeled. */
export type Naming = Pick<SceneView, 'words' | 'plainLabels'>;

export function textOf({ face, type }: Looks, detail: Written, naming: Naming): string {
  const carries = face.carries === undefined ? '' : String(face.carries).slice(0, CARRIES_MAX);
  if (detail === 'initials') return carries === '' ? face.initial : carries;
  if (naming.plainLabels !== true || face.word === '') return formatMessageName({ type, face });
  return `${naming.words(face.word)} ${carries}`.trimEnd();
}

export function sizeOf(shape: MessageShape, text: string, detail: Written): Size {
  const h = HEIGHT[detail];
  return { w: Math.max(h, Math.ceil(textWidth(text, PILL_FONT_PX)) + BESIDE[detail][shape]), h };
}
