/**
 * The store for the lesson being edited. Every change is saved to browser storage immediately, can
 * be undone, and never overwrites another tab's changes. Independent of React and the simulation.
 */
import { createStore } from 'zustand/vanilla';
import type { Draft } from './draft';
import { newKey } from '../../lib/newKey';
import { EMPTY } from './draft';
import type { Drawer, Kept } from './drawer';
import { changedBy, compare, coversIn, putIn, takeOut, throwAway } from './drawer';

export interface DeskState extends Kept {
  /** Key of the expanded scene, or null if all scenes are collapsed. */
  readonly open: string | null;
  readonly past: readonly Draft[];
  readonly future: readonly Draft[];
  /** False if the browser refused to store the draft. */
  readonly isSaved: boolean;
  /** A pending notice about another tab's changes to this draft, or null. */
  readonly told: 'takenOver' | 'apart' | null;
  /** Incremented whenever the stored drafts may have changed. */
  readonly revision: number;
}

const UNDO_MAX = 200;
/** Keystrokes in one field that are less than this far apart form a single undo step. */
const TYPING_MS = 1500;
/** If the last draft is older than this, the editor starts a new lesson instead of resuming it. */
const FRESH_MS = 12 * 60 * 60 * 1000;

export interface DeskPorts {
  readonly drawer: Drawer;
  /** Wall-clock time in ms. */
  readonly now: () => number;
  /** Unique ID of this browser tab. */
  readonly tab: string;
  /** Returns the title for a conflicting copy of a lesson. */
  readonly copyOf: (title: string) => string;
  /** Called when a draft that could not be stored is replaced, and would otherwise be lost. */
  readonly unkept: (draft: Draft) => void;
}

export type Desk = ReturnType<typeof createDesk>;

const fresh = (): Kept => ({ id: newKey(), draft: EMPTY, seen: {}, hasFile: false });

export function createDesk({ drawer, now, tab, copyOf, unkept }: DeskPorts) {
  const store = createStore<DeskState>(() => ({
    ...fresh(),
    open: null,
    past: [],
    future: [],
    isSaved: true,
    told: null,
    revision: 0,
  }));
  const { getState: get, setState: set } = store;
  /** The last edited field and the time of that edit. */
  let typing = { field: '', atMs: -Infinity };

  /**
   * Saves this tab's draft. If another tab has changed it in the meantime, saves it as a separate
   * lesson.
   */
  const keep = (draft: Draft, change: Partial<DeskState>): void => {
    const { id, seen, revision } = get();
    const there = compare(drawer, { id, seen });
    const isApart = there === 'newer' || there === 'apart';
    const mine: Kept = {
      id: isApart ? newKey() : id,
      draft: isApart ? { ...draft, title: copyOf(draft.title) } : draft,
      seen: changedBy(tab, seen),
      hasFile: get().hasFile && draft === get().draft,
    };
    const isSaved = putIn(drawer, mine, now());
    const told = isApart ? 'apart' : get().told;
    set({ ...change, ...mine, isSaved, told, revision: revision + 1 });
  };

  /** Consecutive quick changes to the same `field` are undone together. */
  const change = (edit: (draft: Draft) => Draft, field = ''): void => {
    const { draft, past } = get();
    const next = edit(draft);
    if (next === draft) return;
    const atMs = now();
    const goesOn = field !== '' && field === typing.field && atMs - typing.atMs < TYPING_MS;
    typing = { field, atMs };
    keep(next, { past: goesOn ? past : [...past, draft].slice(-UNDO_MAX), future: [] });
  };

  const lay = (kept: Kept): void => {
    typing = { field: '', atMs: -Infinity };
    set({ ...kept, open: null, past: [], future: [], isSaved: true, told: null });
  };

  /** Switches to another draft, and offers the current one back if it could not be stored. */
  const exchange = (kept: Kept): void => {
    const { isSaved, draft } = get();
    lay(kept);
    if (!isSaved) unkept(draft);
  };

  /** Picks up changes from other tabs, and retries a failed save. */
  const look = (): void => {
    const { id, seen, draft, past, revision, isSaved } = get();
    set({ revision: revision + 1 });
    const there = compare(drawer, { id, seen });
    if (there === 'newer') {
      const theirs = takeOut(drawer, id);
      if (theirs === null) return;
      set({ ...theirs, past: [...past, draft].slice(-UNDO_MAX), future: [], told: 'takenOver' });
    } else if (there === 'apart' || there === 'older' || !isSaved) keep(draft, {});
  };

  return {
    store,
    change,
    look,
    undo(): void {
      const { draft, past, future } = get();
      const last = past.at(-1);
      if (last === undefined) return;
      typing = { field: '', atMs: -Infinity };
      keep(last, { past: past.slice(0, -1), future: [draft, ...future] });
    },
    redo(): void {
      const { draft, past, future } = get();
      const [next, ...later] = future;
      if (next === undefined) return;
      typing = { field: '', atMs: -Infinity };
      keep(next, { past: [...past, draft], future: later });
    },
    /** Opens a stored draft. Returns false if it cannot be read. */
    open(id: string): boolean {
      const kept = takeOut(drawer, id);
      if (kept !== null) exchange(kept);
      return kept !== null;
    },
    /** Starts a new lesson with `draft` as its content. */
    begin(draft: Draft = EMPTY): void {
      exchange(fresh());
      if (draft !== EMPTY) change(() => draft);
    },
    /** Resumes the draft with this ID, or else the latest draft if it is recent. */
    resume(id: string | null): void {
      const [last] = coversIn(drawer).covers;
      const recent = last !== undefined && now() - last.atMs < FRESH_MS ? last.id : null;
      const kept = takeOut(drawer, id ?? recent ?? '');
      if (kept !== null) lay(kept);
    },
    /** Records that a file holds the current version. This is not an edit, so other tabs are not interrupted. */
    markSavedAsFile(): void {
      set({ hasFile: true });
      if (compare(drawer, get()) === 'same') putIn(drawer, get(), now());
      set({ revision: get().revision + 1 });
    },
    throwAway(id: string): void {
      throwAway(drawer, id);
      if (get().id === id) lay(fresh());
      look();
    },
    openScene: (key: string | null): void => set({ open: key }),
    heard: (): void => set({ told: null }),
  };
}
