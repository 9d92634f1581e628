/**
 * The stage's scale, in CSS px per scene unit. It is normally 1, and larger in presentation mode or
 * with an enlarged browser font. The whole scene is scaled at once, so all proportions are kept.
 */
import { pageStore } from '../../state/stores/pageStore';
import { getTextScale } from '../../lib/pageWidth';

/** In presentation mode, message labels grow from 14 to 22 px, and node names from 18 to 28 px. */
export const PRESENTATION_SCALE = 22 / 14;

/**
 * Above this screen size the content scales up, because more pixels do not make it more readable
 * from the back row.
 */
const REFERENCE_SCREEN_PX = [1600, 900] as const;

/** Returns the extra magnification in presentation mode that is due to the screen size. */
export function getPresentationScreenScale(): number {
  return Math.max(
    1,
    Math.min(
      window.innerWidth / REFERENCE_SCREEN_PX[0],
      window.innerHeight / REFERENCE_SCREEN_PX[1],
    ),
  );
}

/**
 * A stage narrower than this, as beside a lesson, uses smaller text so that the nodes keep their
 * size, down to `MIN_NARROW_SCALE`.
 */
const NARROW_PX = 760;
const MIN_NARROW_SCALE = 0.75;

function getPresentationScale(widthPx: number): number {
  const scale = getPresentationScreenScale();
  const fraction = widthPx / scale / NARROW_PX;
  return PRESENTATION_SCALE * scale * Math.min(1, Math.max(MIN_NARROW_SCALE, fraction));
}

/**
 * Returns CSS px per scene unit. A larger browser font magnifies the stage, but a smaller one never
 * shrinks it.
 */
export function getStageScale(widthPx: number): number {
  return Math.max(pageStore.getState().present ? getPresentationScale(widthPx) : 1, getTextScale());
}
