/**
 * Reads the theme's CSS color tokens for drawing on the canvas. Call it again after the theme
 * changes.
 */
import type { TimelineColors } from '../../../render/timeline/timelineStyles';
import { readTimelineColors } from '../../../render/timeline/timelineStyles';

export function readThemeColors(): TimelineColors {
  const style = getComputedStyle(document.documentElement);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  return readTimelineColors(token, token('font'));
}
