/**
 * Stores draft lessons in browser storage, one entry per lesson, shared by all tabs. Each entry has
 * a version vector that counts the changes from each tab. This lets a tab detect concurrent edits,
 * in which case both versions are kept.
 */
import type { Draft } from './draft';
import { draftText, readDraft } from './draft';

/** The key-value storage that drafts need. Failures are reported through return values. */
export interface Drawer {
  /** Returns null if the entry is missing or storage is blocked. */
  get(name: string): string | null;
  /** Returns false if storage is full or blocked. The previous value is then unchanged. */
  set(name: string, text: string): boolean;
  remove(name: string): void;
  names(): readonly string[];
}

/** The number of changes that each tab has contributed to a version. */
export type Seen = { readonly [tab: string]: number };

export interface Kept {
  readonly id: string;
  readonly draft: Draft;
  readonly seen: Seen;
  /** This version was opened from a file or saved as one, so it survives if the browser clears its storage. */
  readonly hasFile: boolean;
}

/** Metadata about a draft that can be read without parsing the whole entry. */
export interface Cover {
  readonly id: string;
  readonly title: string;
  readonly scenes: number;
  /** Wall-clock time of the last change. */
  readonly atMs: number;
  readonly seen: Seen;
  readonly hasFile: boolean;
}

const PREFIX = 'conclave.lesson.';
const FORM = 1;
/** Maximum number of tabs in a version vector. The most recent are kept. */
const TABS_MAX = 40;

const nameOf = (id: string): string => PREFIX + id;

/** Returns null if the storage key does not belong to a draft. */
export function idOf(name: string): string | null {
  return name.startsWith(PREFIX) ? name.slice(PREFIX.length) : null;
}

/** True if `seen` includes every change in `other`. */
export function covers(seen: Seen, other: Seen): boolean {
  return Object.entries(other).every(([tab, count]) => (seen[tab] ?? 0) >= count);
}

export function changedBy(tab: string, { [tab]: count = 0, ...others }: Seen): Seen {
  const kept = Object.entries(others).slice(1 - TABS_MAX);
  return { ...Object.fromEntries(kept), [tab]: count + 1 };
}

function isSeen(value: unknown): value is Seen {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((count) => Number.isInteger(count));
}

/**
 * Parses the first line of an entry. Returns null if it is corrupt or was written by a newer
 * Conclave.
 */
function coverOf(id: string, text: string): Cover | null {
  let found: unknown;
  try {
    found = JSON.parse(text.slice(0, Math.max(0, text.indexOf('\n'))));
  } catch {
    return null;
  }
  if (typeof found !== 'object' || found === null) return null;
  const { form, title, scenes, atMs, seen, hasFile } = found as Readonly<Record<string, unknown>>;
  const isWhole = typeof title === 'string' && typeof scenes === 'number' && isSeen(seen);
  if (form !== FORM || !isWhole || typeof atMs !== 'number') return null;
  return { id, title, scenes, atMs, seen, hasFile: hasFile === true };
}

/** Returns summaries of all stored drafts, newest first, and the keys of unreadable entries. */
export function coversIn(drawer: Drawer): {
  readonly covers: readonly Cover[];
  readonly damaged: readonly string[];
} {
  const found: Cover[] = [];
  const damaged: string[] = [];
  for (const name of drawer.names()) {
    const id = idOf(name);
    if (id === null) continue;
    const cover = coverOf(id, drawer.get(name) ?? '');
    if (cover === null) damaged.push(name);
    else found.push(cover);
  }
  return { covers: found.sort((a, b) => b.atMs - a.atMs), damaged };
}

/** Returns null if the draft is missing or unreadable. Unreadable entries stay in storage. */
export function takeOut(drawer: Drawer, id: string): Kept | null {
  const text = drawer.get(nameOf(id));
  const cover = text === null ? null : coverOf(id, text);
  if (text === null || cover === null) return null;
  const draft = readDraft(text.slice(text.indexOf('\n') + 1));
  return draft && { id, draft, seen: cover.seen, hasFile: cover.hasFile };
}

/** Returns false if the storage rejects the write. */
export function putIn(drawer: Drawer, { id, draft, seen, hasFile }: Kept, atMs: number): boolean {
  const { title, scenes } = draft;
  const cover = JSON.stringify({ form: FORM, title, scenes: scenes.length, atMs, seen, hasFile });
  return drawer.set(nameOf(id), `${cover}\n${draftText(draft)}`);
}

export function throwAway(drawer: Drawer, id: string): void {
  drawer.remove(nameOf(id));
}

/**
 * How the stored version relates to this tab's version. `apart` means that each has changes the
 * other lacks.
 */
export type Standing = 'same' | 'newer' | 'older' | 'apart' | 'gone';

export function compare(drawer: Drawer, { id, seen }: Pick<Kept, 'id' | 'seen'>): Standing {
  const text = drawer.get(nameOf(id));
  const there = text === null ? null : coverOf(id, text);
  if (text === null) return 'gone';
  // Treat an unreadable entry as a conflict, so that it is never overwritten.
  if (there === null) return 'apart';
  const [has, lacks] = [covers(seen, there.seen), !covers(there.seen, seen)];
  if (has) return lacks ? 'older' : 'same';
  return lacks ? 'apart' : 'newer';
}
