/**
 * Tests that no edit is lost with two tabs, a killed tab, or storage that is full, blocked or
 * corrupt.
 */
import { describe, expect, it } from 'vitest';
import { Stream } from '../../../lib/random';
import type { Desk } from './desk';
import { createDesk } from './desk';
import type { Draft, DraftScene } from './draft';
import type { Drawer } from './drawer';
import { coversIn, takeOut } from './drawer';

interface Device extends Drawer {
  readonly entries: Map<string, string>;
  /** Maximum length of an entry, in characters. */
  room: number;
}

function device(): Device {
  const entries = new Map<string, string>();
  return {
    entries,
    room: Infinity,
    get: (name) => entries.get(name) ?? null,
    set(name, text) {
      if (text.length > this.room) return false;
      entries.set(name, text);
      return true;
    },
    remove: (name) => void entries.delete(name),
    names: () => [...entries.keys()],
  };
}

let tabs = 0;
/** Drafts that were offered back because they could not be stored. */
const unkept: Draft[] = [];
const open = (drawer: Drawer, now = (): number => 0): Desk =>
  createDesk({
    drawer,
    now,
    tab: `t${++tabs}`,
    copyOf: (title) => `${title} (2)`,
    unkept: (draft) => unkept.push(draft),
  });

const scene = (key: string, say = ''): DraftScene => ({
  key,
  say,
  title: `Scene ${key}`,
  scenario: 'raft/old-leader',
});
const add = (desk: Desk, key: string): void =>
  desk.change((draft) => ({ ...draft, scenes: [...draft.scenes, scene(key)] }));
const type = (desk: Desk, say: string): void =>
  desk.change(
    (draft) => ({ ...draft, scenes: draft.scenes.map((one) => ({ ...one, say })) }),
    'say',
  );

/** Serializes all stored drafts. */
const kept = (drawer: Drawer): string =>
  JSON.stringify(coversIn(drawer).covers.map(({ id }) => takeOut(drawer, id)?.draft));

describe("a stored draft", () => {
  it("survives a killed tab, including the last keystroke", () => {
    const drawer = device();
    const desk = open(drawer);
    desk.change((draft) => ({ ...draft, title: 'Week 3' }));
    add(desk, 'a');
    for (const say of ['W', 'Wh', 'Who']) type(desk, say);
    const later = open(drawer);
    later.resume(null);
    expect(later.store.getState().draft).toEqual({ title: 'Week 3', scenes: [scene('a', 'Who')] });
  });

  it("undoes and redoes whole edits, not single keystrokes", () => {
    let ms = 0;
    const desk = open(device(), () => ms);
    const said = (): unknown => desk.store.getState().draft.scenes[0]?.say;
    add(desk, 'a');
    for (const say of ['W', 'Wh', 'Who']) type(desk, say);
    ms += 10_000;
    type(desk, 'Who?');
    desk.undo();
    expect(said()).toBe('Who');
    desk.undo();
    expect(said()).toBe('');
    desk.redo();
    expect(said()).toBe('Who');
    type(desk, 'Else');
    desk.redo();
    expect(said(), 'what was taken back is gone once something else is written').toBe('Else');
  });

  it("stays in memory when storage is full, reports it, and is saved once there is space", () => {
    const drawer = device();
    const desk = open(drawer);
    add(desk, 'a');
    drawer.room = 10;
    type(desk, 'not kept');
    expect(desk.store.getState()).toMatchObject({ isSaved: false });
    expect(desk.store.getState().draft.scenes[0]?.say).toBe('not kept');
    expect(kept(drawer), 'the last good version is still there').toContain('Scene a');
    const { draft } = desk.store.getState();
    desk.begin();
    expect(unkept, 'another one does not push it out').toEqual([draft]);
    desk.begin(draft);
    drawer.room = Infinity;
    desk.look();
    expect(desk.store.getState().isSaved).toBe(true);
    expect(kept(drawer)).toContain('not kept');
  });

  it("is saved once deleting another draft frees space", () => {
    const drawer = device();
    const old = open(drawer);
    add(old, 'old');
    drawer.room = 10;
    const desk = open(drawer);
    add(desk, 'new');
    expect(desk.store.getState().isSaved).toBe(false);
    drawer.room = Infinity;
    desk.throwAway(old.store.getState().id);
    expect(desk.store.getState().isSaved).toBe(true);
    expect(kept(drawer)).toContain('Scene new');
    expect(kept(drawer)).not.toContain('Scene old');
  });

  it("never overwrites an unreadable entry", () => {
    const drawer = device();
    const desk = open(drawer);
    add(desk, 'a');
    const [name = ''] = drawer.names();
    for (const text of ['', 'x', '{"form":2}\n{}', drawer.get(name)?.slice(0, 90) ?? '']) {
      drawer.entries.set(name, text);
      const other = open(drawer);
      other.resume(null);
      add(other, 'b');
      add(desk, 'c');
      expect(drawer.get(name)).toBe(text);
    }
  });

  it("picks up changes from another tab and reports them", () => {
    const drawer = device();
    const one = open(drawer);
    add(one, 'a');
    const two = open(drawer);
    two.resume(null);
    type(one, 'from one');
    two.look();
    expect(two.store.getState()).toMatchObject({
      told: 'takenOver',
      draft: one.store.getState().draft,
    });
    expect(coversIn(drawer).covers).toHaveLength(1);
  });

  it("loses no edits from two tabs, however their syncs interleave", () => {
    const luck = new Stream('two tabs');
    let copies = 0;
    for (let run = 0; run < 200; run++) {
      const drawer = device();
      const desks = [open(drawer), open(drawer)] as const;
      add(desks[0], 'a');
      desks[1].resume(null);
      const written: string[] = [];
      for (let step = 0; step < 12; step++) {
        const desk = desks[luck.between(0, 1)]!;
        if (luck.between(0, 2) === 0) desk.look();
        else {
          const key = `k${run}x${step}x`;
          written.push(key);
          add(desk, key);
        }
      }
      const all = kept(drawer);
      expect(written.filter((key) => !all.includes(key))).toEqual([]);
      if (coversIn(drawer).covers.length > 1) copies++;
    }
    expect(copies, 'some of them were written apart').toBeGreaterThan(20);
  });
});

it('remembers that a draft was saved as a file, until the next edit', () => {
  const drawer = device();
  const desk = open(drawer);
  add(desk, 'a');
  const other = open(drawer);
  other.resume(null);
  expect(other.store.getState().hasFile).toBe(false);
  desk.markSavedAsFile();
  other.look();
  expect(other.store.getState().told).toBeNull();
  const reloaded = open(drawer);
  reloaded.resume(null);
  expect(reloaded.store.getState().hasFile).toBe(true);
  type(reloaded, 'More text');
  expect(coversIn(drawer).covers).toMatchObject([{ hasFile: false }]);
});
