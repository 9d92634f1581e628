/**
 * The format of stored lessons and scenarios: one entry for each draft, shared by all tabs. Its first
 * line is a header with a version vector, which counts the changes from each tab. This lets a tab
 * detect concurrent edits, in which case both versions are kept.
 */

/** The storage that drafts need, by draft ID. Failures are reported through return values. */
export interface DraftStorage {
  /** Returns the entry that all tabs share, or null if it is missing or storage is blocked. */
  get(id: string): string | null;
  /**
   * Returns false if storage is full or blocked. The shared entry is then unchanged, and this tab
   * holds the text as unsaved work.
   */
  set(id: string, text: string, isOnlyCopy: boolean): boolean;
  /** Also discards what this tab holds. */
  remove(id: string): void;
  readonly getUnsaved: (id: string) => string | null;
  discardUnsaved(id: string): void;
  /** Includes the drafts that are only held as unsaved work. */
  ids(): readonly string[];
}

/** The number of changes that each tab has contributed to a version. */
export type VersionVector = { readonly [tab: string]: number };

/** Metadata about a draft that can be read without parsing the whole entry. */
export interface DraftHeader {
  readonly id: string;
  readonly title: string;
  /** Wall-clock time of the last change. */
  readonly atMs: number;
  readonly seen: VersionVector;
}

/** Each kind of draft adds keys of its own. */
export type ParsedHeader = DraftHeader & { readonly [key: string]: unknown };

const FORMAT_VERSION = 1;

/** Maximum number of tabs in a version vector. The most recent are kept. */
const TABS_MAX = 40;

/** True if `seen` includes every change in `other`. */
function dominatesVersionVector(seen: VersionVector, other: VersionVector): boolean {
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
function parseHeader(id: string, text: string): ParsedHeader | null {
  let found: unknown;
  try {
    found = JSON.parse(text.slice(0, Math.max(0, text.indexOf('\n'))));
  } catch {
    return null;
  }
  if (typeof found !== 'object' || found === null) return null;
  const { form, title, atMs, seen, ...others } = found as Readonly<Record<string, unknown>>;
  const isValid = typeof title === 'string' && typeof atMs === 'number' && isVersionVector(seen);
  return form === FORMAT_VERSION && isValid ? { ...others, id, title, atMs, seen } : null;
}

interface Entry {
  readonly header: ParsedHeader;
  readonly body: string;
}

export function parseEntry(id: string, text: string): Entry | null {
  const header = parseHeader(id, text);
  return header && { header, body: text.slice(text.indexOf('\n') + 1) };
}

export const formatEntry = ({ id: _, ...header }: ParsedHeader, body: string): string =>
  `${JSON.stringify({ form: FORMAT_VERSION, ...header })}\n${body}`;

/** Prefers this tab's unsaved version. Returns null if the entry is missing or unreadable. */
export const readEntry = (storage: DraftStorage, id: string): Entry | null =>
  parseEntry(id, storage.getUnsaved(id) ?? storage.get(id) ?? '');

/** Returns false if the storage rejects the write. */
export const writeEntry = (
  storage: DraftStorage,
  header: ParsedHeader,
  body: string,
  isOnlyCopy: boolean,
): boolean => storage.set(header.id, formatEntry(header, body), isOnlyCopy);

/** Returns the summaries of all drafts, newest first, and the IDs of unreadable entries, which stay in storage. */
export function listEntries<Summary extends DraftHeader>(
  storage: DraftStorage,
  summarize: (header: ParsedHeader, body: string) => Summary | null,
): { readonly covers: readonly Summary[]; readonly damaged: readonly string[] } {
  const found: Summary[] = [];
  const damaged: string[] = [];
  for (const id of storage.ids()) {
    const entry = readEntry(storage, id);
    const summary = entry && summarize(entry.header, entry.body);
    if (summary === null) damaged.push(id);
    else found.push(summary);
  }
  return { covers: found.sort((a, b) => b.atMs - a.atMs), damaged };
}

/**
 * How the stored version of a draft relates to this tab's version. `apart` means a conflict: each
 * version has changes that the other lacks.
 */
type VersionComparison = 'same' | 'newer' | 'older' | 'apart' | 'gone';

export function compareWithStoredVersion(
  storage: Pick<DraftStorage, 'get'>,
  { id, seen }: Pick<DraftHeader, 'id' | 'seen'>,
): VersionComparison {
  const text = storage.get(id);
  const stored = text === null ? null : parseHeader(id, text);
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
