/** Stores drafts of programs in the browser. Each draft has its own key, so tabs that edit different drafts never conflict. */
import { readLocalStorage, writeLocalStorage } from '../../lib/browserStorage';
import { listLocalStorageKeys, removeLocalStorage } from '../../lib/programStorage';

export interface Draft {
  readonly id: string;
  /** The file name, with its extension. */
  readonly name: string;
  readonly source: string;
  /** The source that was last run. It tells which draft a reloaded run belongs to. */
  readonly ranSource?: string;
  /** The assignment that this draft was started for: a built-in ID, or the text of a file. */
  readonly assignment?: string;
  /** Real time, in milliseconds since 1970. */
  readonly editedAt: number;
}

const PREFIX = 'program.';

/** Returns null if the draft is missing or damaged. */
export function readDraft(id: string): Draft | null {
  try {
    const draft = JSON.parse(readLocalStorage(`${PREFIX}${id}`) ?? '') as Partial<Draft>;
    const { name, source, editedAt } = draft;
    if (typeof name !== 'string' || typeof source !== 'string') return null;
    return { ...draft, id, name, source, editedAt: Number(editedAt) || 0 };
  } catch {
    return null;
  }
}

export const readAllDrafts = (): readonly Draft[] =>
  listLocalStorageKeys().flatMap((key) =>
    key.startsWith(PREFIX) ? (readDraft(key.slice(PREFIX.length)) ?? []) : [],
  );

/** Returns false if storage is full or unavailable. */
export const writeDraft = (draft: Draft): boolean =>
  writeLocalStorage(`${PREFIX}${draft.id}`, JSON.stringify(draft));

export const removeDraft = (id: string): void => removeLocalStorage(`${PREFIX}${id}`);
