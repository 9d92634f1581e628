/**
 * The separator above the timeline, which resizes it by dragging or with the arrow keys, up to the
 * full height.
 */
import type { KeyboardEvent, PointerEvent, ReactNode, RefObject } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { getCssZoom } from '../../lib/cssZoom';

/** Below this height the lanes are unreadable. */
export const MIN_TIMELINE_HEIGHT_PX = 176;
const STEP_PX = 24;
const DEFAULT_HEIGHT_FRACTION = 0.46;
/** The default height grows up to this fraction if that makes room for every node's name. */
const MAX_DEFAULT_HEIGHT_FRACTION = 0.58;
const NAMED_LANE_HEIGHT_PX = 17;
/** The toolbar, the key event markers and the time axis. */
const HEIGHT_WITHOUT_LANES_PX = 108;

/**
 * Returns the timeline's maximum height in CSS px before zooming, within the area that it shares
 * with the cluster view and the caption.
 */
export function getMaxTimelineHeight(region: HTMLElement | null): number {
  const container = region?.parentElement;
  if (!container) return MIN_TIMELINE_HEIGHT_PX;
  let taken = 0;
  for (const other of container.children) {
    if (other.classList.contains('caption-row')) taken += other.getBoundingClientRect().height;
  }
  return Math.max(
    MIN_TIMELINE_HEIGHT_PX,
    Math.round((container.clientHeight - taken) / getCssZoom(region)),
  );
}

export function getDefaultTimelineHeight(maxHeight: number, zoom: number, lanes: number): number {
  // If CSS zoom enlarges the timeline, increase its default height too, so that the same number of
  // lanes fits.
  const usual = Math.max(220, maxHeight * DEFAULT_HEIGHT_FRACTION * zoom);
  const named = HEIGHT_WITHOUT_LANES_PX + lanes * NAMED_LANE_HEIGHT_PX;
  return named <= maxHeight * MAX_DEFAULT_HEIGHT_FRACTION ? Math.max(usual, named) : usual;
}

/** Clamps a height to the available space. */
export function clampTimelineHeight(height: number, maxHeight: number): number {
  return Math.round(Math.min(maxHeight, Math.max(MIN_TIMELINE_HEIGHT_PX, height)));
}

export interface TimelineResizeHandleProps {
  readonly region: RefObject<HTMLElement | null>;
  readonly height: number;
  readonly maxHeight: number;
}

export function TimelineResizeHandle({
  region,
  height,
  maxHeight,
}: TimelineResizeHandleProps): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const grab = useRef<{ readonly y: number; readonly height: number } | null>(null);
  const requested = useStore(stores.timeline, (state) => state.heightPx);
  const set = (px: number): void => {
    stores.timeline.setState({
      heightPx: clampTimelineHeight(px, getMaxTimelineHeight(region.current)),
    });
  };
  const onKey = (event: KeyboardEvent): void => {
    const heightByKey: { readonly [key: string]: number } = {
      ArrowUp: height + STEP_PX,
      ArrowDown: height - STEP_PX,
      PageUp: height + 4 * STEP_PX,
      PageDown: height - 4 * STEP_PX,
      Home: MIN_TIMELINE_HEIGHT_PX,
      End: maxHeight,
    };
    const target = heightByKey[event.key];
    if (target === undefined) return;
    event.preventDefault();
    set(target);
  };
  const onMove = (event: PointerEvent): void => {
    if (grab.current === null) return;
    set(grab.current.height + (grab.current.y - event.clientY) / getCssZoom(region.current));
  };
  const endDrag = (): void => {
    grab.current = null;
  };
  return (
    <div
      className="timeline__divider"
      role="separator"
      tabIndex={0}
      aria-label={t('timeline.divider')}
      aria-orientation="horizontal"
      aria-controls="timeline"
      aria-valuenow={height}
      aria-valuemin={MIN_TIMELINE_HEIGHT_PX}
      aria-valuemax={maxHeight}
      onKeyDown={onKey}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        grab.current = { y: event.clientY, height };
      }}
      onPointerMove={onMove}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
      onDoubleClick={() =>
        stores.timeline.setState({
          heightPx: requested !== null && height === maxHeight ? null : maxHeight,
        })
      }
    />
  );
}
