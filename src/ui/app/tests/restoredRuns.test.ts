/** A link opens with what its sender saw, and leaving a comparison loses nothing. */
import { describe, expect, it, vi } from 'vitest';
import type { Scenario } from '../../../scenario/types';
import '../../features/compare/ComparisonPage';
import {
  addClusters,
  changeDetection,
  compareAllFive,
  removeCluster,
} from '../../features/compare/changeComparison';
import { launchComparison } from '../../features/compare/comparisonLauncher';
import { attemptStore, clearAttemptWithMode } from '../../features/lesson/exercise/attemptStore';
import { openSceneAsBranch } from '../../state/actions/branchActions';
import { getComparison } from '../../state/context/currentMode';
import { annotateRun } from '../../state/drafts/annotateRun';
import { getSaveStatus } from '../../state/drafts/scenarioAutosave';
import { listScenarios, scenarioStorage } from '../../state/drafts/scenarioStorage';
import { setNodePosition } from '../../state/stores/runViewSettingsStore';
import { initPageTranslations } from '../startup/i18nSetup';
import { COUNTEREXAMPLE, EXERCISE } from '../testing/modeWalkMaterial';
import { noticeStore } from '../../state/stores/noticeStore';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import comparisons from '../testing/releasedComparisons.json';

installFakeSite({});
initPageTranslations({});

it.each([0, 1_519_937])('a link copied at %i µs opens at that time', async (us) => {
  const { app } = await openTab(comparisons[0]!.link);
  const sent = getComparison(app)!;
  sent.combinedApp.session.seekUs(us);
  sent.chosen.setState(1);
  const { columns } = sent.summarize();
  const link = await app.runAccess.link('students');
  if (!link.ok) throw new Error(JSON.stringify(link.problems));
  const opened = getComparison((await openTab(link.value)).app)!;
  for (const side of opened.sides) expect(side.app.session.playhead.us).toBe(us);
  expect(opened.chosen.getState()).toBe(1);
  expect(opened.summarize().columns).toEqual(columns);
  expect(noticeStore.getState().notices.filter(({ tone }) => tone === 'alert')).toEqual([]);
});

const readRuns = ({ app }: Tab): readonly unknown[] =>
  (getComparison(app)?.sides ?? [{ app }]).map(({ app: { session } }) => [
    session.algorithm.id,
    session.playhead,
    session.hashAt(),
  ]);

async function openCrashedRaft(): Promise<Tab> {
  const tab = await openTab();
  tab.app.controls.act({ do: 'crash', node: 'n2' });
  tab.app.controls.seekUs(1_519_937);
  await settle();
  expect(tab.app.session.playhead.us).toBe(1_519_937);
  return tab;
}

function exit({ app }: Tab): Promise<void> {
  getComparison(app)!.leave();
  return settle();
}

it('a single run keeps a time between two events in a link and after a reload', async () => {
  const tab = await openCrashedRaft();
  const sent = readRuns(tab);
  const link = await tab.app.runAccess.link('students');
  if (!link.ok) throw new Error(JSON.stringify(link.problems));
  expect(readRuns(await tab.load())).toEqual(sent);
  expect(readRuns(await openTab(link.value))).toEqual(sent);
});

it('Exit returns to the run from before Compare all five, and Back to the comparison', async () => {
  let tab = await openCrashedRaft();
  const before = readRuns(tab);
  await compareAllFive(tab.app).then(settle);
  await compareAllFive(tab.app).then(settle);
  await changeDetection(getComparison(tab.app)!, null).then(settle);
  getComparison(tab.app)!.combinedApp.controls.act({ do: 'crash', node: 'leader' });
  getComparison(tab.app)!.chosen.setState(4);
  const compared = readRuns(tab);
  await exit(tab);
  expect(readRuns(tab)).toEqual(before);
  await tab.goBack();
  expect(readRuns(tab)).toEqual(compared);
  tab = await tab.load();
  expect(getComparison(tab.app)!.chosen.getState()).toBe(4);
  await exit(tab);
  expect(readRuns(tab)).toEqual(before);
});

it('a comparison from a link leaves its first cluster, and Back reopens it', async () => {
  const tab = await openTab(comparisons[0]!.link);
  getComparison(tab.app)!.combinedApp.controls.act({ do: 'crash', node: 'leader' });
  await settle();
  const compared = readRuns(tab);
  await exit(tab);
  expect(readRuns(tab)).toEqual(compared.slice(0, 1));
  await tab.goBack();
  expect(readRuns(tab)).toEqual(compared);
});

const PAXOS: Scenario = { v: 2, algorithm: 'paxos', nodes: 5 };
const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '4' };

const openRun = async (scenario: Scenario): Promise<Tab> => openTab(await createRunLink(scenario));

const readRun = ({ app }: Tab): object => ({
  ...app.runAccess.content(),
  position: app.session.playhead,
  mode: app.mode.getState().kind,
  shown: app.router.shown.getState(),
  panel: app.stores.view.getState().panel,
  savedId: app.session.savedAs?.id,
  attempt: attemptStore.read(),
  saved: listScenarios().covers.map(({ id }) => scenarioStorage.get(id)),
});

