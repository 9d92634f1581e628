/** Reads and writes the stored entry of a draft lesson. */
import type { DraftStorage, VersionVector } from '../../../state/drafts/draftEntries';
import { readEntry, writeEntry } from '../../../state/drafts/draftEntries';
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

/** Returns null if the draft is missing or unreadable. Unreadable entries stay in storage. */
export function loadDraft(storage: DraftStorage, id: string): StoredDraft | null {
  const entry = readEntry(storage, id);
  if (entry === null) return null;
  const { seen, hasFile } = entry.header;
  const draft = parseLessonDraft(entry.body);
  return draft && { id, draft, seen, hasFile: hasFile === true };
}

/** Returns false if the storage rejects the write. */
export function saveDraft(
  storage: DraftStorage,
  { id, draft, seen, hasFile }: StoredDraft,
  atMs: number,
): boolean {
  const { title, mode, scenes } = draft;
  const header = { id, title, mode, scenes: scenes.length, atMs, seen, hasFile };
  return writeEntry(storage, header, serializeLessonDraft(draft), !hasFile);
}
