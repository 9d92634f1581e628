/**
 * Where lessons that are written here are kept: one entry for each in the storage of this browser, shared by all tabs.
 * Every entry says what it has seen: how many changes of each tab are in it. So a tab knows whether what another one
 * wrote has its own changes in it, and where it has not, both are kept.
 */
import type { Draft } from './draft';
import { draftText, readDraft } from './draft';

/** What is needed of a storage. Every one of these may fail, and says so. */
export interface Drawer {
  /** Null: nothing is there, or nobody may look. */
  get(name: string): string | null;
  /** False: full, or refused. What stood there before still does. */
  set(name: string, text: string): boolean;
  remove(name: string): void;
  names(): readonly string[];
}

/** By tab, how many of its changes are in a version. */
export type Seen = { readonly [tab: string]: number };

/** A lesson as this tab has it. */
export interface Kept {
  readonly id: string;
  readonly draft: Draft;
  readonly seen: Seen;
  /** This version was opened from a file or saved as one, so it survives if the browser clears its storage. */
  readonly hasFile: boolean;
}

/** What is told of a lesson without reading all of it. */
export interface Cover {
  readonly id: string;
  readonly title: string;
  readonly scenes: number;
  /** Wall ms of the last change. */
  readonly atMs: number;
  readonly seen: Seen;
  readonly hasFile: boolean;
}

const PREFIX = 'conclave.lesson.';
const FORM = 1;
/** Tabs remembered of a lesson; the latest stay. */
const TABS_MAX = 40;

const nameOf = (id: string): string => PREFIX + id;

/** The id of the lesson that an entry of the storage holds; null: it holds none. */
export function idOf(name: string): string | null {
  return name.startsWith(PREFIX) ? name.slice(PREFIX.length) : null;
}

/** True if everything that `other` has seen is in `seen` too. */
export function covers(seen: Seen, other: Seen): boolean {
  return Object.entries(other).every(([tab, count]) => (seen[tab] ?? 0) >= count);
}

/** One more change of this tab. */
export function changedBy(tab: string, { [tab]: count = 0, ...others }: Seen): Seen {
  const kept = Object.entries(others).slice(1 - TABS_MAX);
  return { ...Object.fromEntries(kept), [tab]: count + 1 };
}

function isSeen(value: unknown): value is Seen {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((count) => Number.isInteger(count));
}

/** The first line of an entry; null: it is damaged, or of a newer Conclave. */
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

/** All lessons that are kept here, the latest first, and the names of entries that cannot be read. */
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

/** The lesson as it is kept; null: it is not, or cannot be read. What cannot be read stays where it is. */
export function takeOut(drawer: Drawer, id: string): Kept | null {
  const text = drawer.get(nameOf(id));
  const cover = text === null ? null : coverOf(id, text);
  if (text === null || cover === null) return null;
  const draft = readDraft(text.slice(text.indexOf('\n') + 1));
  return draft && { id, draft, seen: cover.seen, hasFile: cover.hasFile };
}

/** Writes a lesson; false if the storage refuses. */
export function putIn(drawer: Drawer, { id, draft, seen, hasFile }: Kept, atMs: number): boolean {
  const { title, scenes } = draft;
  const cover = JSON.stringify({ form: FORM, title, scenes: scenes.length, atMs, seen, hasFile });
  return drawer.set(nameOf(id), `${cover}\n${draftText(draft)}`);
}

export function throwAway(drawer: Drawer, id: string): void {
  drawer.remove(nameOf(id));
}

/** How what is kept stands to what this tab has. `apart`: each has changes that the other has not. */
export type Standing = 'same' | 'newer' | 'older' | 'apart' | 'gone';

export function compare(drawer: Drawer, { id, seen }: Pick<Kept, 'id' | 'seen'>): Standing {
  const text = drawer.get(nameOf(id));
  const there = text === null ? null : coverOf(id, text);
  if (text === null) return 'gone';
  // What cannot be read is never written over.
  if (there === null) return 'apart';
  const [has, lacks] = [covers(seen, there.seen), !covers(there.seen, seen)];
  if (has) return lacks ? 'older' : 'same';
  return lacks ? 'apart' : 'newer';
}
