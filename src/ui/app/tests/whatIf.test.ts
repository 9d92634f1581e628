/** Tests where What if? shows a changed run, what it compares, and how the user gets back. */
import { expect, it } from 'vitest';
import { whatIfTexts } from '../../../i18n/en/simulate/whatIf';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { narrationTexts } from '../../../narration/narrationTexts';
import { loadBugs } from '../../../scenario/loadBugs';
import type { Scenario } from '../../../scenario/types';
import type { WhatIfChanges } from '../../../session/whatIf/types';
import { compareAllFive } from '../../features/compare/changeComparison';
import { setPresenting } from '../../features/present/presentationGuide';
import { readComparison } from '../../features/what-if/comparisonCaption';
import { findVariation, requestStore, varyRun } from '../../features/what-if/variation';
import {
  redoLastChange,
  returnFromBranch,
  undoLastChange,
} from '../../state/actions/branchActions';
import { getActiveApp } from '../../state/context/currentMode';
import { annotateRun } from '../../state/drafts/annotateRun';
import { pageStore } from '../../state/stores/globalUiStore';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { describeShown, isInBranch } from '../testing/branchChecks';
import { createLessonLink, EXERCISE } from '../testing/modeWalkMaterial';

installFakeSite({});
initPageTranslations(narrationTexts);
registerUiTranslations(whatIfTexts);

const FAILOVER: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  initial: { leader: 'n5' },
  commands: [{ atMs: 500, do: 'crash', node: 'n5' }],
};

async function open(scenario = FAILOVER): Promise<Tab> {
  const tab = await openTab(await createRunLink(scenario));
  tab.app.controls.pause();
  return tab;
}

async function vary(tab: Tab, changes: WhatIfChanges, drag?: object): Promise<void> {
  await Promise.all([varyRun(tab.app, changes, drag), settle()]);
  expect(requestStore.getState()).toEqual({ pending: null, problem: null });
}

const countNodes = ({ app }: Tab): number => app.session.world.candidates.length;
const readCaption = ({ app }: Tab): string | undefined => readComparison(app)?.text;

it('applies each change to the original, and compares the outcomes until the playhead moves', async () => {
  const tab = await open();
  await vary(tab, { nodes: 8 });
  await vary(tab, { nodes: 12 });
  expect(readCaption(tab)).toMatch(
    /^5 nodes: n4 leads after \d+ messages\. 12 nodes: n11 leads after \d+ messages\.$/,
  );
  expect(tab.app.session.world.node('n12').up).toBe(false);
  await vary(tab, { timeoutMs: 5 });
  expect(readCaption(tab)).toMatch(/^OK timeout 50 ms: [^:]* OK timeout 5 ms: .* Two leaders for/);
  tab.app.controls.eventBack();
  expect(readCaption(tab)).toBeUndefined();
});

it('makes a drag one undo step, and Undo and Redo bring back its original', async () => {
  const tab = await open();
  const { controls } = tab.app;
  await vary(tab, { nodes: 3 });
  const drag = {};
  for (const nodes of [4, 6, 7]) await vary(tab, { nodes }, drag);
  controls.undo();
  expect([countNodes(tab), readCaption(tab)]).toEqual([3, expect.stringMatching(/^5 nodes/)]);
  controls.undo();
  expect([countNodes(tab), findVariation(tab.app)]).toEqual([5, undefined]);
  controls.redo();
  controls.redo();
  expect(findVariation(tab.app)?.changes).toEqual({ nodes: 7 });
});

it('shows only the latest of several changes that overlap', async () => {
  const tab = await open();
  void varyRun(tab.app, { nodes: 20 });
  await vary(tab, { nodes: 3 });
  expect(countNodes(tab)).toBe(3);
  tab.app.controls.undo();
  expect(countNodes(tab)).toBe(5);
});

it('takes the run with a further fault as the next original', async () => {
  const tab = await open();
  await vary(tab, { nodes: 7 });
  tab.app.controls.act({ do: 'crash', node: 'n6' });
  expect(readCaption(tab)).toBeUndefined();
  await vary(tab, { nodes: 9 });
  expect(readCaption(tab)).toMatch(/^7 nodes: n5 leads .* 9 nodes: n7 leads/);
});

it('compares the first election before any fault', async () => {
  const tab = await open({ v: 2, algorithm: 'bully', nodes: 5 });
  await vary(tab, { algorithm: 'raft' });
  expect(readCaption(tab)).toMatch(/^Bully: n5 leads after .* Raft: n\d leads after/);
});

it.each([
  [{}, /^Original: n4 leads .* Majority down: n2 leads/, 3],
  [{ nodes: 8 }, /8 nodes, Majority down: n3 leads/, 5],
  [{ algorithm: 'raft' }, /Raft, Majority down: No working leader/, 3],
  [{ algorithm: 'chubby-voting' }, /Chubby.*, Majority down: No working leader/, 3],
])('crashes a majority together with the leader, with %o', async (changes, caption, down) => {
  const tab = await open();
  await vary(tab, { ...changes, crashesMajority: true });
  const { world, commands } = tab.app.session;
  expect(readCaption(tab)).toMatch(caption);
  expect(world.candidates.filter((id) => !world.node(id).up)).toHaveLength(down);
  expect(commands.map(({ us }) => us)).toEqual([commands[0]!.us, commands[0]!.us]);
});

