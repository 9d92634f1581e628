/** Tests which draft a lab reopens. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { findStarter } from '../../../assignments/assignmentLanguages';
import { hashText } from '../../../lib/rollingHash';
import { planRestore } from '../backup/planRestore';
import { readLocalItems } from '../backup/storedItems';
import { PREFIX } from '../../lib/browserStorage';
import type { Draft } from '../../state/programs/storedPrograms';
import { installFakeBrowser } from '../../lib/testing/fakeBrowser';
import type { App } from '../../state/context/appContext';
import {
  canAdoptCode,
  openAssignment,
  resolveAssignment,
  selectAssignment,
  startFromStarter,
} from '../../pages/code/drafts/assignmentStore';
import {
  draftStore,
  editSource,
  followStoredDrafts,
  listDrafts,
  openExample,
  selectDraft,
  updateDraft,
} from '../../pages/code/drafts/draftStore';

const browser = installFakeBrowser();
const BULLY = resolveAssignment('bully')!;
const MINE = 'export default { /* mine */ };';
const getDraft = () => draftStore.getState().draft;

/** Every call of the clock is later than the one before. */
beforeEach(() => {
  let now = 1000;
  vi.spyOn(Date, 'now').mockImplementation(() => now++);
  openAssignment(BULLY, 'javascript');
  editSource(MINE);
});
afterEach(() => {
  selectAssignment(null);
  vi.restoreAllMocks();
});

function leaveAndReturn(): string {
  openAssignment(resolveAssignment('ring')!, 'python');
  openAssignment(BULLY);
  return getDraft().source;
}

it.each<[string, () => void]>([
  ['starting again', () => startFromStarter(BULLY)],
  ['a look at the other starter', () => openAssignment(BULLY, 'python')],
  ...['', ' \n', 'todo'].map((text): [string, () => void] => [
    `replacing a starter with ${JSON.stringify(text)}`,
    () => {
      startFromStarter(BULLY);
      editSource(text);
    },
  ]),
  [
    'a blank line in a starter',
    () => {
      startFromStarter(BULLY);
      editSource(`${getDraft().source}\n`);
    },
  ],
  [
    'an edited example that an earlier version gave to the lab',
    () => {
      openExample('bully', 'javascript');
      editSource(`// Tried\n${getDraft().source}`);
      updateDraft({ assignment: 'bully' });
    },
  ],
])("the student's code opens after %s, in this tab and in a new one", (_, act) => {
  act();
  expect(leaveAndReturn()).toBe(MINE);
  browser.openTab();
  expect(leaveAndReturn()).toBe(MINE);
});

it('a tab reopens its own draft, and a new tab the one that was edited last', () => {
  const first = getDraft();
  startFromStarter(BULLY);
  editSource('export default { /* second */ };');
  selectDraft(first);
  updateDraft({ ranSource: MINE });
  expect(leaveAndReturn()).toBe(MINE);
  browser.openTab();
  expect(leaveAndReturn()).toContain('second');
});

it("a tab keeps its draft after another tab's fork", () => {
  const own = browser.openTab();
  const outdated = getDraft();
  editSource(`${MINE}\n// Later`);
  browser.openTab();
  selectDraft(outdated);
  editSource(`${MINE} `);
  expect(getDraft().name).toBe('bully-2.js');
  own.focus();
  expect(leaveAndReturn()).toContain('Later');
});

it('switching the language with an empty editor opens the code in that language', async () => {
  // Its imports need a window.
  const { switchLanguage } = await import('../../pages/code/actions/switchLanguage');
  openAssignment(BULLY, 'python');
  editSource('');
  switchLanguage({} as App, 'javascript');
  expect(getDraft().source).toBe(MINE);
});

it('a lab whose only draft is empty opens the starter', () => {
  editSource('');
  expect(leaveAndReturn()).toBe(findStarter(BULLY.assignment, 'python'));
});

