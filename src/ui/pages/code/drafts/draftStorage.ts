/** Reads and writes drafts of programs, and notices when another tab has changed one. */
import { generateRandomId } from '../../../lib/randomId';
import { createStoredStore } from '../../../lib/storedStore';
import type { Draft } from '../../../state/programs/storedPrograms';
import { storedPrograms } from '../../../state/programs/storedPrograms';

export type DraftChange = Partial<
  Pick<Draft, 'name' | 'source' | 'ranSource' | 'assignment' | 'tested'>
>;

export function readDraft(id: string, how: 'read' | 'readShared'): Draft | null {
  const stored = storedPrograms.at(id)[how]();
  return stored && { ...stored, id };
}

/** Includes this tab's unsaved drafts. Most recently edited first, and the copies that a restore made last. */
export const listDrafts = (): readonly Draft[] =>
  storedPrograms
    .ids()
    .flatMap((id) => readDraft(id, 'read') ?? [])
    .toSorted(
      (a, b) =>
        Number(a.isBackupCopy ?? 0) - Number(b.isBackupCopy ?? 0) || b.editedAt - a.editedAt,
    );

/** Returns the stored version if another tab has changed its source since this tab read it. */
export function findOtherTabsVersion({ id, source, baseSource = source }: Draft): Draft | null {
  const stored = readDraft(id, 'readShared');
  return stored === null || [source, baseSource].includes(stored.source) ? null : stored;
}

/**
 * Applies a change to the stored version, and returns the result. `isOnlyCopy` says whether the user
 * has no other copy of the source. Check `findOtherTabsVersion` first.
 */
export function writeDraft(draft: Draft, change: DraftChange, isOnlyCopy: boolean): Draft {
  const store = storedPrograms.at(draft.id);
  const stored = readDraft(draft.id, 'readShared');
  const { baseSource, ...own } = draft;
  // Running or testing an old draft does not make it the latest.
  const isEdit = change.source !== undefined || change.assignment !== undefined;
  // A restore compares these times, and the draft may come from a computer whose clock is ahead.
  const editedAt = Math.max(Date.now(), draft.editedAt + 1);
  const next = {
    ...own,
    // Another tab may have renamed or run the draft.
    ...(baseSource === undefined && stored),
    ...change,
    ...(isEdit && { editedAt, isBackupCopy: undefined }),
  };
  if (store.save(next, isOnlyCopy)) return next;
  const unsaved = { ...next, baseSource: stored?.source ?? '' };
  store.save(unsaved, isOnlyCopy && next.source !== stored?.source);
  return unsaved;
}

/** Removes this tab's version. A version with another tab's changes stays. */
export function removeDraft(draft: Draft): void {
  const store = storedPrograms.at(draft.id);
  if (findOtherTabsVersion(draft) === null) store.clear();
  else store.discardHeld();
}

/** Earlier versions kept a tab's unsaved drafts in one list, which a reload into this version finds. */
const formerUnsavedDrafts = createStoredStore<readonly Draft[]>({
  key: 'unsavedDrafts',
  lifetime: 'tab',
  initial: [],
  parse: (stored) =>
    (stored as Draft[]).filter((draft) => storedPrograms.declaration.parse(draft) && draft.id),
});

export function migrateUnsavedDrafts(): void {
  const drafts = formerUnsavedDrafts.read();
  formerUnsavedDrafts.clear();
  for (const draft of drafts) {
    const hasNewer = (readDraft(draft.id, 'readShared')?.editedAt ?? 0) > draft.editedAt;
    writeDraft({ ...draft, baseSource: '', ...(hasNewer && { id: generateRandomId() }) }, {}, true);
  }
}
