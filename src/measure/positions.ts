/** Orders the positions of one run. Many events share an instant, so a time alone cannot. */
import type { Playhead } from './types';

export const comparePositions = (a: Playhead, b: Playhead): number =>
  a.us - b.us || a.event - b.event;

export const isAfter = (a: Playhead, b: Playhead): boolean => comparePositions(a, b) > 0;