it("an edited example can become a lab's draft only once it is renamed", () => {
  openExample('raft-with-bug', 'python');
  editSource(`# Tried\n${getDraft().source}`);
  expect(canAdoptCode()).toBe(false);
  updateDraft({ name: 'mine.py' });
  expect(canAdoptCode()).toBe(true);
});

/** Restores a backup that has a version of the open draft, and returns the number of writes. */
function restore(version: Draft): number {
  const { writes } = planRestore(
    new Map(Object.entries(browser.local).map(([key, text]) => [key.replace(PREFIX, ''), text])),
    new Map([[`program.${version.id}`, JSON.stringify(version)]]),
  );
  for (const [key, text] of writes) {
    browser.local.setItem(PREFIX + key, text);
    window.dispatchEvent(Object.assign(new Event('storage'), { key: PREFIX + key }));
  }
  return writes.size;
}

const RESTORED = 'export default { /* restored */ };';
const listFiles = (): readonly string[][] => listDrafts().map(({ name, source }) => [name, source]);

it("a backup's earlier code gets its own name, and opens only if the student has none", () => {
  const earlier = { ...getDraft(), source: RESTORED, editedAt: 1 };
  expect(restore({ ...earlier, source: MINE })).toBe(0);
  restore(earlier);
  expect(restore(earlier)).toBe(0);
  expect(listFiles()).toEqual([
    ['bully.js', MINE],
    ['bully-backup.js', RESTORED],
  ]);
  browser.openTab();
  expect(leaveAndReturn()).toBe(MINE);
  editSource('');
  expect(leaveAndReturn()).toBe(RESTORED);
});

it("a backup's later code becomes the draft, and this browser's a copy", () => {
  followStoredDrafts();
  const own = getDraft();
  const later = { ...own, source: RESTORED, editedAt: 1e12 };
  restore(later);
  expect(getDraft()).toMatchObject({ id: own.id, source: RESTORED });
  expect(restore(later)).toBe(0);
  expect(listFiles()).toEqual([
    ['bully.js', RESTORED],
    ['bully-before-restore.js', MINE],
  ]);
  browser.openTab();
  expect(leaveAndReturn()).toBe(RESTORED);

  editSource(`${RESTORED} // Continued`);
  restore(later);
  expect(leaveAndReturn(), "the other computer's clock is ahead").toContain('Continued');
});

it('a later backup that version 0.6 has restored as a copy does not erase any code', () => {
  const later = { ...getDraft(), source: RESTORED, editedAt: 1e12 };
  const text = JSON.stringify(later);
  browser.local.setItem(`${PREFIX}program.${later.id}-${hashText(text).toString(36)}`, text);
  restore(later);
  expect(listFiles()).toContainEqual(['bully-before-restore.js', MINE]);
});

it("a backup has both another tab's code and the later code that storage refused", () => {
  const base = getDraft();
  browser.local.capacity = 0;
  editSource('// Refused');
  browser.local.capacity = Infinity;
  const theirs = { ...base, source: '// Theirs' };
  browser.local.setItem(`${PREFIX}program.${base.id}`, JSON.stringify(theirs));
  const texts = [...readLocalItems().values()].join('\n');
  for (const source of ['// Refused', '// Theirs']) expect(texts).toContain(source);
});

it('a file keeps its draft when it is renamed or revised, and a namesake gets its own', () => {
  const open = (lab: object): string => {
    openAssignment(resolveAssignment(JSON.stringify(lab))!, 'javascript');
    return getDraft().source;
  };
  const own = 'export default { /* for the file */ };';
  const renamed = { ...BULLY.assignment, title: 'Lab 2' };
  expect(open({ ...renamed, title: 'Lab 1' })).not.toBe(MINE);
  editSource(own);
  expect(open(renamed)).toBe(own);
  const ring = resolveAssignment('ring')!.assignment;
  expect(open({ ...ring, title: 'Lab 2' })).toBe(findStarter(ring, 'javascript'));
  expect(open({ ...renamed, description: 'Reworded', tests: renamed.tests.slice(1) })).toBe(own);
});
