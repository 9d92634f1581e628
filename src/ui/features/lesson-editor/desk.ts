/**
 * The lesson that is being written: every change goes to the storage of this browser at once, can be taken back, and is
 * never written over what another tab has done. Knows no React and no run.
 */
import { createStore } from 'zustand/vanilla';
import type { Draft } from './draft';
import { newKey } from '../../lib/newKey';
import { EMPTY } from './draft';
import type { Drawer, Kept } from './drawer';
import { changedBy, compare, coversIn, putIn, takeOut, throwAway } from './drawer';

export interface DeskState extends Kept {
  /** Key of the scene that is open to be written on; null: none. */
  readonly open: string | null;
  readonly past: readonly Draft[];
  readonly future: readonly Draft[];
  /** False: this browser refuses to keep it. */
  readonly isSaved: boolean;
  /** What another tab did to it, to be told once; null: nothing. */
  readonly told: 'takenOver' | 'apart' | null;
  /** Raised whenever what is kept on this device may have changed. */
  readonly revision: number;
}

/** Changes that can be taken back. */
const UNDO_MAX = 200;
/** Letters typed into one field within so many ms of each other are one change. */
const TYPING_MS = 1500;
/** After so long somebody begins another lesson rather than to go on with the last. */
const FRESH_MS = 12 * 60 * 60 * 1000;

export interface DeskPorts {
  readonly drawer: Drawer;
  /** Wall ms. */
  readonly now: () => number;
  /** Which tab this is. */
  readonly tab: string;
  /** What a second version of a lesson is called. */
  readonly copyOf: (title: string) => string;
  /** Another lesson takes the place of one that the browser did not keep: it is nowhere else. */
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
  /** What was typed into last, and when. */
  let typing = { field: '', atMs: -Infinity };

  /** Keeps what this tab has now; as a lesson of its own if another tab has changed it meanwhile. */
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

  /** `field`: what was typed into; changes of one field in quick succession are taken back together. */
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

  /** Another lesson comes; what found no room is not lost with it. */
  const exchange = (kept: Kept): void => {
    const { isSaved, draft } = get();
    lay(kept);
    if (!isSaved) unkept(draft);
  };

  /** Looks at what other tabs have written, and tries again to keep what found no room. */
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
    /** Opens one that is kept here; false if it cannot be read. */
    open(id: string): boolean {
      const kept = takeOut(drawer, id);
      if (kept !== null) exchange(kept);
      return kept !== null;
    },
    /** Begins another one, with what stands in `draft`. */
    begin(draft: Draft = EMPTY): void {
      exchange(fresh());
      if (draft !== EMPTY) change(() => draft);
    },
    /** Goes on with the lesson of that id, or with the last one if it is not old. */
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
