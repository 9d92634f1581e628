/**
 * Runs in the page. Speeds up animation frames and timeouts of 0.6 to 3 s. Other timeouts are
 * unchanged, because shorter ones detect gestures and longer ones give time to read.
 *
 * An animation gets several frames at once and then sits out as many. It advances just as fast, but
 * React and the browser render only the last frame of each burst, and rendering is most of the cost.
 */
export function speedUpClock(factor: number): void {
  const FRAMES_PER_BURST = 5;
  const frameMs = (factor * 1000) / 60;
  const requestRealFrame = window.requestAnimationFrame.bind(window);
  const callbacks = new Map<number, FrameRequestCallback>();
  let [lastId, nowMs, framesAhead] = [0, 0, 0];
  let isScheduled = false;
  /** Input and one-off requests, such as to move the focus, get their frame without waiting. */
  let isUrgent = false;
  for (const type of ['keydown', 'pointerup'])
    addEventListener(type, () => (isUrgent = true), true);

  const runFrame = (realMs: number): void => {
    nowMs = Math.max(nowMs + frameMs, realMs * factor);
    for (const [id, callback] of new Map(callbacks)) {
      try {
        if (callbacks.delete(id)) callback(nowMs);
      } catch (error) {
        reportError(error);
      }
    }
  };
  const onRealFrame = (realMs: number): void => {
    const until = framesAhead === 0 ? FRAMES_PER_BURST : framesAhead + Number(isUrgent);
    for (; callbacks.size > 0 && framesAhead < until; framesAhead++) runFrame(realMs);
    isUrgent = false;
    isScheduled = callbacks.size > 0;
    framesAhead = isScheduled ? framesAhead - 1 : 0;
    if (isScheduled) requestRealFrame(onRealFrame);
  };
  window.requestAnimationFrame = (callback) => {
    if (!isScheduled) requestRealFrame(onRealFrame);
    isScheduled = true;
    isUrgent = true;
    callbacks.set(++lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void callbacks.delete(id);

  const timer = window.setTimeout.bind(window) as (...args: unknown[]) => number;
  const fastSetTimeout = (callback: unknown, ms = 0, ...args: unknown[]): number =>
    timer(callback, ms > 600 && ms < 3000 ? ms / factor : ms, ...args);
  window.setTimeout = fastSetTimeout as typeof window.setTimeout;
}
