/** Tests which draft a lab reopens. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { findStarter } from '../../../assignments/assignmentLanguages';
import { planRestore } from '../backup/planRestore';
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

it("a backup's other code gets its own name, and opens only if the student has none", () => {
  const own = getDraft();
  const key = `program.${own.id}`;
  const restore = (source: string): void => {
    const { writes } = planRestore(
      new Map([[key, JSON.stringify(own)]]),
      new Map([[key, JSON.stringify({ ...own, source, editedAt: 1e12 })]]),
    );
    for (const [name, text] of writes) browser.local.setItem(`conclave.${name}`, text);
  };
  restore(MINE);
  restore('export default { /* restored */ };');
  expect(listDrafts().map(({ name }) => name)).toEqual(['bully.js', 'bully-backup.js']);
  browser.openTab();
  expect(leaveAndReturn()).toBe(MINE);
  editSource('');
  expect(leaveAndReturn()).toContain('restored');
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
