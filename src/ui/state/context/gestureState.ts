/**
 * State for zoom and keyboard move gestures. Page-wide shortcuts use it to reach the mounted
 * cluster view.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Point, StageScene } from '../../../scene/types';
import type { ViewState } from '../stores/viewStore';
import type { FrameLoop } from '../../lib/frameLoop';

export interface StageHandle {
  /** The size of the cluster view in scene units, and the width that the panel may cover. */
  readonly size: () => {
    readonly width: number;
    readonly height: number;
  };
  /** The most recently drawn scene. */
  readonly scene: () => StageScene | null;
  /** Returns the SVG element that receives a node's keyboard events. */
  readonly nodeElement: (node: NodeId) => SVGElement | null;
  readonly frames: FrameLoop;
  readonly prefersReducedMotion: () => boolean;
}

export interface GestureState {
  /** The mounted cluster view, or null if none is mounted. */
  port: StageHandle | null;
  /** Cancels the zoom animation in progress. */
  stopEasing: (() => void) | null;
  /** Node positions before the current keyboard move, or null if there is no move. */
  positionsBeforeMove: ViewState['positions'] | null;
  /**
   * The moved node's latest position in unzoomed coordinates, or null before the first key press.
   * The drawn position can be a frame behind when presses come quickly.
   */
  movedTo: Point | null;
}

export function createGestureState(): GestureState {
  return { port: null, stopEasing: null, positionsBeforeMove: null, movedTo: null };
}
