/** The dash patterns, icons and colors used to draw the timeline. */
import type { SemanticColor, MessageShape } from '../../engine/protocol';
import type { TimelineKeyEventMark, MessageLineEnd } from '../../drawing/timeline/types';
import { buildMessageDotPath } from '../messageDotPaths';

/** The theme tokens that the timeline uses, as CSS values. */
export interface TimelineColors {
  readonly ground: string;
  readonly ink: string;
  readonly muted: string;
  readonly edge: string;
  readonly line: string;
  readonly lead: string;
  readonly blue: string;
  readonly green: string;
  readonly alarm: string;
}

export function readTimelineColors(token: (name: string) => string): TimelineColors {
  return {
    ground: token('ground'),
    ink: token('ink'),
    muted: token('muted'),
    edge: token('edge'),
    line: token('line'),
    lead: token('lead'),
    blue: token('blue'),
    green: token('green'),
    alarm: token('alarm'),
  };
}

/**
 * The bar that shows a node's leadership extends at most this far above and below the node's line.
 */
const MAX_SPAN_HALF_HEIGHT_PX = 5;

/** Returns half the height of the bar that shows a node's status, in px, for a given row height. */
export function getTimelineSpanHalfHeight(rowPx: number): number {
  return Math.max(1.5, Math.min(MAX_SPAN_HALF_HEIGHT_PX, rowPx * 0.3));
}

/** Dash patterns that distinguish message shapes in grayscale. */
export const MESSAGE_DASH_PATTERNS: { readonly [S in MessageShape]: readonly number[] } = {
  request: [],
  grant: [],
  refusal: [7, 4],
  answer: [2, 3],
  announce: [],
  routine: [],
};

/**
 * SVG paths for the icon that shows a message's outcome, such as delivered or lost. Each is
 * centered on the origin and faces right.
 */
export const MESSAGE_END_ICON_PATHS: { readonly [E in MessageLineEnd]: string } = {
  flying: 'M-3 -3 L3 0 L-3 3',
  delivered: 'M-8 -3.5 L0 0 L-8 3.5 Z',
  lost: 'M-6 0 L6 0 M-3 -5 L3 5 M3 -5 L-3 5',
  partition: 'M-1 -6 L-3 -2 L0 2 L-2 6 M3 -6 L1 -2 L4 2 L2 6',
  down: 'M-5 -5 L5 5 M5 -5 L-5 5',
  blocked: 'M0 -7 L0 7 M5 -7 L5 7',
  byHand: 'M-5 0 A5 5 0 1 0 5 0 A5 5 0 1 0 -5 0 M-3.5 3.5 L3.5 -3.5',
  waiting: 'M-4 -4 L4 -4 L4 4 L-4 4 Z',
};

export function getTimelineMessageColor(role: SemanticColor, colors: TimelineColors): string {
  switch (role) {
    case 'ask':
      return colors.blue;
    case 'yes':
      return colors.green;
    case 'no':
      return colors.alarm;
    case 'lead':
      return colors.ink;
    case 'quiet':
      return colors.muted;
  }
}

/** Resolves the fill and stroke of a key event icon to theme colors. */
export function getKeyEventIconColors(
  { paint: { fill, stroke, width } }: TimelineKeyEventMark['look'],
  colors: TimelineColors,
): { stroke?: string; fill?: string; width?: number } {
  return {
    ...(fill !== undefined && { fill: colors[fill] }),
    ...(stroke !== undefined && { stroke: colors[stroke] }),
    ...(width !== undefined && { width }),
  };
}

/** Returns the outline of a message shape. */
export function getMessageShapePath(shape: MessageShape): string {
  return buildMessageDotPath(shape, 0, 0, 0);
}
