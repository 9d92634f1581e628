/**
 * The page’s small memory: theme, keys, the last run and those too long for a link, a learner’s name. With `lesson-editor/deviceDrawer.ts` the one place
 * that touches storage, because merely touching it may throw (private windows, blocked sites, embedded frames).
 */

export type Slot = 'theme' | 'singleKeys' | 'plainLabels' | 'work' | 'kept' | 'lessons' | 'name';

const nameOf = (slot: Slot): string => `conclave.${slot}`;

/** Returns null if the value is missing or storage is unavailable. */
export function recall(slot: Slot): string | null {
  try {
    return window.localStorage.getItem(nameOf(slot));
  } catch {
    return null;
  }
}

/** Returns false if storage is full or unavailable. */
export function remember(slot: Slot, value: string): boolean {
  try {
    window.localStorage.setItem(nameOf(slot), value);
    return true;
  } catch {
    return false;
  }
}

const LEAVING = 'conclave.leaving';

/** Saves a link to the current position as the page unloads. Applies to this tab only. */
export function noteLeaving(address: string, fragment: string): void {
  try {
    window.sessionStorage.setItem(LEAVING, JSON.stringify([address, fragment]));
  } catch {
    // A reload then plays from the start. The run itself is still in the URL.
  }
}

/**
 * Returns and clears the link saved when this tab last left `address`, or null if there is none.
 */
export function takeLeaving(address: string): string | null {
  try {
    const noted: unknown = JSON.parse(window.sessionStorage.getItem(LEAVING) ?? 'null');
    window.sessionStorage.removeItem(LEAVING);
    if (!Array.isArray(noted) || noted[0] !== address) return null;
    return typeof noted[1] === 'string' ? noted[1] : null;
  } catch {
    return null;
  }
}

const RELOADED = 'conclave.reloaded';

/** True if this tab has already reloaded because of a missing chunk. */
export function isReloadTried(): boolean {
  try {
    return window.sessionStorage.getItem(RELOADED) !== null;
  } catch {
    return true;
  }
}

/** Sets or clears the reload flag. Returns false if storage is unavailable. */
export function noteReload(tried: boolean): boolean {
  try {
    if (tried) window.sessionStorage.setItem(RELOADED, 'yes');
    else window.sessionStorage.removeItem(RELOADED);
    return true;
  } catch {
    return false;
  }
}

const PRESENTING = 'conclave.presenting';

/** Saves what this tab is presenting as the page unloads. Null clears it. */
export function notePresenting(what: string | null): void {
  try {
    if (what === null) window.sessionStorage.removeItem(PRESENTING);
    else window.sessionStorage.setItem(PRESENTING, what);
  } catch {
    // A reload then shows the normal page, and the user has to reopen the lesson.
  }
}

/** Returns what this tab was presenting when the page unloaded, or null. */
export function recallPresenting(): string | null {
  try {
    return window.sessionStorage.getItem(PRESENTING);
  } catch {
    return null;
  }
}
