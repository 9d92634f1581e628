/** A link opens with what its sender saw, and leaving a comparison loses nothing. */
import { expect, it } from 'vitest';
import '../../features/compare/ComparisonPage';
import { changeDetection, compareAllFive } from '../../features/compare/changeComparison';
import { launchComparison } from '../../features/compare/comparisonLauncher';
import { getComparison } from '../../state/context/currentMode';
import { noticeStore } from '../../state/stores/noticeStore';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import comparisons from '../testing/releasedComparisons.json';

installFakeSite({});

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

it('a later comparison of the open run keeps that run, and Back reopens it too', async () => {
  const tab = await openTab();
  await compareAllFive(tab.app).then(settle);
  await exit(tab);
  const { scenario, algorithm } = tab.app.session;
  await launchComparison(tab.app, [{ scenario, algorithm }]).then(settle);
  getComparison(tab.app)!.combinedApp.controls.act({ do: 'crash', node: 'leader' });
  const compared = readRuns(tab);
  await exit(tab);
  expect(readRuns(tab)).toEqual(compared.slice(0, 1));
  await tab.goBack();
  expect(readRuns(tab)).toEqual(compared);
});
