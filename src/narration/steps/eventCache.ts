/** Remembers what was read about an event, because reading it again needs a replay. */
import type { RunView } from '../../session/types';

const MAX_ENTRIES = 50_000;

/** `read` may depend only on the run up to and including the event. */
export function createEventCache<T>(
  read: (run: RunView, event: number) => T,
): (run: RunView, event: number) => T {
  const caches = new WeakMap<RunView, { revision: number; values: Map<number, T> }>();
  return (run, event) => {
    let cache = caches.get(run);
    if (cache?.revision !== run.revision || cache.values.size > MAX_ENTRIES) {
      cache = { revision: run.revision, values: new Map() };
      caches.set(run, cache);
    }
    if (!cache.values.has(event)) cache.values.set(event, read(run, event));
    return cache.values.get(event) as T;
  };
}
