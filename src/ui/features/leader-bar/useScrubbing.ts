/**
 * Scrubbing by mouse, pen or touch. The playhead jumps to the pointer and follows it, more
 * precisely the further the pointer is above the leader bar. Clicking a mark seeks to its key
 * event. Shift-dragging creates a loop, whose A and B markers can be dragged.
 */
import type { PointerEvent, RefObject } from 'react';
import { useRef, useState } from 'react';
import { useApp } from '../../state/context/app';
import { getLocalPoint } from '../../lib/cssZoom';
import type { Stores } from '../../state/stores/stores';
import { scrubShare, SIGN_PX } from '../../../scene/leader-bar/stripGeometry';
import type { Mark } from '../../../scene/leader-bar/stripTypes';
import type { Loop } from '../../state/stores/timeStore';
import { markLoop } from '../../state/stores/timeStore';

/** A click within this distance hits a mark, but only inside the row of marks. */
const MARK_REACH_PX = 9;
const MARK_ROW_FROM = 0.55;
const MARK_ROW_TO = 0.82;
/** A click below the marks and within this distance hits a loop marker. */
const LETTER_REACH_PX = 12;

interface Scrub {
  readonly pointer: number;
  lastX: number;
  /** Target position of the playhead, in fractional pixels. */
  atPx: number;
  /** The loop marker being dragged, or null when the playhead is dragged. */
  readonly loop: keyof Loop | null;
}

export interface Scrubbing {
  /** Fraction of the horizontal pointer movement that is applied to the playhead. */
  readonly share: number;
  /** True while the user scrubs by touch. */
  readonly finger: boolean;
}

const STILL: Scrubbing = { share: 1, finger: false };

export function useScrubbing(
  root: RefObject<HTMLElement | null>,
  spanUs: number,
  widthPx: number,
  marks: readonly Mark[],
) {
  const { controls, frames, stores } = useApp();
  const scrub = useRef<Scrub | null>(null);
  const [now, setNow] = useState(STILL);

  const goTo = ({ loop, atPx }: Scrub): void => {
    const clamped = Math.min(widthPx, Math.max(0, atPx));
    const us = (clamped / widthPx) * spanUs;
    if (loop === null) controls.seekUs(us);
    else if (mayMark(stores, loop, us)) {
      markLoop(stores.time, loop, us);
      frames.invalidate();
    }
  };
  const down = (event: PointerEvent): void => {
    const strip = root.current;
    if (strip === null || event.button !== 0) return;
    const { x, y } = getLocalPoint(strip, event);
    const height = y / strip.offsetHeight;
    const moment = momentAt(marks, x, height);
    const letter = height >= MARK_ROW_TO ? letterAt(stores, x, widthPx / spanUs) : null;
    if (moment !== undefined && letter === null && !event.shiftKey) {
      controls.seekEvent(moment.event);
      return;
    }
    strip.setPointerCapture(event.pointerId);
    if (event.shiftKey && letter === null) markLoop(stores.time, 'fromUs', (x / widthPx) * spanUs);
    const loop = letter ?? (event.shiftKey ? 'toUs' : null);
    scrub.current = { pointer: event.pointerId, lastX: x, atPx: x, loop };
    setNow({ share: 1, finger: event.pointerType === 'touch' });
    if (loop === null) goTo(scrub.current);
  };
  const move = (event: PointerEvent): void => {
    const held = scrub.current;
    const strip = root.current;
    if (held === null || strip === null || event.pointerId !== held.pointer) return;
    const { x, y } = getLocalPoint(strip, event);
    const share = scrubShare(-y);
    held.atPx = share === 1 && now.share === 1 ? x : held.atPx + (x - held.lastX) * share;
    held.lastX = x;
    if (share !== now.share) setNow({ ...now, share });
    goTo(held);
  };
  const up = (): void => {
    scrub.current = null;
    setNow(STILL);
  };

  return {
    now,
    handlers: {
      onPointerDown: down,
      onPointerMove: move,
      onPointerUp: up,
      onPointerCancel: up,
      onLostPointerCapture: up,
    },
  };
}

/**
 * Returns the key event of the symbol under the pointer, or the first one if the symbol represents
 * several.
 */
function momentAt(marks: readonly Mark[], x: number, height: number) {
  if (height <= MARK_ROW_FROM || height >= MARK_ROW_TO) return undefined;
  const mark = marks.find((one) => {
    const beyond = x - one.x;
    return beyond >= -MARK_REACH_PX && beyond <= MARK_REACH_PX + (one.signs.at(-1)?.dx ?? 0);
  });
  if (mark === undefined) return undefined;
  // A mark can have several symbols side by side, so find the one that was clicked.
  const sign = mark.signs.findLast(({ dx }) => x - mark.x >= dx - SIGN_PX / 2) ?? mark.signs[0];
  return mark.moments.find(({ kind }) => kind === sign?.kind) ?? mark.moments[0];
}

function letterAt(stores: Stores, x: number, pxPerUs: number): keyof Loop | null {
  const { loop } = stores.time.getState();
  const isAt = (us: number | null): boolean =>
    us !== null && Math.abs(us * pxPerUs - x) <= LETTER_REACH_PX;
  return isAt(loop.toUs) ? 'toUs' : isAt(loop.fromUs) ? 'fromUs' : null;
}

/** A dragged loop marker must not cross the other marker. */
function mayMark(stores: Stores, mark: keyof Loop, us: number): boolean {
  const { fromUs, toUs } = stores.time.getState().loop;
  return mark === 'fromUs' ? toUs === null || us < toUs : fromUs === null || us > fromUs;
}
