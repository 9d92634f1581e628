/** Tests when the URL is written, using a fake clock and history. */
import { describe, expect, it } from 'vitest';
import type { UrlSyncDependencies } from './urlSync';
import { createUrlSync } from './urlSync';

/** Creates a URL sync with a manual clock and a log of its writes. */
function setUp() {
  let nowMs = 0;
  const timers: { atMs: number; callback: () => void }[] = [];
  const writes: string[] = [];
  const port: UrlSyncDependencies = {
    now: () => nowMs,
    later(ms, callback) {
      const timer = { atMs: nowMs + ms, callback };
      timers.push(timer);
      return () => void timers.splice(timers.indexOf(timer), 1);
    },
    write: (how, withPlace) => writes.push(`${nowMs} ${how}${withPlace ? ' at' : ''}`),
  };
  const advance = (ms: number): void => {
    const untilMs = nowMs + ms;
    for (;;) {
      const due = timers.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (due === undefined) break;
      timers.splice(timers.indexOf(due), 1);
      nowMs = due.atMs;
      due.callback();
    }
    nowMs = untilMs;
  };
  return { sync: createUrlSync(port), pass: advance, writes };
}

describe('the URL', () => {
  it('is written immediately on the first edit, and then once per second', () => {
    const { sync, pass: advance, writes } = setUp();
    for (let ms = 0; ms < 30_000; ms += 10) {
      sync.edited();
      advance(10);
    }
    expect(writes[0]).toBe('0 replace');
    expect(writes.length).toBeLessThanOrEqual(31);
    expect(writes.length).toBeGreaterThanOrEqual(29);
  });

  it('still gets an edit if the user pauses and resumes before the write', () => {
    const { sync, pass: advance, writes } = setUp();
    sync.edited();
    advance(300);
    sync.edited();
    sync.settled();
    advance(50);
    sync.moving();
    advance(5000);
    expect(writes).toEqual(['0 replace', '1000 replace']);
  });

  it('includes the position one second after a pause', () => {
    const { sync, pass: advance, writes } = setUp();
    sync.settled();
    advance(999);
    expect(writes).toEqual([]);
    advance(1);
    expect(writes).toEqual(['1000 replace at']);
  });

  it('is written only after the last of several steps', () => {
    const { sync, pass: advance, writes } = setUp();
    for (let step = 0; step < 20; step++) {
      sync.settled();
      advance(100);
    }
    advance(2000);
    expect(writes).toEqual(['2900 replace at']);
  });

  it('omits the position if playback resumes first', () => {
    const { sync, pass: advance, writes } = setUp();
    sync.settled();
    advance(500);
    sync.moving();
    advance(5000);
    expect(writes).toEqual([]);
  });

  it('gets a new history entry for a new run, even in quick succession', () => {
    const { sync, pass: advance, writes } = setUp();
    sync.opened();
    advance(100);
    sync.opened();
    sync.opened();
    advance(5000);
    expect(writes).toEqual(['0 push', '1000 push']);
  });

  it('keeps the new history entry when a step follows opening a run', () => {
    const { sync, pass: advance, writes } = setUp();
    sync.edited();
    sync.opened();
    sync.settled();
    advance(5000);
    expect(writes).toEqual(['0 replace', '1000 push at']);
  });
});
