/**
 * Stores draft lessons in browser storage, one entry per lesson, shared by all tabs. Each entry has
 * a version vector that counts the changes from each tab. This lets a tab detect concurrent edits,
 * in which case both versions are kept.
 */
import type { DraftStorage, VersionVector } from './draftSummaries';
import { FORMAT_VERSION, parseSummary, readOwnVersion } from './draftSummaries';
import type { LessonDraft } from './lessonDraft';
import { serializeLessonDraft, parseLessonDraft } from './lessonDraft';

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

/** Maximum number of tabs in a version vector. The most recent are kept. */
const TABS_MAX = 40;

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
