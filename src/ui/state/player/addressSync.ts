/**
 * Schedules URL updates, at most one per second (Safari rejects more than 100 in 30 s). The
 * playhead position is omitted during playback, and written one second after a pause or step. The
 * URL is computed at write time.
 */

/** The clock and history APIs, so that tests can replace them. */
export interface AddressPort {
  /** Wall-clock time in ms. Only differences are meaningful. */
  now(): number;
  /** Calls `callback` after `ms`. Returns a function that cancels the call. */
  later(ms: number, callback: () => void): () => void;
  /**
   * Writes the URL. `push` adds a history entry, and `withPlace` includes the playhead position.
   */
  write(how: 'push' | 'replace', withPlace: boolean): void;
}

export interface AddressSync {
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
  /** Cancels any pending write. */
  cancel(): void;
}

/** Also the delay between a pause and writing the position. */
export const WRITE_EVERY_MS = 1000;

interface Pending {
  readonly how: 'push' | 'replace';
  readonly withPlace: boolean;
  readonly atMs: number;
  /** The run has changed since the last write, so this write may be delayed but not skipped. */
  readonly owed: boolean;
}

export function createAddressSync(port: AddressPort): AddressSync {
  let lastMs = -Infinity;
  let pending: Pending | null = null;
  let prevent: (() => void) | null = null;

  const plan = (next: Pending | null): void => {
    prevent?.();
    prevent = null;
    pending = next;
    if (next === null) return;
    const waitMs = next.atMs - port.now();
    if (waitMs <= 0) flush();
    else prevent = port.later(waitMs, flush);
  };
  const flush = (): void => {
    const now = pending;
    pending = null;
    prevent = null;
    if (now === null) return;
    lastMs = port.now();
    port.write(now.how, now.withPlace);
  };
  const soonest = (): number => Math.max(port.now(), lastMs + WRITE_EVERY_MS);

  return {
    edited() {
      if (pending !== null && !pending.withPlace && pending.atMs <= soonest()) return;
      plan({ how: pending?.how ?? 'replace', withPlace: false, atMs: soonest(), owed: true });
    },
    settled() {
      const atMs = Math.max(port.now() + WRITE_EVERY_MS, soonest());
      if (pending?.how === 'push') plan({ ...pending, withPlace: true });
      else plan({ how: 'replace', withPlace: true, atMs, owed: pending?.owed ?? false });
    },
    moving() {
      if (pending === null || !pending.withPlace) return;
      plan(pending.owed ? { ...pending, withPlace: false, atMs: soonest() } : null);
    },
    opened() {
      plan({ how: 'push', withPlace: false, atMs: soonest(), owed: true });
    },
    cancel() {
      plan(null);
    },
  };
}
