/**
 * Tests the frame loop: callback order, idling when no frames are requested, and discarding time
 * spent in a hidden tab.
 */
import { describe, expect, it } from 'vitest';
import type { FrameTiming } from './frameLoop';
import { createFrameLoop, MAX_FRAME_MS } from './frameLoop';

/** Creates a frame loop whose frames are triggered manually. */
function createFakeBrowser() {
  let nowMs = 1000;
  let hidden = false;
  let pendingCallback: ((wallMs: number) => void) | null = null;
  let onVisibility = (): void => undefined;
  let requests = 0;
  const reported: unknown[] = [];
  const loop = createFrameLoop({
    request: (callback) => {
      pendingCallback = callback;
      return ++requests;
    },
    cancel: () => {
      pendingCallback = null;
    },
    hidden: () => hidden,
    report: (error) => void reported.push(error),
    onVisibility: (callback) => {
      onVisibility = callback;
    },
  });
  return {
    loop,
    reported,
    /** Advances time by `ms` and runs the requested frame. Returns false if none was requested. */
    paint(ms: number): boolean {
      nowMs += ms;
      const run = pendingCallback;
      pendingCallback = null;
      run?.(nowMs);
      return run !== null;
    },
    hide(now: boolean): void {
      hidden = now;
      onVisibility();
    },
  };
}

describe('the frame loop', () => {
  it('runs the player, picture and after phases in order, once per frame', () => {
    const { loop, paint } = createFakeBrowser();
    const ran: string[] = [];
    loop.on('after', () => void ran.push('after'));
    loop.on('picture', () => void ran.push('picture'));
    loop.on('player', () => void ran.push('player'));
    paint(16);
    expect(ran).toEqual(['player', 'picture', 'after']);
  });

  it('continues after a callback throws, and reports the error to its handler', () => {
    const { loop, paint, reported } = createFakeBrowser();
    const errors: unknown[] = [];
    let ran = 0;
    const throws = (why: string) => () => {
      throw new Error(why);
    };
    loop.on('picture', throws('owned'), (error) => void errors.push(error));
    loop.on('picture', throws('nobody’s'));
    loop.on('picture', () => {
      ran += 1;
      return true;
    });
    paint(16);
    paint(16);
    expect(ran).toBe(2);
    expect(errors.map(String)).toEqual(['Error: owned']);
    expect(reported.map(String)).toEqual(['Error: nobody’s', 'Error: nobody’s']);
  });

  it('goes idle when no frame is requested, and resumes on invalidate', () => {
    const { loop, paint } = createFakeBrowser();
    loop.on('picture', () => false);
    expect(paint(16)).toBe(true);
    expect(paint(16)).toBe(false);
    loop.invalidate();
    loop.invalidate();
    expect(paint(16)).toBe(true);
    expect(paint(16)).toBe(false);
  });

  it('measures the time between frames, excluding idle time', () => {
    const { loop, paint } = createFakeBrowser();
    let left = 2;
    const frames: number[] = [];
    loop.on('player', ({ elapsedMs }: FrameTiming) => {
      frames.push(elapsedMs);
      return --left > 0;
    });
    paint(16);
    paint(17);
    paint(5000);
    loop.invalidate();
    paint(16);
    expect(frames).toEqual([0, 17, 0]);
  });

  it('caps a long frame at 100 ms', () => {
    const { loop, paint } = createFakeBrowser();
    const frames: number[] = [];
    loop.on('player', ({ elapsedMs }) => {
      frames.push(elapsedMs);
      return true;
    });
    paint(16);
    paint(4000);
    expect(frames).toEqual([0, MAX_FRAME_MS]);
  });

  it('stops in a hidden tab and does not catch up', () => {
    const { loop, paint, hide } = createFakeBrowser();
    const frames: number[] = [];
    loop.on('player', ({ elapsedMs }) => {
      frames.push(elapsedMs);
      return true;
    });
    paint(16);
    hide(true);
    expect(paint(60_000)).toBe(false);
    hide(false);
    expect(paint(16)).toBe(true);
    paint(16);
    expect(frames).toEqual([0, 0, 16]);
  });

  it('stops calling a callback after it is removed', () => {
    const { loop, paint } = createFakeBrowser();
    let count = 0;
    const off = loop.on('picture', () => void (count += 1));
    paint(16);
    off();
    loop.invalidate();
    paint(16);
    expect(count).toBe(1);
  });
});
