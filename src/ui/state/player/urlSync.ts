/**
 * Schedules URL updates, at most one per second (Safari rejects more than 100 in 30 s). The
 * playhead position is omitted during playback, and written one second after a pause or step. The
 * URL is computed at write time.
 */

/** The clock and history APIs, so that tests can replace them. */
export interface UrlSyncDependencies {
  /** Wall-clock time in ms. Only differences are meaningful. */
  now(): number;
  /** Calls `callback` after `ms`. Returns a function that cancels the call. */
  later(ms: number, callback: () => void): () => void;
  /**
   * Writes the URL. `push` adds a history entry, and `withPlace` includes the playhead position.
   */
  write(how: 'push' | 'replace', withPlace: boolean): void;
}

export interface UrlSync {
  /** Call after a command or an undo. Writes the URL as soon as possible. */
  edited(): void;
  /** Call after a pause, step or seek. Writes the position one second later. */
  settled(): void;
  /**
   * Call when playback runs. Discards a pending position, which would be out of date immediately.
   */
  moving(): void;
  /** Call after opening a different run. Adds a history entry. */
  opened(): void;
}

/**
 * The minimum time between URL updates, which is also the delay between a pause and writing the
 * playhead position.
 */
export const MIN_URL_WRITE_INTERVAL_MS = 1000;

interface PendingWrite {
  readonly how: 'push' | 'replace';
  readonly withPlace: boolean;
  readonly atMs: number;
  /** The run has changed since the last write, so this write may be delayed but not skipped. */
  readonly isRequired: boolean;
}

/** `flush` makes a pending write at once, and `cancel` drops it. */
export function createUrlSync(
  port: UrlSyncDependencies,
): UrlSync & { flush(): void; cancel(): void } {
  let lastMs = -Infinity;
  let pending: PendingWrite | null = null;
  let cancelTimer: (() => void) | null = null;

  const schedule = (next: PendingWrite | null): void => {
    cancelTimer?.();
    cancelTimer = null;
    pending = next;
    if (next === null) return;
    const waitMs = next.atMs - port.now();
    if (waitMs <= 0) flush();
    else cancelTimer = port.later(waitMs, flush);
  };
  const flush = (): void => {
    const now = pending;
    pending = null;
    cancelTimer = null;
    if (now === null) return;
    lastMs = port.now();
    port.write(now.how, now.withPlace);
  };
  const getEarliestWriteMs = (): number => Math.max(port.now(), lastMs + MIN_URL_WRITE_INTERVAL_MS);

  return {
    edited() {
      if (pending !== null && !pending.withPlace && pending.atMs <= getEarliestWriteMs()) return;
      schedule({
        how: pending?.how ?? 'replace',
        withPlace: false,
        atMs: getEarliestWriteMs(),
        isRequired: true,
      });
    },
    settled() {
      const atMs = Math.max(port.now() + MIN_URL_WRITE_INTERVAL_MS, getEarliestWriteMs());
      if (pending?.how === 'push') schedule({ ...pending, withPlace: true });
      else
        schedule({
          how: 'replace',
          withPlace: true,
          atMs,
          isRequired: pending?.isRequired ?? false,
        });
    },
    moving() {
      if (pending === null || !pending.withPlace) return;
      schedule(
        pending.isRequired ? { ...pending, withPlace: false, atMs: getEarliestWriteMs() } : null,
      );
    },
    opened() {
      schedule({ how: 'push', withPlace: false, atMs: getEarliestWriteMs(), isRequired: true });
    },
    flush() {
      cancelTimer?.();
      flush();
    },
    cancel() {
      schedule(null);
    },
  };
}
