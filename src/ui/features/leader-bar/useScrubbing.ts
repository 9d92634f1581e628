/**
 * Scrubbing by mouse, pen or touch. The playhead jumps to the pointer and follows it, more
 * precisely the further the pointer is above the leader bar. Clicking a mark seeks to its key
 * event. Shift-dragging creates a loop, whose A and B markers can be dragged.
 */
import type { PointerEvent, RefObject } from 'react';
import { useRef, useState } from 'react';
import { useApp } from '../../state/context/appContext';
import { getPointerPositionInElement } from '../../lib/cssZoom';
import type { RunStores } from '../../state/stores/createRunStores';
import {
  getScrubSensitivity,
  MARKER_ICON_WIDTH_PX,
} from '../../../drawing/leader-bar/leaderBarLayout';
import type { KeyEventMarkerGroup } from '../../../drawing/leader-bar/leaderBarTypes';
import type { LoopMarkers } from '../../state/stores/timeNavigationStore';
import { setLoopMarker } from '../../state/stores/timeNavigationStore';

/** A click in the leader bar's row of event markers selects a marker within this distance. */
const MARK_HIT_RADIUS_PX = 9;
/** The rows of the event markers and the loop markers, as shares of the bar's height. */
const MARK_ROW_TO = 0.3;
const LOOP_ROW_FROM = 0.75;
/** A click below the band grabs a loop marker within this distance. */
const LOOP_MARKER_HIT_RADIUS_PX = 12;

interface ScrubGesture {
  readonly pointer: number;
  lastX: number;
  /** Target position of the playhead, in fractional pixels. */
  atPx: number;
  /** The loop marker being dragged, or null when the playhead is dragged. */
  readonly loop: keyof LoopMarkers | null;
}

export interface ScrubState {
  /** Fraction of the horizontal pointer movement that is applied to the playhead. */
  readonly sensitivity: number;
  /** True while the user scrubs by touch. */
  readonly isTouch: boolean;
}

const IDLE: ScrubState = { sensitivity: 1, isTouch: false };

export function useScrubbing(
  root: RefObject<HTMLElement | null>,
  spanUs: number,
  widthPx: number,
  marks: readonly KeyEventMarkerGroup[],
) {
  const { controls, frames, stores } = useApp();
  const scrub = useRef<ScrubGesture | null>(null);
  const [now, setNow] = useState(IDLE);

  const goTo = ({ loop, atPx }: ScrubGesture): void => {
    const clamped = Math.min(widthPx, Math.max(0, atPx));
    const us = (clamped / widthPx) * spanUs;
    if (loop === null) controls.seekUs(us);
    else if (canMoveLoopMarker(stores, loop, us)) {
      setLoopMarker(stores.time, loop, us);
      frames.invalidate();
    }
  };
  const handlePointerDown = (event: PointerEvent): void => {
    const bar = root.current;
    if (bar === null || event.button !== 0) return;
    const { x, y } = getPointerPositionInElement(bar, event);
    const height = y / bar.offsetHeight;
    const moment = findKeyEventAt(marks, x, height);
    const loopMarker =
      height >= LOOP_ROW_FROM ? findLoopMarkerAt(stores, x, widthPx / spanUs) : null;
    if (moment !== undefined && !event.shiftKey) {
      controls.seekEvent(moment.event);
      return;
    }
    bar.setPointerCapture(event.pointerId);
    if (event.shiftKey && loopMarker === null)
      setLoopMarker(stores.time, 'fromUs', (x / widthPx) * spanUs);
    const loop = loopMarker ?? (event.shiftKey ? 'toUs' : null);
    scrub.current = { pointer: event.pointerId, lastX: x, atPx: x, loop };
    setNow({ sensitivity: 1, isTouch: event.pointerType === 'touch' });
    if (loop === null) goTo(scrub.current);
  };
  const handlePointerMove = (event: PointerEvent): void => {
    const gesture = scrub.current;
    const bar = root.current;
    if (gesture === null || bar === null || event.pointerId !== gesture.pointer) return;
    const { x, y } = getPointerPositionInElement(bar, event);
    const share = getScrubSensitivity(-y);
    gesture.atPx =
      share === 1 && now.sensitivity === 1 ? x : gesture.atPx + (x - gesture.lastX) * share;
    gesture.lastX = x;
    if (share !== now.sensitivity) setNow({ ...now, sensitivity: share });
    goTo(gesture);
  };
  const handlePointerUp = (): void => {
    scrub.current = null;
    setNow(IDLE);
  };

  return {
    now,
    handlers: {
      onPointerDown: handlePointerDown,
      onPointerMove: handlePointerMove,
      onPointerUp: handlePointerUp,
      onPointerCancel: handlePointerUp,
      onLostPointerCapture: handlePointerUp,
    },
  };
}

/**
 * Returns the key event whose symbol is under the pointer. If the symbol represents several events,
 * returns the first.
 */
function findKeyEventAt(marks: readonly KeyEventMarkerGroup[], x: number, height: number) {
  if (height >= MARK_ROW_TO) return undefined;
  const mark = marks.find((one) => {
    const beyond = x - one.x;
    return (
      beyond >= -MARK_HIT_RADIUS_PX && beyond <= MARK_HIT_RADIUS_PX + (one.signs.at(-1)?.dx ?? 0)
    );
  });
  if (mark === undefined) return undefined;
  // One marker can show several symbols side by side, so find the symbol that was clicked.
  const sign =
    mark.signs.findLast(({ dx }) => x - mark.x >= dx - MARKER_ICON_WIDTH_PX / 2) ?? mark.signs[0];
  return mark.moments.find(({ kind }) => kind === sign?.kind) ?? mark.moments[0];
}

function findLoopMarkerAt(stores: RunStores, x: number, pxPerUs: number): keyof LoopMarkers | null {
  const { loop } = stores.time.getState();
  const isAt = (us: number | null): boolean =>
    us !== null && Math.abs(us * pxPerUs - x) <= LOOP_MARKER_HIT_RADIUS_PX;
  return isAt(loop.toUs) ? 'toUs' : isAt(loop.fromUs) ? 'fromUs' : null;
}

/** A dragged loop marker must not cross the other marker. */
function canMoveLoopMarker(stores: RunStores, mark: keyof LoopMarkers, us: number): boolean {
  const { fromUs, toUs } = stores.time.getState().loop;
  return mark === 'fromUs' ? toUs === null || us < toUs : fromUs === null || us > fromUs;
}
