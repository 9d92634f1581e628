/**
 * The stage's scale, in CSS px per scene unit. It is normally 1, and larger in presentation mode or
 * with an enlarged browser font. The whole scene is scaled at once, so all proportions are kept.
 */
import { pageStore } from '../../state/stores/pageStore';
import { textScale } from '../../lib/pageWidth';

/**
 * From look.md: in presentation mode, pill text grows from 14 to 22 px, and node names from 18 to
 * 28 px.
 */
export const PRESENT_UNIT = 22 / 14;

/**
 * Above this screen size the content scales up, because more pixels do not make it more readable
 * from the back row.
 */
const ROOM_PX = [1600, 900] as const;

/** Returns the extra magnification in presentation mode that is due to the screen size. */
export function roomScale(): number {
  return Math.max(1, Math.min(window.innerWidth / ROOM_PX[0], window.innerHeight / ROOM_PX[1]));
}

/**
 * A stage narrower than this, as beside a lesson, uses smaller text so that the nodes keep their
 * size, down to `MIN_NARROW_SCALE`.
 */
const NARROW_PX = 760;
const NARROW_LEAST = 0.75;

function presentUnit(widthPx: number): number {
  const scale = roomScale();
  const share = widthPx / scale / NARROW_PX;
  return PRESENT_UNIT * scale * Math.min(1, Math.max(NARROW_LEAST, share));
}

/**
 * Returns CSS px per scene unit. A larger browser font magnifies the stage, but a smaller one never
 * shrinks it.
 */
export function stageUnit(widthPx: number): number {
  return Math.max(pageStore.getState().present ? presentUnit(widthPx) : 1, textScale());
}
