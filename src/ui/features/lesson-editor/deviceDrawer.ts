/** The storage of this browser for lessons. Merely touching it may throw, as `storage.ts` says. */
import type { Drawer } from './drawer';

/** What `act` gives, or `instead` where the browser refuses. */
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

/** Notes which lesson this tab writes, so that it goes on with it after a reload. */
export function noteDesk(id: string): void {
  allowed(() => window.sessionStorage.setItem(DESK, id), undefined);
}

export function notedDesk(): string | null {
  return allowed(() => window.sessionStorage.getItem(DESK), null);
}