it('crashes a majority with its leader after the first election, if there is no fault', async () => {
  const tab = await open({ v: 2, algorithm: 'raft', nodes: 5, seed: '2' });
  await vary(tab, { crashesMajority: true });
  const [, leader] = /^Original: (\w+) leads .* No working leader/.exec(readCaption(tab)!)!;
  expect(tab.app.session.world.node(leader!).up).toBe(false);
});

it('tells the same story with another seed', async () => {
  const commands = [{ atMs: 500, do: 'crash', node: 'n5' }] as const;
  const tab = await open({ v: 2, algorithm: 'raft', nodes: 5, seed: '7', commands });
  const crashed = new Set<string>();
  for (const seed of ['1', '2', '3']) {
    await vary(tab, { seed });
    const { statusChanges, commands: done } = tab.app.session;
    const leader = statusChanges.find(({ working }) => working)!.working!;
    expect(readCaption(tab)).toMatch(new RegExp(`^Seed 7: n1 leads .* Seed ${seed}: n\\d leads`));
    expect(done[0]!.outcome).toMatchObject({ targets: [leader] });
    crashed.add(leader);
  }
  expect(crashed.size).toBeGreaterThan(1);
});

it('says what fencing prevents', async () => {
  const tab = await openTab('#scenario=payments/twice');
  await vary(tab, { fencing: true });
  expect(readCaption(tab)).toMatch(/^Fencing off: .* Extra charges: 1\. Fencing on: [^:]*$/);
});

const openScene = async (): Promise<Tab> => {
  const later = { atMs: 5000, do: 'crash', node: 'n4' };
  const scenario = { ...FAILOVER, commands: [...FAILOVER.commands!, later] };
  const scenes = [{ title: 'Crashed', scenario, from: { atMs: 510 }, until: { atMs: 520 } }];
  const tab = await openTab(createLessonLink({ v: 1, title: 'Bully', scenes }));
  await settle();
  return tab;
};

it('leaves out a lesson’s later faults, and its time limit', async () => {
  const tab = await openScene();
  await vary(tab, { nodes: 6 });
  expect(readCaption(tab)).toMatch(/^5 nodes: n4 leads .* 6 nodes: n5 leads/);
});

it('takes back each drag in a branch, down to the story so far', async () => {
  const tab = await openScene();
  pageStore.setState({ dialog: 'whatIf' });
  const drag = {};
  for (const nodes of [6, 7]) await vary(tab, { nodes }, drag);
  await vary(tab, { nodes: 8 });
  const branch = getActiveApp(tab.app);
  undoLastChange(branch);
  expect(readCaption(tab)).toMatch(/ 7 nodes: /);
  undoLastChange(branch);
  expect([countNodes(tab), branch.session.commands.length]).toEqual([5, 1]);
  expect([branch.controls.canUndo(), pageStore.getState().dialog]).toEqual([false, 'whatIf']);
  redoLastChange(branch);
  expect(countNodes(tab)).toBe(7);
});

const openAnd = (change: (tab: Tab) => void) => async (): Promise<Tab> => {
  const tab = await open();
  change(tab);
  await settle();
  return tab;
};

it.each<[string, () => Promise<Tab>]>([
  ['a lesson', openScene],
  ['an exercise', () => open(EXERCISE)],
  ['a saved demo', openAnd(({ app }) => annotateRun(app, { name: 'Mine' }))],
  ['a comparison', openAnd(({ app }) => void compareAllFive(app))],
  ['a presentation', openAnd(() => setPresenting(true))],
])('leaves %s as it is', async (_, opening) => {
  const tab = await opening();
  const before = describeShown(tab);
  pageStore.setState({ dialog: 'whatIf' });
  await vary(tab, { nodes: 6 });
  await vary(tab, { nodes: 7 });
  expect([isInBranch(tab), countNodes(tab)]).toEqual([true, 7]);
  expect(pageStore.getState().dialog).toBe('whatIf');
  returnFromBranch(tab.app);
  expect(describeShown(tab)).toEqual(before);
});

it('does not take held messages for a failed election', async () => {
  const tab = await open();
  tab.app.session.seekUs(1_060_000);
  tab.app.controls.hold();
  await vary(tab, { bug: (await loadBugs('bully'))[0]!.id });
  expect(readCaption(tab)).toMatch(/^Correct rules: No leader yet.* Broken rule: No leader yet/);
});

it('reports a change that cannot be applied, and keeps the run', async () => {
  const tab = await open();
  const before = describeShown(tab);
  await Promise.all([varyRun(tab.app, { bug: 'votes-twice' }), settle()]);
  expect(requestStore.getState().problem).toContain('votes-twice');
  expect(describeShown(tab)).toEqual(before);
});
