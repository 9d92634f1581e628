/**
 * Positions a menu or card next to its anchor. It moves again only if it would overflow the cluster
 * view or cover the anchor. On narrow screens, CSS docks it at the bottom instead.
 */
import type { RefObject } from 'react';
import { useLayoutEffect, useRef } from 'react';
import type { Belongs } from '../../scene/placeBox';
import { fits, placeBox, placeList } from '../../scene/placeBox';
import type { Point, Scene } from '../../scene/types';

/**
 * Below this width, a popover becomes a bottom sheet. Must match the breakpoint in the stylesheets.
 */
export const FOOT_BELOW_PX = 640;
/** The tabs take this space at the right edge of the cluster view unless a panel covers them. */
const TABS_PX = 44;

/** Returns the width that is not covered by the panel or the edge tabs. */
export function freeWidth(scene: Scene, width: number): number {
  return width === scene.width && window.innerWidth >= FOOT_BELOW_PX ? width - TABS_PX : width;
}

export interface PlaceProps {
  readonly scene: () => Scene | null;
  /** The width of the cluster view, minus any open panel. */
  readonly width: number;
  /** Must change whenever the anchor changes. */
  readonly subject: string;
  /** Must change whenever the popover's size changes. */
  readonly inside: string;
  readonly belongs: (scene: Scene) => Belongs;
  /** Whether the popover may shrink and scroll in order to fit next to its anchor. */
  readonly scrolls: boolean;
}

export function usePlaced(box: RefObject<HTMLElement | null>, props: PlaceProps): void {
  const { scene, width, subject, inside, belongs, scrolls } = props;
  const placed = useRef<{ readonly subject: string; readonly at: Point } | null>(null);
  useLayoutEffect(() => {
    const [element, now] = [box.current, scene()];
    if (element === null || now === null || subject === '') return;
    element.style.visibility = 'visible';
    const foot = window.innerWidth < FOOT_BELOW_PX;
    element.style.left = '';
    element.style.top = '';
    element.style.maxHeight = '';
    if (foot) return;
    const size = { w: element.offsetWidth, h: element.offsetHeight };
    const room = { width: freeWidth(now, width), height: now.height };
    const owner = belongs(now);
    const last = placed.current?.subject === subject ? placed.current.at : null;
    const stays = last !== null && fits(owner, { ...last, ...size }, room);
    const best = scrolls ? placeList : placeBox;
    const at = stays ? { ...last, h: size.h } : { h: size.h, ...best(now, owner, size, room) };
    placed.current = { subject, at };
    element.style.left = `${at.x}px`;
    element.style.top = `${at.y}px`;
    if (at.h < size.h) element.style.maxHeight = `${at.h}px`;
    // oxlint-disable-next-line react/exhaustive-deps -- asked anew with each of the others
  }, [box, scene, width, subject, inside, scrolls]);
}
