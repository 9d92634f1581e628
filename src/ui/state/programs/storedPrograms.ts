/** The stored drafts of programs. Each draft has its own key, so tabs that edit different drafts never conflict. */
import type { TestResult } from '../../../assignments/types';
import type { Combined } from '../../lib/backupRule';
import { createStoredFamily } from '../../lib/storedStore';

export interface Draft {
  readonly id: string;
  /** The file name, with its extension. */
  readonly name: string;
  readonly source: string;
  /** The source that was last run. It tells which draft a reloaded run belongs to. */
  readonly ranSource?: string | undefined;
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
  /** True for the earlier version of a draft that a restore has kept, until it is edited. */
  readonly isBackupCopy?: true | undefined;
}

/** The key has the ID that counts, because a backup's copy is stored under a new one. */
type StoredDraft = Omit<Draft, 'id'>;

function parseDraft(stored: unknown): StoredDraft {
  const draft = stored as Partial<Draft>;
  const { name, source, editedAt } = draft;
  if (typeof name !== 'string' || typeof source !== 'string')
    throw new TypeError('A program needs a name and a source');
  return { ...draft, name, source, editedAt: Number(editedAt) || 0 };
}

const copyDraft = (draft: StoredDraft, suffix: string): StoredDraft => ({
  ...draft,
  name: draft.name.replace(/(\.\w+)?$/, `-${suffix}$1`),
  ranSource: undefined,
  baseSource: undefined,
  isBackupCopy: true,
});

/** The later edit is the draft, and the earlier one a copy. */
function combineDrafts(own: StoredDraft, offered: StoredDraft): Combined<StoredDraft> {
  if (own.source === offered.source) return { value: own };
  return offered.editedAt > own.editedAt
    ? { value: { ...offered, baseSource: undefined }, copy: copyDraft(own, 'before-restore') }
    : { value: own, copy: copyDraft(offered, 'backup') };
}

export const storedPrograms = createStoredFamily<StoredDraft | null>({
  key: 'program.',
  lifetime: 'browser',
  initial: null,
  parse: parseDraft,
  backup: {
    kind: 'programs',
    name: (draft) => draft!.name,
    combine: (own, offered) => combineDrafts(own!, offered!),
  },
});
