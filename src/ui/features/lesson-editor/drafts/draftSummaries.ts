/** Lists the stored drafts from their first lines, without the code that reads lessons. */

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

export const FORMAT_VERSION = 1;

export const readOwnVersion = (storage: DraftStorage, id: string): string | null =>
  storage.getUnsaved(id) ?? storage.get(id);

function isVersionVector(value: unknown): value is VersionVector {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((count) => Number.isInteger(count));
}

/**
 * Parses the first line of an entry. Returns null if it is corrupt or was written by a newer
 * Conclave.
 */
export function parseSummary(id: string, text: string): DraftSummary | null {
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
