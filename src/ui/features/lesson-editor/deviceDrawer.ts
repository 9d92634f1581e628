/**
 * Draft storage backed by `localStorage`. Even accessing browser storage can throw, so every call
 * is guarded.
 */
import type { Drawer } from './drawer';

function allowed<T>(act: () => T, instead: T): T {
  try {
    return act();
  } catch {
    return instead;
  }
}

export const deviceDrawer: Drawer = {
  get: (name) => allowed(() => window.localStorage.getItem(name), null),
  set: (name, text) =>
    allowed(() => {
      window.localStorage.setItem(name, text);
      return true;
    }, false),
  remove: (name) => allowed(() => window.localStorage.removeItem(name), undefined),
  names: () => allowed(() => Object.keys(window.localStorage), []),
};

const DESK = 'conclave.desk';

/** Remembers which draft this tab is editing, so that it reopens after a reload. */
export function noteDesk(id: string): void {
  allowed(() => window.sessionStorage.setItem(DESK, id), undefined);
}

export function notedDesk(): string | null {
  return allowed(() => window.sessionStorage.getItem(DESK), null);
}
