/**
 * Computes the cluster view's scale, in CSS px per drawing unit. The scale is normally 1, and
 * larger in presentation mode or with an enlarged browser font.
 */
import { getTextScale, isSmallPage } from '../../lib/pageWidth';

/** In presentation mode, message labels grow from 14 to 22 px. */
export const PRESENTATION_MODE_SCALE = 22 / 14;

/**
 * On screens larger than this, presentation mode scales up its content, so that it stays readable
 * from the back of a room.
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
 * Below these widths, the cluster view shrinks its text (down to `MIN_NARROW_SCALE`) so that the
 * nodes can keep their size.
 */
const NARROW_PX = 760;
const NARROW_SCREEN_PX = 1280;
const MIN_NARROW_SCALE = 0.75;

function getPresentationScale(widthPx: number): number {
  const scale = getPresentationScreenScale();
  const fraction = Math.min(widthPx / scale / NARROW_PX, window.innerWidth / NARROW_SCREEN_PX);
  return PRESENTATION_MODE_SCALE * scale * Math.min(1, Math.max(MIN_NARROW_SCALE, fraction));
}

/**
 * Returns the cluster view's scale, in CSS px per drawing unit. A larger browser font increases the
 * scale, but a smaller font never reduces it.
 */
export function getStageScale(widthPx: number, isProjected: boolean): number {
  return Math.max(
    isProjected && !isSmallPage() ? getPresentationScale(widthPx) : 1,
    getTextScale(),
  );
}
