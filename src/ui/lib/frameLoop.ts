/**
 * The page's only `requestAnimationFrame` loop. All drawing code registers callbacks here. The loop
 * runs only while a callback requests frames. It stops in a hidden tab and discards the time spent
 * hidden.
 */

export interface FrameTiming {
  /** The browser's timestamp for this frame. Only differences between timestamps are meaningful. */
  readonly wallMs: number;
  /**
   * Wall-clock time since the previous frame, capped at `MAX_FRAME_MS`. Zero for the first frame
   * after the loop was idle.
   */
  readonly elapsedMs: number;
}

type FrameErrorHandler = ((error: unknown) => void) | undefined;

/** Return true to request another frame. */
export type FrameCallback = (frame: FrameTiming) => boolean | void;

/**
 * Phases run in this order: `player` moves the playhead, `picture` draws, and `after` reports what
 * was drawn.
 */
export type FramePhase = 'player' | 'picture' | 'after';

export interface FrameLoop {
  /**
   * Registers a callback and returns a function that removes it. If the callback throws, it is
   * removed and `onError` is called. Without `onError`, the browser reports the error. Other
   * callbacks still run.
   */
  on(phase: FramePhase, callback: FrameCallback, onError?: (error: unknown) => void): () => void;
  /** Requests one frame, even while paused. Repeated calls are cheap. */
  invalidate(): void;
}

/** The browser APIs that the loop uses, so that tests can replace them. */
export interface FrameScheduler {
  request(callback: (wallMs: number) => void): number;
  cancel(handle: number): void;
  hidden(): boolean;
  /** Calls `callback` when the tab is hidden or shown. */
  onVisibility(callback: () => void): void;
  /** Reports an unhandled error. */
  report?(error: unknown): void;
}

/**
 * Caps the elapsed time of one frame, so that playback does not jump after the tab was suspended.
 */
export const MAX_FRAME_MS = 100;

const PHASES: readonly FramePhase[] = ['player', 'picture', 'after'];

export function createFrameLoop(scheduler: FrameScheduler): FrameLoop {
  const callbacks: Record<FramePhase, Map<FrameCallback, FrameErrorHandler>> = {
    player: new Map(),
    picture: new Map(),
    after: new Map(),
  };
  let handle: number | null = null;
  let lastMs: number | null = null;

  const schedule = (): void => {
    if (handle === null && !scheduler.hidden()) handle = scheduler.request(run);
  };
  const run = (wallMs: number): void => {
    handle = null;
    const elapsedMs = lastMs === null ? 0 : Math.min(MAX_FRAME_MS, Math.max(0, wallMs - lastMs));
    lastMs = wallMs;
    let needsNextFrame = false;
    for (const phase of PHASES) {
      for (const [callback, onError] of callbacks[phase]) {
        try {
          if (callback({ wallMs, elapsedMs }) === true) needsNextFrame = true;
        } catch (error) {
          if (onError === undefined) scheduler.report?.(error);
          else {
            callbacks[phase].delete(callback);
            onError(error);
          }
        }
      }
    }
    if (needsNextFrame) schedule();
    else if (handle === null) lastMs = null;
  };
  scheduler.onVisibility(() => {
    if (scheduler.hidden()) {
      if (handle !== null) scheduler.cancel(handle);
      handle = null;
      lastMs = null;
    } else {
      schedule();
    }
  });

  return {
    on(phase, callback, onError) {
      callbacks[phase].set(callback, onError);
      schedule();
      return () => callbacks[phase].delete(callback);
    },
    invalidate: schedule,
  };
}

export function createBrowserFrameScheduler(): FrameScheduler {
  return {
    request: (callback) => requestAnimationFrame(callback),
    cancel: (handle) => cancelAnimationFrame(handle),
    hidden: () => document.hidden,
    report: (error) => window.reportError(error),
    onVisibility: (callback) => document.addEventListener('visibilitychange', callback),
  };
}
