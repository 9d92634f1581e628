/**
 * Declares a value that survives a reload. The declaration handles damaged text, full or blocked
 * storage and other tabs, so a feature only reads and saves.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { BackupRule, ValueDeclaration } from './backupRule';
import type { DeviceKey, SessionKey, WorkKey } from './browserStorage';
import {
  listLocalStorage,
  readLocalStorage,
  readSessionStorage,
  removeLocalStorage,
  removeSessionStorage,
  requestPersistentStorage,
  watchOtherTabs,
  writeLocalStorage,
  writeSessionStorage,
} from './browserStorage';
import {
  discardUnsavedWork,
  holdUnsavedWork,
  isWorkAtRisk,
  listUnsavedWork,
  markWorkExported,
  readUnsavedWork,
} from './unsavedWork';

type Place =
  | { readonly lifetime: 'tab'; readonly key: SessionKey }
  | { readonly lifetime: 'browser'; readonly key: DeviceKey };

type Declaration<T> = (
  | Place
  | { readonly lifetime: 'browser'; readonly key: WorkKey; readonly backup: BackupRule<T> }
) &
  ValueDeclaration<T> & {
    /** The value while nothing is stored, or if it is damaged. */
    readonly initial: T;
    /** True for work that the user cannot get back. The page asks before it closes with such work unsaved. */
    readonly isOnlyCopy?: boolean;
  };

/** `setState` changes only what the page shows, so change the value with `save`. */
export type StoredStore<T> = StoreApi<T> & {
  readonly declaration: Declaration<T>;
  /** Rereads storage, which another tab may have changed a moment ago. */
  readonly read: () => T;
  /** Reads what all tabs share, without what only this tab holds. */
  readonly readShared: () => T;
  /** Returns false if storage refused the value. This tab then holds it, until a later save succeeds. */
  readonly save: (value: T, isOnlyCopy?: boolean) => boolean;
  readonly clear: () => void;
  /** True if this tab holds a value that storage refused. */
  readonly isHeld: () => boolean;
  /** True if closing the tab would lose the only copy of such a value. */
  readonly isAtRisk: () => boolean;
  /** Call when the user has downloaded or copied the value. */
  readonly markExported: () => void;
  readonly discardHeld: () => void;
};

/** The values of one declaration, each under its own ID. */
export interface StoredFamily<T> {
  readonly declaration: Declaration<T>;
  readonly at: (id: string) => StoredStore<T>;
  /** Includes the values that only this tab holds. */
  readonly ids: () => readonly string[];
  /** Calls `listener` when another tab or a restore changes a value. Returns a function that stops it. */
  readonly watch: (listener: () => void) => () => void;
}

/** Spread this into the declaration of a text that is stored as it is. */
export const PLAIN_TEXT = {
  initial: null as string | null,
  parse: String as (stored: unknown) => string | null,
  format: { parse: String, stringify: String },
} as const;

const AREAS = {
  tab: [readSessionStorage, writeSessionStorage, removeSessionStorage],
  browser: [readLocalStorage, writeLocalStorage, removeLocalStorage],
} as const;

const stores = new Map<string, StoredStore<unknown>>();

/** A key always gives the same store. */
export function createStoredStore<T>(declaration: Declaration<T>): StoredStore<T> {
  const { lifetime, initial, parse, format = JSON } = declaration;
  const { merge = (_: T, changed: T) => changed } = declaration;
  // `Place` has matched the key with its area.
  const key = declaration.key as never;
  if (stores.has(key)) return stores.get(key) as StoredStore<T>;
  const [readText, writeText, removeText] = AREAS[lifetime];
  const decode = (text: string | null): T => {
    try {
      return text === null ? initial : parse(format.parse(text));
    } catch {
      return initial;
    }
  };
  const readShared = (): T => decode(readText(key));
  const read = (): T => {
    const held = readUnsavedWork(key);
    return held === null ? readShared() : merge(readShared(), decode(held));
  };
  const store = createStore(read);
  const save = (changed: T, isOnlyCopy = declaration.isOnlyCopy ?? false): boolean => {
    const value = merge(read(), changed);
    if (isOnlyCopy && lifetime === 'browser') requestPersistentStorage();
    const isSaved = writeText(key, format.stringify(value));
    if (isSaved) discardUnsavedWork(key);
    // Only this tab's changes are held, so that they cannot undo what another tab saves later.
    else
      holdUnsavedWork(
        key,
        format.stringify(merge(decode(readUnsavedWork(key)), changed)),
        isOnlyCopy,
      );
    store.setState(value, true);
    return isSaved;
  };
  const discardHeld = (): void => {
    discardUnsavedWork(key);
    store.setState(read(), true);
  };
  const stored = Object.assign(store, {
    declaration,
    read,
    readShared,
    save,
    discardHeld,
    clear: (): void => {
      removeText(key);
      discardHeld();
    },
    isHeld: () => readUnsavedWork(key) !== null,
    isAtRisk: () => isWorkAtRisk(key),
    markExported: () => markWorkExported(key),
  });
  stores.set(key, stored as StoredStore<unknown>);
  return stored;
}

/** Declares a setting or a note that is one text, and null until it is saved. */
export const createStoredText = <Lifetime extends Place['lifetime']>(
  key: Extract<Place, { lifetime: Lifetime }>['key'],
  lifetime: Lifetime,
): StoredStore<string | null> =>
  createStoredStore({ ...PLAIN_TEXT, ...({ key, lifetime } as Place) });

/** The declaration's key ends with a dot, and each value's ID follows it. */
export function createStoredFamily<T>(
  declaration: Declaration<T> & { readonly lifetime: 'browser'; readonly key: `${string}.` },
): StoredFamily<T> {
  const { key } = declaration;
  return {
    declaration,
    at: (id) => createStoredStore({ ...declaration, key: key + id } as Declaration<T>),
    ids: () => [...new Set([...listLocalStorage(key), ...listUnsavedWork(key)])],
    watch: (listener) => watchOtherTabs(key, listener),
  };
}

/** Keeps every declared store up to date with other tabs, including those that are declared later. */
export function followStoredStores(): void {
  const reload = (changedKey: string | null): void => {
    for (const [key, store] of stores)
      if (store.declaration.lifetime === 'browser' && (changedKey ?? key) === key)
        store.setState(store.read(), true);
  };
  reload(null);
  watchOtherTabs('', reload);
}
