/**
 * Tests that no edit is lost with two tabs, a killed tab, or storage that is full, blocked or
 * corrupt.
 */
import { describe, expect, it } from 'vitest';
import { RandomStream } from '../../../../lib/seededRandomStream';
import type { DraftStore } from './createDraftStore';
import { createDraftStore } from './createDraftStore';
import type { DraftScene } from './lessonDraft';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { browserDraftStorage as storage } from './browserDraftStorage';
import { loadDraft } from './draftStorage';
import { listStoredDrafts } from './draftSummaries';

const browser = installFakeBrowser();

let tabs = 0;
/** Stands for a new tab or a reload. */
const openEditor = (now = (): number => 0): DraftStore =>
  createDraftStore({
    storage,
    now,
    tab: `t${++tabs}`,
    renameCopy: (draft) => ({ ...draft, title: `${draft.title} (2)` }),
  });

const scene = (key: string, say = ''): DraftScene => ({
  key,
  say,
  title: `Scene ${key}`,
  scenario: 'raft/old-leader',
});
const add = (store: DraftStore, key: string): void =>
  store.change((draft) => ({ ...draft, scenes: [...draft.scenes, scene(key)] }));
const type = (store: DraftStore, say: string): void =>
  store.change(
    (draft) => ({ ...draft, scenes: draft.scenes.map((one) => ({ ...one, say })) }),
    'say',
  );

/** Serializes all stored drafts. */
const dumpDrafts = (): string =>
  JSON.stringify(listStoredDrafts(storage).covers.map(({ id }) => loadDraft(storage, id)?.draft));

describe('a stored draft', () => {
  it('survives a killed tab, including the last keystroke', () => {
    const store = openEditor();
    store.change((draft) => ({ ...draft, title: 'Week 3' }));
    add(store, 'a');
    for (const say of ['W', 'Wh', 'Who']) type(store, say);
    const later = openEditor();
    later.resume(null);
    expect(later.store.getState().draft).toEqual({
      variants: {},
      title: 'Week 3',
      scenes: [scene('a', 'Who')],
    });
  });

  it('undoes and redoes whole edits, not single keystrokes', () => {
    let ms = 0;
    const store = openEditor(() => ms);
    const getText = (): unknown => store.store.getState().draft.scenes[0]?.say;
    add(store, 'a');
    for (const say of ['W', 'Wh', 'Who']) type(store, say);
    ms += 10_000;
    type(store, 'Who?');
    store.undo();
    expect(getText()).toBe('Who');
    store.undo();
    expect(getText()).toBe('');
    store.redo();
    expect(getText()).toBe('Who');
    type(store, 'Else');
    store.redo();
    expect(getText(), 'what was taken back is gone once something else is written').toBe('Else');
  });

  it('stays in the tab when storage is full, with a prompt until there is space', () => {
    const store = openEditor();
    add(store, 'a');
    const { id } = store.store.getState();
    browser.local.capacity = 10;
    type(store, 'not kept');
    expect(store.store.getState().isSaved).toBe(false);
    expect(storage.get(id), 'the last good version is still there').toContain('Scene a');
    store.begin();
    expect(browser.asksBeforeClosing(), 'another lesson does not push it out').toBe(true);
    const reloaded = openEditor();
    reloaded.resume(id);
    expect(reloaded.store.getState()).toMatchObject({
      isSaved: false,
      draft: { scenes: [{ say: 'not kept' }] },
    });
    browser.local.capacity = Infinity;
    reloaded.look();
    expect(storage.get(id)).toContain('not kept');
    expect(browser.asksBeforeClosing()).toBe(false);
  });

  it('needs no prompt while it is in a file or after it is deleted, if storage is blocked', () => {
    browser.blockStorage();
    const store = openEditor();
    add(store, 'a');
    expect(browser.asksBeforeClosing()).toBe(true);
    store.markSavedAsFile();
    expect(browser.asksBeforeClosing()).toBe(false);
    type(store, 'More text');
    expect(browser.asksBeforeClosing()).toBe(true);
    store.throwAway(store.store.getState().id);
    expect(browser.asksBeforeClosing()).toBe(false);
  });

  it('keeps both versions if another tab changes it while this tab cannot save', () => {
    const [one, two] = [openEditor(), openEditor()];
    add(one, 'a');
    const secondTab = browser.openTab();
    two.resume(null);
    browser.local.capacity = 10;
    type(two, 'from two');
    browser.local.capacity = Infinity;
    browser.openTab();
    type(one, 'from one');
    secondTab.focus();
    two.look();
    expect(browser.asksBeforeClosing()).toBe(false);
    expect(dumpDrafts()).toContain('from one');
    expect(dumpDrafts()).toContain('from two');
  });

  it('opens as the released version stored it', () => {
    const summary =
      '{"form":1,"title":"Week 3","scenes":1,"atMs":0,"seen":{"x":4},"hasFile":false}';
    const text =
      '{"keys":["a"],"lesson":{"v":1,"title":"Week 3","scenes":[{"title":"Crash","scenario":"bully/leader-crashes"}]}}';
    browser.local.setItem('conclave.lesson.old', `${summary}\n${text}`);
    const store = openEditor();
    store.resume(null);
    expect(store.store.getState()).toMatchObject({
      id: 'old',
      draft: { scenes: [{ title: 'Crash' }] },
    });
  });

  it('is saved once deleting another draft frees space', () => {
    const old = openEditor();
    add(old, 'old');
    browser.local.capacity = 10;
    const store = openEditor();
    add(store, 'new');
    expect(store.store.getState().isSaved).toBe(false);
    browser.local.capacity = Infinity;
    store.throwAway(old.store.getState().id);
    expect(store.store.getState().isSaved).toBe(true);
    expect(dumpDrafts()).toContain('Scene new');
    expect(dumpDrafts()).not.toContain('Scene old');
  });

  it('never overwrites an unreadable entry', () => {
    const store = openEditor();
    add(store, 'a');
    const [name = ''] = storage.ids();
    for (const text of ['', 'x', '{"form":2}\n{}', storage.get(name)?.slice(0, 90) ?? '']) {
      storage.set(name, text, true);
      const other = openEditor();
      other.resume(null);
      add(other, 'b');
      add(store, 'c');
      expect(storage.get(name)).toBe(text);
    }
  });

  it('picks up changes from another tab and reports them', () => {
    const one = openEditor();
    add(one, 'a');
    const two = openEditor();
    two.resume(null);
    type(one, 'from one');
    two.look();
    expect(two.store.getState()).toMatchObject({
      told: 'takenOver',
      draft: one.store.getState().draft,
    });
    expect(listStoredDrafts(storage).covers).toHaveLength(1);
  });

  it('loses no edits from two tabs, however their syncs interleave', () => {
    const random = new RandomStream('two tabs');
    let copies = 0;
    for (let run = 0; run < 200; run++) {
      browser.local.clear();
      const stores = [openEditor(), openEditor()] as const;
      add(stores[0], 'a');
      stores[1].resume(null);
      const written: string[] = [];
      for (let step = 0; step < 12; step++) {
        const store = stores[random.between(0, 1)]!;
        if (random.between(0, 2) === 0) store.look();
        else {
          const key = `k${run}x${step}x`;
          written.push(key);
          add(store, key);
        }
      }
      const all = dumpDrafts();
      expect(written.filter((key) => !all.includes(key))).toEqual([]);
      if (listStoredDrafts(storage).covers.length > 1) copies++;
    }
    expect(copies, 'some of them were written apart').toBeGreaterThan(20);
  });
});

