/**
 * The store for the lesson being edited. Every change is saved to browser storage immediately, can
 * be undone, and never overwrites another tab's changes. Independent of React and the simulation.
 */
import { createStore } from 'zustand/vanilla';
import { MAX_SCENES_PER_LESSON } from '../../../../lessons/limits';
import type { LessonDraft } from './lessonDraft';
import { generateRandomId } from '../../../lib/randomId';
import { EMPTY_LESSON_DRAFT } from './lessonDraft';
import type { DraftStorage } from '../../../state/drafts/draftEntries';
import {
  compareWithStoredVersion,
  incrementVersionVector,
} from '../../../state/drafts/draftEntries';
import { listStoredDrafts } from './draftSummaries';
import type { StoredDraft } from './draftStorage';
import { loadDraft, saveDraft } from './draftStorage';

export interface DraftStoreState extends StoredDraft {
  /** The key of the lesson scene that is expanded in the editor, or null if all are collapsed. */
  readonly open: string | null;
  readonly past: readonly LessonDraft[];
  readonly future: readonly LessonDraft[];
  /** False if the browser refused to store the draft. */
  readonly isSaved: boolean;
  /** A pending notice about another tab's changes to this draft or about a refused edit, or null. */
  readonly told: 'takenOver' | 'apart' | 'full' | null;
}

const UNDO_MAX = 200;
/** Keystrokes in one field that are less than this far apart form a single undo step. */
const TYPING_MERGE_MS = 1500;
/** If the last draft is older than this, the editor starts a new lesson instead of resuming it. */
const RESUME_MAX_AGE_MS = 12 * 60 * 60 * 1000;

export interface DraftStoreDependencies {
  readonly storage: DraftStorage;
  /** Wall-clock time in ms. */
  readonly now: () => number;
  /** Unique ID of this browser tab. */
  readonly tab: string;
  /** Gives the conflicting copy of a lesson another title. */
  readonly renameCopy: (draft: LessonDraft) => LessonDraft;
  /** Adds what follows from an edit, in the same undo step. */
  readonly completeEdit?: (before: LessonDraft, after: LessonDraft) => LessonDraft;
}

export type DraftStore = ReturnType<typeof createDraftStore>;

const createEmptyDraft = (): StoredDraft => ({
  id: generateRandomId(),
  draft: EMPTY_LESSON_DRAFT,
  seen: {},
  hasFile: false,
});

export function createDraftStore({
  storage,
  now,
  tab,
  renameCopy,
  completeEdit = (_, after) => after,
}: DraftStoreDependencies) {
  const store = createStore<DraftStoreState>(() => ({
    ...createEmptyDraft(),
    open: null,
    past: [],
    future: [],
    isSaved: true,
    told: null,
  }));
  const { getState: get, setState: set } = store;
  /** The last edited field and the time of that edit. */
  let typing = { field: '', atMs: -Infinity };

  /**
   * Saves this tab's draft. If another tab has changed it in the meantime, saves it as a separate
   * lesson.
   */
  const persist = (draft: LessonDraft, change: Partial<DraftStoreState>): void => {
    const { id, seen } = get();
    const storedVersion = compareWithStoredVersion(storage, { id, seen });
    const hasConflict = storedVersion === 'newer' || storedVersion === 'apart';
    const local: StoredDraft = {
      id: hasConflict ? generateRandomId() : id,
      draft: hasConflict ? renameCopy(draft) : draft,
      seen: incrementVersionVector(tab, seen),
      hasFile: get().hasFile && draft === get().draft,
    };
    if (hasConflict) storage.discardUnsaved(id);
    const isSaved = saveDraft(storage, local, now());
    const told = hasConflict ? 'apart' : get().told;
    set({ ...change, ...local, isSaved, told });
  };

  /** Consecutive quick changes to the same `field` are undone together. */
  const change = (edit: (draft: LessonDraft) => LessonDraft, field = ''): void => {
    const { draft, past } = get();
    const next = completeEdit(draft, edit(draft));
    if (next === draft) return;
    // A longer draft could not be read back.
    if (next.scenes.length > MAX_SCENES_PER_LESSON) return set({ told: 'full' });
    const atMs = now();
    const continuesTyping =
      field !== '' && field === typing.field && atMs - typing.atMs < TYPING_MERGE_MS;
    typing = { field, atMs };
    persist(next, { past: continuesTyping ? past : [...past, draft].slice(-UNDO_MAX), future: [] });
  };

  const load = (stored: StoredDraft): void => {
    typing = { field: '', atMs: -Infinity };
    const isSaved = storage.getUnsaved(stored.id) === null;
    set({ ...stored, open: null, past: [], future: [], isSaved, told: null });
  };

  /** Picks up changes from other tabs, and retries a failed save. */
  const syncWithStorage = (): void => {
    const { id, seen, draft, past, isSaved } = get();
    const storedVersion = compareWithStoredVersion(storage, { id, seen });
    if (storedVersion === 'newer') {
      storage.discardUnsaved(id);
      const theirs = loadDraft(storage, id);
      if (theirs === null) return;
      const undoSteps = [...past, draft].slice(-UNDO_MAX);
      set({ ...theirs, past: undoSteps, future: [], isSaved: true, told: 'takenOver' });
    } else if (storedVersion === 'apart' || storedVersion === 'older' || !isSaved)
      persist(draft, {});
  };

  return {
    store,
    change,
    look: syncWithStorage,
    undo(): void {
      const { draft, past, future } = get();
      const last = past.at(-1);
      if (last === undefined) return;
      typing = { field: '', atMs: -Infinity };
      persist(last, { past: past.slice(0, -1), future: [draft, ...future] });
    },
    redo(): void {
      const { draft, past, future } = get();
      const [next, ...later] = future;
      if (next === undefined) return;
      typing = { field: '', atMs: -Infinity };
      persist(next, { past: [...past, draft], future: later });
    },
    /** Opens a stored draft. Returns false if it cannot be read. */
    open(id: string): boolean {
      const stored = loadDraft(storage, id);
      if (stored !== null) load(stored);
      return stored !== null;
    },
    /** Starts a new lesson with `draft` as its content. */
    begin(draft: LessonDraft = EMPTY_LESSON_DRAFT): void {
      load(createEmptyDraft());
      if (draft !== EMPTY_LESSON_DRAFT) change(() => draft);
    },
    /** Resumes the draft with this ID, or else the latest draft if it is recent. */
    resume(id: string | null): void {
      const [last] = listStoredDrafts(storage).covers;
      const recent = last !== undefined && now() - last.atMs < RESUME_MAX_AGE_MS ? last.id : null;
      const stored = loadDraft(storage, id ?? recent ?? '');
      if (stored !== null) load(stored);
    },
    /**
     * Records that the current draft has been saved as a file. This does not count as an edit, so
     * other tabs are not interrupted.
     */
    markSavedAsFile(): void {
      set({ hasFile: true });
      if (!get().isSaved) persist(get().draft, {});
      else if (compareWithStoredVersion(storage, get()) === 'same')
        saveDraft(storage, get(), now());
    },
    throwAway(id: string): void {
      storage.remove(id);
      if (get().id === id) load(createEmptyDraft());
      syncWithStorage();
    },
    openScene: (key: string | null): void => set({ open: key }),
    heard: (): void => set({ told: null }),
  };
}
