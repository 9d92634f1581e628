/** Tests that no program text is lost with two tabs, or with storage that is full or blocked. */
import { beforeEach, describe, expect, it } from 'vitest';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { storedPrograms } from '../../../state/programs/storedPrograms';
import { noticeStore } from '../../../state/stores/noticeStore';
import { migrateUnsavedDrafts } from './draftStorage';
import {
  deleteDraft,
  draftStore,
  editSource,
  followStoredDrafts,
  listDrafts,
  openSource,
  selectDraft,
  updateDraft,
} from './draftStore';

const browser = installFakeBrowser();
beforeEach(() => {
  selectDraft({ id: 'a', name: 'a.js', source: '', editedAt: 0 });
  noticeStore.setState({ notices: [] });
});

const listFiles = (): readonly string[] =>
  listDrafts()
    .map(({ name, source }) => `${name}: ${source}`)
    .toSorted();

describe('with the same draft in two tabs', () => {
  let inOtherTab: (action: () => void) => void;
  beforeEach(() => {
    const ownTab = browser.openTab();
    updateDraft({ source: 'base' });
    const shared = draftStore.getState().draft;
    inOtherTab = (action) => {
      const own = draftStore.getState();
      browser.openTab();
      selectDraft(shared);
      action();
      ownTab.focus();
      draftStore.setState(own);
    };
  });

  it.each([
    ['at once', () => undefined],
    ['after running it', () => updateDraft({ ranSource: 'base' })],
    ['after opening its text again', () => openSource('shared.js', 'base')],
  ])('keeps both texts if the second tab types %s', (_, prepare) => {
    inOtherTab(() => updateDraft({ source: 'theirs' }));
    prepare();
    expect(listFiles()).toEqual(['a.js: theirs']);
    updateDraft({ source: 'mine' });
    expect(listFiles()).toEqual(['a-2.js: mine', 'a.js: theirs']);
    expect(noticeStore.getState().notices).toMatchObject([{ key: 'editor.forked' }]);
  });

  describe.each(['storage', 'visibilitychange'])('after a %s event', (type) => {
    const notify = (): void =>
      void window.dispatchEvent(Object.assign(new Event(type), { key: 'conclave.program.a' }));
    const withFullStorage = (action: () => void): void => {
      browser.local.capacity = 0;
      action();
      browser.local.capacity = Infinity;
    };
    beforeEach(followStoredDrafts);

    it.each([
      ['is idle', () => undefined],
      ['could not save a run', () => withFullStorage(() => updateDraft({ ranSource: 'base' }))],
    ])('a tab that %s follows, and edits the same draft', (_, prepare) => {
      prepare();
      inOtherTab(() => updateDraft({ source: 'theirs' }));
      notify();
      expect(draftStore.getState()).toMatchObject({
        draft: { id: 'a', source: 'theirs' },
        isSaved: true,
      });
      editSource('theirs, and mine');
      expect(listFiles()).toEqual(['a.js: theirs, and mine']);
    });

    it('a tab keeps the code that storage refused, and then forks', () => {
      withFullStorage(() => editSource('unsaved'));
      inOtherTab(() => updateDraft({ source: 'theirs' }));
      notify();
      expect(draftStore.getState()).toMatchObject({ draft: { source: 'unsaved' }, isSaved: false });
      editSource('mine');
      expect(listFiles()).toEqual(['a-2.js: mine', 'a.js: theirs']);
    });

    it('a tab keeps the code that the other tab has deleted', () => {
      inOtherTab(deleteDraft);
      notify();
      expect(draftStore.getState().draft).toMatchObject({ id: 'a', source: 'base' });
    });
  });

  it('keeps the name that the other tab gave it', () => {
    inOtherTab(() => updateDraft({ name: 'ring.js' }));
    updateDraft({ source: 'mine' });
    expect(listFiles()).toEqual(['ring.js: mine']);
  });

  it('does not delete text that this tab has never shown', () => {
    inOtherTab(() => updateDraft({ source: 'theirs' }));
    deleteDraft();
    expect(listFiles()).toEqual(['a.js: theirs']);
  });

  it("does not overwrite the other tab's text when a deletion is undone", () => {
    deleteDraft();
    expect(listFiles()).toEqual([]);
    inOtherTab(() => updateDraft({ source: 'theirs' }));
    noticeStore.getState().notices[0]?.way?.go();
    expect(listFiles()).toEqual(['a-2.js: base', 'a.js: theirs']);
  });

  it('keeps both texts if storage was full in between', () => {
    browser.local.capacity = 0;
    updateDraft({ source: 'unsaved' });
    browser.local.capacity = Infinity;
    inOtherTab(() => updateDraft({ source: 'theirs' }));
    selectDraft(listDrafts()[0]!);
    updateDraft({ ranSource: 'unsaved' });
    expect(listFiles()).toEqual(['a-2.js: unsaved', 'a.js: theirs']);
    expect(browser.asksBeforeClosing()).toBe(false);
  });
});

it.each([
  ['full', () => (browser.local.capacity = 0)],
  ['blocked', () => browser.blockStorage()],
])('prompts from the first keystroke until the download, if storage is %s', (_, breakStorage) => {
  breakStorage();
  updateDraft({ assignment: 'ring' });
  expect(browser.asksBeforeClosing(), 'an untouched starter can be opened again').toBe(false);
  updateDraft({ source: 'mine' });
  updateDraft({ ranSource: 'mine' });
  expect(draftStore.getState().isSaved).toBe(false);
  openSource('b.js', 'example');
  expect(browser.asksBeforeClosing()).toBe(true);
  expect(listFiles()).toEqual(['a.js: mine']);
  storedPrograms.at('a').markExported();
  expect(browser.asksBeforeClosing()).toBe(false);
});

it('saves over its own stored version once there is space', () => {
  updateDraft({ source: 'stored' });
  browser.local.capacity = 0;
  updateDraft({ source: 'unsaved' });
  browser.local.capacity = Infinity;
  updateDraft({ name: 'b.js' });
  expect(browser.asksBeforeClosing()).toBe(false);
  browser.openTab();
  expect(listFiles()).toEqual(['b.js: unsaved']);
});

it('gives pasted Python a name that no other draft has', () => {
  updateDraft({ name: 'a.py', source: '# Mine' });
  selectDraft({ id: 'b', name: 'a.js', source: '', editedAt: 0 });
  editSource('from conclave import Node\n\nclass Bully(Node):\n    pass\n');
  expect(draftStore.getState().draft.name).toBe('a-2.py');
});

it('opens the saved and unsaved drafts of the released version', () => {
  const saved = {
    id: 'x',
    name: 'x.js',
    source: 'X',
    ranSource: 'W',
    assignment: 'ring',
    editedAt: 2,
  };
  const unsaved = { id: 'y', name: 'y.js', source: 'Y', editedAt: 1 };
  browser.local.setItem('conclave.program.x', JSON.stringify(saved));
  window.sessionStorage.setItem('conclave.unsavedDrafts', JSON.stringify([unsaved]));
  browser.local.capacity = 0;
  migrateUnsavedDrafts();
  expect(listDrafts()).toMatchObject([saved, unsaved]);
  expect(browser.asksBeforeClosing()).toBe(true);
});
