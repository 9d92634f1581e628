/**
 * How large the stage is drawn: CSS px per unit of the scene. 1 as a rule; more in present mode and where
 * a person has asked the browser for larger text. The scene is laid out in its own units and the picture
 * is magnified as a whole, so every size and every gap keeps its proportion.
 */
import { pageStore } from '../../state/stores/pageStore';
import { textScale } from '../../lib/pageWidth';

/** look.md, present mode: pills of 14 become 22 px, names of 18 become 28. */
export const PRESENT_UNIT = 22 / 14;

/** A screen larger than this is not nearer to the last row: what it shows grows with it. */
const ROOM_PX = [1600, 900] as const;

/** How many times larger than usual everything is in present mode, because of the screen alone. */
export function roomScale(): number {
  return Math.max(1, Math.min(window.innerWidth / ROOM_PX[0], window.innerHeight / ROOM_PX[1]));
}

/** A narrower stage, as beside a lesson, has smaller letters, so that the nodes keep their size. Down to this share. */
const NARROW_PX = 760;
const NARROW_LEAST = 0.75;

function presentUnit(widthPx: number): number {
  const scale = roomScale();
  const share = widthPx / scale / NARROW_PX;
  return PRESENT_UNIT * scale * Math.min(1, Math.max(NARROW_LEAST, share));
}

/** CSS px per unit of a stage of that width, now. Larger text magnifies; smaller text never shrinks the picture. */
export function stageUnit(widthPx: number): number {
  return Math.max(pageStore.getState().present ? presentUnit(widthPx) : 1, textScale());
}
