/**
 * Reads the theme's CSS color tokens for drawing on the canvas. Call it again after the theme
 * changes.
 */
import type { TimelineColors } from '../../../render/timeline/timelineStyles';

export function readThemeColors(): TimelineColors {
  const style = getComputedStyle(document.documentElement);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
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
    focus: token('focus'),
    font: token('font'),
  };
}
