/**
 * Stores draft lessons in browser storage, one entry per lesson, shared by all tabs. Each entry has
 * a version vector that counts the changes from each tab. This lets a tab detect concurrent edits,
 * in which case both versions are kept.
 */
import type { LessonDraft } from './lessonDraft';
import { serializeLessonDraft, parseLessonDraft } from './lessonDraft';

/** The storage that drafts need, by draft ID. Failures are reported through return values. */
export interface DraftStorage {
  /** Returns the entry that all tabs share, or null if it is missing or storage is blocked. */
  get(id: string): string | null;
  /**
   * Returns false if storage is full or blocked. The shared entry is then unchanged, and this tab
   * holds the text as unsaved work.
   */
  set(id: string, text: string, isOnlyCopy: boolean): boolean;
  remove(id: string): void;
  getUnsaved(id: string): string | null;
  discardUnsaved(id: string): void;
  /** Includes the drafts that are only held as unsaved work. */
  ids(): readonly string[];
}

/** The number of changes that each tab has contributed to a version. */
export type VersionVector = { readonly [tab: string]: number };

export interface StoredDraft {
  readonly id: string;
  readonly draft: LessonDraft;
  readonly seen: VersionVector;
  /**
   * True if this version was opened from or saved to a file, so that a copy survives if the browser
   * clears its storage.
   */
  readonly hasFile: boolean;
}

/** Metadata about a draft that can be read without parsing the whole entry. */
export interface DraftSummary {
  readonly id: string;
  readonly title: string;
  readonly mode?: 'homework';
  readonly scenes: number;
  /** Wall-clock time of the last change. */
  readonly atMs: number;
  readonly seen: VersionVector;
  readonly hasFile: boolean;
}

const FORMAT_VERSION = 1;
/** Maximum number of tabs in a version vector. The most recent are kept. */
const TABS_MAX = 40;

const readOwnVersion = (storage: DraftStorage, id: string): string | null =>
  storage.getUnsaved(id) ?? storage.get(id);

/** True if `seen` includes every change in `other`. */
export function dominatesVersionVector(seen: VersionVector, other: VersionVector): boolean {
  return Object.entries(other).every(([tab, count]) => (seen[tab] ?? 0) >= count);
}

export function incrementVersionVector(
  tab: string,
  { [tab]: count = 0, ...others }: VersionVector,
): VersionVector {
  const kept = Object.entries(others).slice(1 - TABS_MAX);
  return { ...Object.fromEntries(kept), [tab]: count + 1 };
}

function isVersionVector(value: unknown): value is VersionVector {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((count) => Number.isInteger(count));
}

/**
 * Parses the first line of an entry. Returns null if it is corrupt or was written by a newer
 * Conclave.
 */
function parseSummary(id: string, text: string): DraftSummary | null {
  let found: unknown;
  try {
    found = JSON.parse(text.slice(0, Math.max(0, text.indexOf('\n'))));
  } catch {
    return null;
  }
  if (typeof found !== 'object' || found === null) return null;
  const { form, title, mode, scenes, atMs, seen, hasFile } = found as Readonly<
    Record<string, unknown>
  >;
  const isValid = typeof title === 'string' && typeof scenes === 'number' && isVersionVector(seen);
  if (form !== FORMAT_VERSION || !isValid || typeof atMs !== 'number') return null;
  return {
    id,
    title,
    ...(mode === 'homework' && { mode }),
    scenes,
    atMs,
    seen,
    hasFile: hasFile === true,
  };
}

/** Returns summaries of all stored drafts, newest first, and the IDs of unreadable entries. */
export function listStoredDrafts(storage: DraftStorage): {
  readonly covers: readonly DraftSummary[];
  readonly damaged: readonly string[];
} {
  const found: DraftSummary[] = [];
  const damaged: string[] = [];
  for (const id of storage.ids()) {
    const summary = parseSummary(id, readOwnVersion(storage, id) ?? '');
    if (summary === null) damaged.push(id);
    else found.push(summary);
  }
  return { covers: found.sort((a, b) => b.atMs - a.atMs), damaged };
}

/** Returns null if the draft is missing or unreadable. Unreadable entries stay in storage. */
export function loadDraft(storage: DraftStorage, id: string): StoredDraft | null {
  const text = readOwnVersion(storage, id);
  const summary = text === null ? null : parseSummary(id, text);
  if (text === null || summary === null) return null;
  const draft = parseLessonDraft(text.slice(text.indexOf('\n') + 1));
  return draft && { id, draft, seen: summary.seen, hasFile: summary.hasFile };
}

/** Returns false if the storage rejects the write. */
export function saveDraft(
  storage: DraftStorage,
  { id, draft, seen, hasFile }: StoredDraft,
  atMs: number,
): boolean {
  const { title, mode, scenes } = draft;
  const summary = JSON.stringify({
    form: FORMAT_VERSION,
    title,
    mode,
    scenes: scenes.length,
    atMs,
    seen,
    hasFile,
  });
  return storage.set(id, `${summary}\n${serializeLessonDraft(draft)}`, !hasFile);
}

export function deleteDraft(storage: DraftStorage, id: string): void {
  storage.remove(id);
  storage.discardUnsaved(id);
}

/**
 * How the stored version of a draft relates to this tab's version. `apart` means a conflict: each
 * version has changes that the other lacks.
 */
export type VersionComparison = 'same' | 'newer' | 'older' | 'apart' | 'gone';

export function compareWithStoredVersion(
  storage: DraftStorage,
  { id, seen }: Pick<StoredDraft, 'id' | 'seen'>,
): VersionComparison {
  const text = storage.get(id);
  const stored = text === null ? null : parseSummary(id, text);
  if (text === null) return 'gone';
  // Treat an unreadable entry as a conflict, so that it is never overwritten.
  if (stored === null) return 'apart';
  const [has, lacks] = [
    dominatesVersionVector(seen, stored.seen),
    !dominatesVersionVector(stored.seen, seen),
  ];
  if (has) return lacks ? 'older' : 'same';
  return lacks ? 'apart' : 'newer';
}
