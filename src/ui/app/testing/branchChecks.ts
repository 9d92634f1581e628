/** What the tests of branches do to a tab, and what they compare before and after. */
import { expect } from 'vitest';
import { runPresenterFaultAction } from '../../features/present/presenterFaultActions';
import { getActiveApp, getComparison } from '../../state/context/currentMode';
import { noticeStore } from '../../state/stores/noticeStore';
import type { Session } from '../../../session/types';
import type { Tab } from './appInFakeBrowser';
import { stored } from './appInFakeBrowser';
import { getLessonStore } from '../../state/stores/lessonStore';

export const listSessions = ({ app }: Tab): readonly Session[] =>
  getComparison(app)?.sides.map((side) => side.app.session) ?? [app.session];

export const isInBranch = ({ app }: Tab): boolean => app.router.shown.getState() === 'branch';

export const partition = ({ app }: Tab): void => runPresenterFaultAction(getActiveApp(app), 'cut');

/** Everything that a branch must leave as it is. */
export function describeShown(tab: Tab): object {
  const { stores, router, mode } = tab.app;
  const { at, phase, response, revealed, tried, end } =
    getLessonStore(tab.app).getState().active ?? {};
  return {
    page: [router.shown.getState(), mode.getState().kind],
    runs: listSessions(tab).map((run) => [run.toLink(), run.playhead]),
    scene: { at, phase, response, revealed, tried, end },
    view: [stores.view.getState(), stores.selection.getState()],
    progress: stored.getItem('conclave.lessons'),
  };
}

/** Expects the partition to happen after the same past and the run to go on for `playUs`, unless it would miss a cluster. */
export function partitionAndPlayOn(tab: Tab, playUs: number): void {
  const pasts = listSessions(tab).map((run) => ({
    ...run.playhead,
    hash: run.hashAt(),
    leaders: run.world.leaderships.length,
  }));
  noticeStore.setState({ notices: [] });
  partition(tab);
  // A compared cluster repeats the fault by role, and may have no leader to cut off.
  if (noticeStore.getState().notices.some(({ key }) => key === 'compare.wouldMiss')) {
    expect(pasts.map(({ leaders }) => leaders)).toContain(0);
    expect(isInBranch(tab)).toBe(false);
    return;
  }
  expect(isInBranch(tab)).toBe(true);
  getActiveApp(tab.app).session.seekUs(pasts[0]!.us + playUs);
  for (const [index, run] of listSessions(tab).entries()) {
    const { event, us, hash } = pasts[index]!;
    expect(run.hashAt(event)).toBe(hash);
    expect(run.commands.at(-1)).toMatchObject({ command: { do: 'partition' }, outcome: { us } });
    expect(run.world.groups.length).toBeGreaterThan(1);
    expect(run.playhead.us).toBe(us + playUs);
  }
}
