/** A comparison's link opens with the time and the totals that its sender saw. */
import { expect, it } from 'vitest';
import '../../features/compare/ComparisonPage';
import { getComparison } from '../../state/context/currentMode';
import { noticeStore } from '../../state/stores/noticeStore';
import { installFakeSite, openTab } from '../testing/appInFakeBrowser';
import comparisons from '../testing/releasedComparisons.json';

installFakeSite({});

it.each([0, 1_519_937])('a link copied at %i µs opens at that time', async (us) => {
  const { app } = await openTab(comparisons[0]!.link);
  const sent = getComparison(app)!;
  sent.combinedApp.session.seekUs(us);
  const { columns } = sent.summarize();
  const link = await app.runAccess.link('students');
  if (!link.ok) throw new Error(JSON.stringify(link.problems));
  const opened = getComparison((await openTab(link.value)).app)!;
  for (const side of opened.sides) expect(side.app.session.playhead.us).toBe(us);
  expect(opened.summarize().columns).toEqual(columns);
  expect(noticeStore.getState().notices.filter(({ tone }) => tone === 'alert')).toEqual([]);
});
