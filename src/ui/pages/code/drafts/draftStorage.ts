/** Stores drafts of programs in the browser. Each draft has its own key, so tabs that edit different drafts never conflict. */
import type { TestResult } from '../../../../assignments/types';
import type { StorageKey } from '../../../lib/browserStorage';
import {
  listLocalStorage,
  readLocalStorage,
  removeLocalStorage,
  requestPersistentStorage,
  takeSessionStorage,
  writeLocalStorage,
} from '../../../lib/browserStorage';
import {
  discardUnsavedWork,
  holdUnsavedWork,
  isWorkAtRisk,
  listUnsavedWork,
  markWorkExported,
  readUnsavedWork,
} from '../../../lib/unsavedWork';

export interface Draft {
  readonly id: string;
  /** The file name, with its extension. */
  readonly name: string;
  readonly source: string;
  /** The source that was last run. It tells which draft a reloaded run belongs to. */
  readonly ranSource?: string;
  /** The assignment that this draft was started for: a built-in ID, or the text of a file. */
  readonly assignment?: string;
  /** The last complete test results, with the version of Conclave and a hash of the source and the assignment that gave them. */
  readonly tested?: {
    readonly version: string;
    readonly hash: number;
    readonly results: readonly TestResult[];
  };
  /** Real time, in milliseconds since 1970. */
  readonly editedAt: number;
  /** Set if storage refused this version: the source from which it was made. */
  readonly baseSource?: string | undefined;
}

export type DraftChange = Partial<
  Pick<Draft, 'name' | 'source' | 'ranSource' | 'assignment' | 'tested'>
>;

const PREFIX = 'program.';
const getKey = (id: string): StorageKey => `${PREFIX}${id}`;

/** Returns null if the draft is missing or damaged. */
function parseDraft(id: string, text: string | null): Draft | null {
  try {
    const draft = JSON.parse(text ?? '') as Partial<Draft>;
    const { name, source, editedAt } = draft;
    if (typeof name !== 'string' || typeof source !== 'string') return null;
    return { ...draft, id, name, source, editedAt: Number(editedAt) || 0 };
  } catch {
    return null;
  }
}

const readStoredDraft = (id: string): Draft | null => parseDraft(id, readLocalStorage(getKey(id)));

/** Includes this tab's unsaved drafts. Most recently edited first. */
export const listDrafts = (): readonly Draft[] =>
  [...new Set([...listUnsavedWork(PREFIX), ...listLocalStorage(PREFIX)])]
    .flatMap((id) => parseDraft(id, readUnsavedWork(getKey(id))) ?? readStoredDraft(id) ?? [])
    .toSorted((a, b) => b.editedAt - a.editedAt);

export const isDraftUnsaved = (id: string): boolean => readUnsavedWork(getKey(id)) !== null;

/** Returns the stored version if another tab has changed its source since this tab read it. */
export function findOtherTabsVersion({ id, source, baseSource = source }: Draft): Draft | null {
  const stored = readStoredDraft(id);
  return stored === null || [source, baseSource].includes(stored.source) ? null : stored;
}

/**
 * Applies a change to the stored version, and returns the result. `isOnlyCopy` says whether the user
 * has no other copy of the source. Check `findOtherTabsVersion` first.
 */
export function writeDraft(draft: Draft, change: DraftChange, isOnlyCopy: boolean): Draft {
  const key = getKey(draft.id);
  const stored = readStoredDraft(draft.id);
  const { baseSource, ...own } = draft;
  // Another tab may have renamed or run the draft.
  const next = { ...own, ...(baseSource === undefined && stored), ...change, editedAt: Date.now() };
  if (isOnlyCopy) requestPersistentStorage();
  if (writeLocalStorage(key, JSON.stringify(next))) {
    discardUnsavedWork(key);
    return next;
  }
  const unsaved = { ...next, baseSource: stored?.source ?? '' };
  holdUnsavedWork(key, JSON.stringify(unsaved), isOnlyCopy && next.source !== stored?.source);
  return unsaved;
}

export const isDraftAtRisk = (id: string): boolean => isWorkAtRisk(getKey(id));

export const markDraftDownloaded = (id: string): void => markWorkExported(getKey(id));

/** Removes this tab's version. A version with another tab's changes stays. */
export function removeDraft(draft: Draft): void {
  if (findOtherTabsVersion(draft) === null) removeLocalStorage(getKey(draft.id));
  discardUnsavedWork(getKey(draft.id));
}

/** Earlier versions kept a tab's unsaved drafts in one list, which a reload into this version finds. */
export function migrateUnsavedDrafts(): void {
  try {
    for (const draft of JSON.parse(takeSessionStorage('unsavedDrafts') ?? '[]') as Draft[]) {
      const unsaved = { ...draft, baseSource: readStoredDraft(draft.id)?.source ?? '' };
      holdUnsavedWork(getKey(draft.id), JSON.stringify(unsaved), true);
    }
  } catch {
    // A damaged list holds nothing that could be restored.
  }
}
