/**
 * Playback state, and a counter that makes panels re-render. The run and its playhead live in the
 * session and are never copied here.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Caption } from '../../../narration/captions/runStepCaption';
import type { RunView } from '../../../session/types';

/** Simulated ms per real second, or `auto` to adapt the speed to what is happening in the run. */
export type PlaybackSpeed = 'auto' | number;

export interface PlayerState {
  readonly playing: boolean;
  /** True while a step is animated. Playback then counts as paused. */
  readonly moving: boolean;
  readonly pace: PlaybackSpeed;
  /**
   * The current automatic playback speed, rounded for display, and a key that identifies the reason
   * for that speed.
   */
  readonly auto: { readonly msPerSecond: number; readonly why: string };
  /** Set while playback waits for a caption to be read. Each wait is a new object. */
  readonly readingPause: { readonly ms: number } | null;
  /** The caption that playback keeps up until it has been read, and the position at which it appeared. */
  readonly held: {
    readonly caption: Caption;
    readonly revision: number;
    readonly event: number;
  } | null;
  /** True if the device cannot keep up with the requested speed. */
  readonly behind: boolean;
  /**
   * The progress, in percent, of a seek to a time that has not been simulated yet. Null if there is
   * no such seek.
   */
  readonly computing: number | null;
  /** Incremented periodically during playback, and immediately after a step, seek or action. */
  readonly tick: number;
  /** Incremented each time a different run is opened. */
  readonly opened: number;
}

export type PlayerStore = StoreApi<PlayerState>;

/** Returns null while paused, and once the run has changed or the playhead has gone back. */
export function getHeldCaption({ playing, held }: PlayerState, run: RunView): Caption | null {
  const isCurrent = playing && held?.revision === run.revision && held.event <= run.playhead.event;
  return isCurrent ? held.caption : null;
}

export function createPlayerStore(): PlayerStore {
  return createStore<PlayerState>(() => ({
    playing: false,
    moving: false,
    pace: 'auto',
    auto: { msPerSecond: 50, why: 'default' },
    readingPause: null,
    held: null,
    behind: false,
    computing: null,
    tick: 0,
    opened: 0,
  }));
}
