/**
 * What closer looks and moves by key need of the stage that is mounted now, and what they keep until they
 * are over: the keys of the whole page ask for them too, and find the stage here.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Point, Scene } from '../../../scene/types';
import type { ViewState } from '../stores/viewStore';
import type { FrameLoop } from '../../lib/frame';

export interface LookPort {
  /** Size of the stage in units of the scene, and what the panel may cover. */
  readonly size: () => {
    readonly width: number;
    readonly height: number;
    readonly reserveRight: number;
  };
  /** The scene last painted. */
  readonly scene: () => Scene | null;
  /** What stands for a node in the picture, and takes its keys. */
  readonly nodeElement: (node: NodeId) => SVGElement | null;
  readonly frames: FrameLoop;
  /** The person wants no motion. */
  readonly still: () => boolean;
}

export interface Hands {
  /** The stage that is mounted; null before and after. */
  port: LookPort | null;
  /** Ends the change of look under way. */
  stopEasing: (() => void) | null;
  /** Positions before the move by key; null while none is under way. */
  before: ViewState['positions'] | null;
  /**
   * Where the presses so far have brought the node, in the whole picture: the one on the page is a frame old,
   * and a second press may come before the next. Null until the first press.
   */
  reached: Point | null;
}

export function createHands(): Hands {
  return { port: null, stopEasing: null, before: null, reached: null };
}