it('remembers that a draft was saved as a file, until the next edit', () => {
  const store = openEditor();
  add(store, 'a');
  const other = openEditor();
  other.resume(null);
  expect(other.store.getState().hasFile).toBe(false);
  store.markSavedAsFile();
  other.look();
  expect(other.store.getState().told).toBeNull();
  const reloaded = openEditor();
  reloaded.resume(null);
  expect(reloaded.store.getState().hasFile).toBe(true);
  type(reloaded, 'More text');
  expect(listStoredDrafts(storage).covers).toMatchObject([{ hasFile: false }]);
});

it('stores a run once, however many scenes play it', () => {
  const scenario = { v: 2, algorithm: 'bully', nodes: 5 } as const;
  const scenes: DraftScene[] = [
    { key: 'a', title: 'a', scenario },
    { key: 'b', title: 'b', scenario, continues: true },
    { key: 'c', title: 'c', scenario: { ...scenario, algorithm: 'ring' } },
    { key: 'd', title: 'd', scenario, from: { atMs: 5 } },
    { key: 'e', title: 'e', scenario, continues: true },
  ];
  const store = openEditor();
  store.begin({ title: '', scenes });
  const { id } = store.store.getState();
  expect(storage.get(id)!.match(/bully|ring/g)).toEqual(['bully', 'ring']);
  expect(loadDraft(storage, id)!.draft.scenes).toEqual(scenes);
});

it('refuses a scene beyond the limit, with which the draft could not be read back', () => {
  const store = openEditor();
  store.begin({ title: '', scenes: Array.from({ length: 200 }, (_, at) => scene(String(at))) });
  add(store, 'one more');
  const { id, told } = store.store.getState();
  expect([told, loadDraft(storage, id)?.draft.scenes.length]).toEqual(['full', 200]);
});

it('counts the scenes of a lesson, but the questions that a student of homework gets', () => {
  const ask = { text: 'Who?', answer: { type: 'node', of: 'leader' } } as const;
  const scenes = [
    scene('story'),
    { ...scene('own'), ask },
    { ...scene('either'), ask, pool: 'Two' },
    { ...scene('or'), ask, pool: 'Two' },
  ];
  openEditor(() => 2).begin({ title: '', scenes });
  openEditor(() => 1).begin({ title: '', mode: 'homework', scenes });
  expect(listStoredDrafts(storage).covers.map(({ count }) => count)).toEqual([4, 2]);
});
