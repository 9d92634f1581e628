/** Presents runs and the ready lectures with a remote. */
import { afterEach, expect, it, vi } from 'vitest';
import { presentationModeTexts } from '../../../i18n/en/teach/presentationMode';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { LECTURES } from '../../../lessons/syllabus';
import { getStatus } from '../../../measure/measureAtPlayhead';
import { describeBranch } from '../../features/branch/describeBranch';
import { getPendingPresentationStep } from '../../features/present/presentationNavigation';
import { presentedRun } from '../../features/present/presentedRun';
import { runPresenterFaultAction } from '../../features/present/presenterFaultActions';
import { runClickerAction } from '../../features/present/runClickerAction';
import { startPresenting } from '../../features/present/startPresenting';
import { getActiveApp } from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { noticeStore } from '../../state/stores/noticeStore';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';

installFakeSite({});
initPageTranslations({});
registerUiTranslations(presentationModeTexts);
afterEach(() => pageStore.setState({ present: false }));

function present({ app }: Tab): void {
  pageStore.setState({ present: true });
  startPresenting(getActiveApp(app));
}

const press = ({ app }: Tab, click: 'on' | 'back' = 'on'): void =>
  runClickerAction(getActiveApp(app), click);

it.each([
  { playing: true, us: 0 },
  { playing: false, us: 500_000 },
])('opens paused, and rewinds unless the user chose the moment: %o', async ({ playing, us }) => {
  const tab = await openTab();
  const { session, stores } = tab.app;
  session.seekUs(500_000);
  stores.player.setState({ playing });
  present(tab);
  expect([stores.player.getState().playing, session.playhead.us]).toEqual([false, us]);
});

it('pauses at a fault, plays to the next stop, and completes the move at a second press', async () => {
  const tab = await openTab();
  const { session, stores, controls } = tab.app;
  session.seekUs(500_000);
  const before = getStatus(session);
  present(tab);
  controls.play();
  runPresenterFaultAction(tab.app, 'cut');
  const fault = session.playhead;
  expect(stores.player.getState().playing).toBe(false);
  expect(presentedRun.getCaption(session, stores)).toHaveProperty('prompt');
  expect(presentedRun.getCaption(session, stores)?.phrase.key).toBe('narration:partition');
  expect(getStatus(session).working).toBeNull();
  expect(presentedRun.getHeldStatus(session, stores)).toEqual(before);

  press(tab);
  const stop = session.playhead;
  expect(presentedRun.getCaption(session, stores)?.phrase.key).toMatch(/^say\.E1/);
  expect(presentedRun.getHeldStatus(session, stores)).toBeUndefined();
  press(tab, 'back');
  expect(session.playhead).toEqual(fault);

  Object.assign(window, { matchMedia: () => ({ matches: false }) });
  press(tab);
  await vi.advanceTimersByTimeAsync(200);
  expect(session.playhead.us).toBeGreaterThan(fault.us);
  expect(session.playhead.us).toBeLessThan(stop.us);
  press(tab);
  await settle();
  expect(session.playhead).toEqual(stop);
});

it('says that no stop is left, until the next fault', async () => {
  const tab = await openTab();
  const listNotices = (): readonly string[] => noticeStore.getState().notices.map(({ key }) => key);
  present(tab);
  for (let presses = 0; presses < 9; presses++) press(tab);
  expect(listNotices()).toContain('present.noStop');
  runPresenterFaultAction(tab.app, 'crash');
  expect(listNotices()).not.toContain('present.noStop');
});

it('tells what a partition does after the end of an exercise', async () => {
  const tab = await openTab('#scenario=bully/cs425');
  present(tab);
  for (let presses = 0; presses < 6; presses++) press(tab);
  runPresenterFaultAction(tab.app, 'cut');
  await settle();
  for (let presses = 0; presses < 8; presses++) press(tab);
  expect(getStatus(tab.app.session).conflicting).toHaveLength(2);
});

it.each(LECTURES)(
  '"$title" goes back through the same stops',
  { tags: ['full'] },
  async ({ id }) => {
    const tab = await openTab(`#lecture=${id}`);
    present(tab);
    const describePlace = (): string => {
      const { at, revealed, loaded } = tab.app.stores.lesson.getState().active!;
      const { playhead, ended } = getActiveApp(tab.app).session;
      const [event, us] = [playhead.event, Math.min(playhead.us, ended?.us ?? Infinity)];
      return `${at} ${us} ${event} ${revealed && loaded.lesson.scenes[at]?.ask !== undefined}`;
    };
    const places: string[] = [];
    while (getPendingPresentationStep(getActiveApp(tab.app)) !== 'stay' && places.length < 300) {
      places.push(describePlace());
      press(tab);
      await settle();
    }
    expect(getPendingPresentationStep(getActiveApp(tab.app))).toBe('stay');
    const scenes = places.map((place) => place.split(' ')[0]);
    for (const at of new Set(scenes))
      expect(
        scenes.filter((one) => one === at).length,
        `presses in scene ${at}`,
      ).toBeLessThanOrEqual(25);
    const back: string[] = [];
    while (back.length < places.length) {
      press(tab, 'back');
      await settle();
      back.unshift(describePlace());
    }
    expect(back).toEqual(places);
  },
);

it('says that a branch leaves out the rest of the script, and how to return', async () => {
  const tab = await openTab('#scenario=zookeeper/typical');
  present(tab);
  runPresenterFaultAction(tab.app, 'cut');
  expect(describeBranch(tab.app)?.warning).toMatch(/later events will not happen/);
  for (let presses = 0; presses < 40 && noticeStore.getState().notices.length === 0; presses++)
    press(tab);
  expect(noticeStore.getState().notices.map(({ key }) => key)).toEqual(['present.noStopInBranch']);
});

it.each([
  ['#lecture=2', { do: 'drop' }],
  ['#learn=bully', { do: 'delay', byMs: 50 }],
] as const)('asks once for a prediction after a fault on a message: %s', async (url, fault) => {
  const tab = await openTab(url);
  const getCaption = () => presentedRun.getCaption(tab.app.session, tab.app.stores);
  present(tab);
  let faults = 0;
  for (let presses = 0; presses < 4; presses++) {
    press(tab);
    await settle();
    const message = tab.app.session.flights().at(-1)?.name;
    if (message === undefined) continue;
    faults++;
    tab.app.controls.act({ ...fault, message });
    const key = `narration:command_${fault.do}`;
    expect(getCaption()).toMatchObject({ phrase: { key }, prompt: 'What happens next?' });
    press(tab);
    expect(getCaption()?.phrase.key).not.toBe(key);
    tab.app.router.leaveBranch();
  }
  expect(faults).toBeGreaterThan(1);
});

it('marks the description as a preview', async () => {
  const tab = await openTab('#scenario=orchestrator/worker');
  present(tab);
  expect(presentedRun.getOpening(tab.app.session, tab.app.stores)).toMatch(
    /^Coming up: n2 crashes/,
  );
});