const RUNS: Record<string, () => Promise<Tab>> = {
  'a run with a fault': openCrashedRaft,
  'a fault before the first leader, a time limit and a moved node': async () => {
    const commands = [{ atMs: 20, do: 'crash', node: 'n3' } as const];
    const tab = await openRun({ ...RAFT, untilMs: 900, commands });
    setNodePosition(tab.app.stores.view, 'n1', [0.25, 0.5]);
    tab.app.controls.nodeMoved();
    tab.app.controls.seekUs(400_123);
    return tab;
  },
  'held messages': async () => {
    const tab = await openRun({ ...RAFT, nodes: 3 });
    tab.app.controls.hold();
    tab.app.controls.act({ do: 'timeout', node: 'n1' });
    expect(tab.app.controls.act({ do: 'deliver', message: 'n1>n2#0' })).not.toBeNull();
    return tab;
  },
  'an exercise with an answer': async () => {
    const tab = await openRun(EXERCISE);
    const responses = { 0: { type: 'number', value: 4 } } as const;
    attemptStore.save({ key: 'mine', at: 0, responses, misses: {} });
    clearAttemptWithMode(tab.app.mode);
    return tab;
  },
  'a counterexample': () => openRun(COUNTEREXAMPLE),
  'a saved scenario': async () => {
    const tab = await openRun({ v: 2, algorithm: 'bully', nodes: 5 });
    annotateRun(tab.app, { name: 'Demo' });
    return tab;
  },
  'a branch': async () => {
    const tab = await openCrashedRaft();
    openSceneAsBranch(tab.app);
    return tab;
  },
};

const COMPARISONS: Record<string, (tab: Tab) => Promise<void>> = {
  'another algorithm': ({ app }) => {
    const { nodes, timing } = app.session.scenario;
    return addClusters(app, [{ ...PAXOS, nodes, ...(timing && { timing }) }], false);
  },
  'another seed': ({ app }) => addClusters(app, [{ ...app.session.scenario, seed: '8' }], true),
  'its twin': ({ app }) =>
    launchComparison(app, [{ scenario: app.session.scenario, algorithm: app.session.algorithm }]),
};

describe.each(Object.entries(RUNS))('Exit gives back %s', (_, open) => {
  it.each(
    Object.keys(COMPARISONS).flatMap((name) => [[name, false] as const, [name, true] as const]),
  )('after a comparison with %s (reloaded: %s)', async (name, reloads) => {
    let tab = await open();
    await settle();
    const before = readRun(tab);
    await COMPARISONS[name]!(tab).then(settle);
    const { controls } = getComparison(tab.app)!.combinedApp;
    controls.seekUs(2_000_000);
    controls.act({ do: 'crash', node: 'n1' });
    await settle();
    if (reloads) tab = await tab.load();
    await exit(tab);
    expect(readRun(tab)).toEqual(before);
  });
});

it('Exit gives back the undo history, even if the first cluster was removed', async () => {
  const tab = await openCrashedRaft();
  const { session, stores, controls } = tab.app;
  setNodePosition(stores.view, 'n1', [0.25, 0.5]);
  controls.nodeMoved();
  await addClusters(tab.app, [PAXOS, { ...PAXOS, algorithm: 'bully' }], false).then(settle);
  await removeCluster(getComparison(tab.app)!, 0).then(settle);
  await exit(tab);
  controls.undo();
  expect([stores.view.getState().positions, session.commands.length]).toEqual([{}, 1]);
  controls.undo();
  expect([session.algorithm.id, session.commands, controls.canUndo()]).toEqual(['raft', [], false]);
});

it.each([false, true])(
  'a saved scenario is saved again after Exit (reloaded: %s)',
  async (reloads) => {
    let tab = await RUNS['a saved scenario']!();
    await addClusters(tab.app, [PAXOS], false).then(settle);
    if (reloads) tab = await tab.load();
    await exit(tab);
    tab.app.controls.act({ do: 'crash', node: 'n2' });
    expect(getSaveStatus(tab.app.session.savedAs!)).toBe('saved');
    expect(listScenarios().covers.map(({ id }) => scenarioStorage.get(id))).toEqual([
      expect.stringContaining('"crash"'),
    ]);
  },
);

it('Exit gives back the run after a reload on another page', async () => {
  let tab = await openCrashedRaft();
  const before = readRun(tab);
  await addClusters(tab.app, [PAXOS], false).then(settle);
  await tab.app.modes.showPage('teach');
  tab = await tab.load();
  await tab.app.modes.showPage('simulate').then(settle);
  await exit(tab);
  expect(readRun(tab)).toEqual(before);
});

it('Exit gives back the run after a reload before the URL has the comparison', async () => {
  let tab = await openCrashedRaft();
  tab.app.controls.act({ do: 'crash', node: 'n3' });
  await vi.advanceTimersByTimeAsync(10);
  const before = readRun(tab);
  await addClusters(tab.app, [PAXOS], false);
  tab = await tab.load();
  await exit(tab);
  expect(readRun(tab)).toEqual(before);
});
