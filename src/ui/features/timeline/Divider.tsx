/**
 * The separator above the timeline, which resizes it by dragging or with the arrow keys, up to the
 * full height.
 */
import type { KeyboardEvent, PointerEvent, ReactNode, RefObject } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { getCssZoom } from '../../lib/cssZoom';

/** Below this height the lanes are unreadable. */
export const LEAST_PX = 176;
const STEP_PX = 24;
const DEFAULT_SHARE = 0.46;

/** The timeline's maximum height in its own pixels, within the area that it shares with the stage and the caption. */
export function mostPx(region: HTMLElement | null): number {
  const room = region?.parentElement;
  if (!room) return LEAST_PX;
  let taken = 0;
  for (const other of room.children) {
    if (other.classList.contains('caption-row')) taken += other.getBoundingClientRect().height;
  }
  return Math.max(LEAST_PX, Math.round((room.clientHeight - taken) / getCssZoom(region)));
}

/** Clamps the requested height to the available space. Null requests the default height. */
export function heightPx(wanted: number | null, most: number, zoom = 1): number {
  // A zoomed timeline takes a larger share by default, so that as many lanes fit.
  const height = wanted ?? Math.max(220, most * DEFAULT_SHARE * zoom);
  return Math.round(Math.min(most, Math.max(LEAST_PX, height)));
}

export interface DividerProps {
  readonly region: RefObject<HTMLElement | null>;
  readonly height: number;
  readonly most: number;
}

export function Divider({ region, height, most }: DividerProps): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const grab = useRef<{ readonly y: number; readonly height: number } | null>(null);
  const wanted = useStore(stores.timeline, (state) => state.heightPx);
  const set = (px: number): void => {
    stores.timeline.setState({ heightPx: heightPx(px, mostPx(region.current)) });
  };
  const onKey = (event: KeyboardEvent): void => {
    const goals: { readonly [key: string]: number } = {
      ArrowUp: height + STEP_PX,
      ArrowDown: height - STEP_PX,
      PageUp: height + 4 * STEP_PX,
      PageDown: height - 4 * STEP_PX,
      Home: LEAST_PX,
      End: most,
    };
    const goal = goals[event.key];
    if (goal === undefined) return;
    event.preventDefault();
    set(goal);
  };
  const onMove = (event: PointerEvent): void => {
    if (grab.current === null) return;
    set(grab.current.height + (grab.current.y - event.clientY) / getCssZoom(region.current));
  };
  const letGo = (): void => {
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
      aria-valuemin={LEAST_PX}
      aria-valuemax={most}
      onKeyDown={onKey}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        grab.current = { y: event.clientY, height };
      }}
      onPointerMove={onMove}
      onPointerUp={letGo}
      onPointerCancel={letGo}
      onDoubleClick={() =>
        stores.timeline.setState({ heightPx: wanted !== null && height === most ? null : most })
      }
    />
  );
}
