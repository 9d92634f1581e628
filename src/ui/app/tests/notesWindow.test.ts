/** Tests the notes window's connection, which lasts as long as the page. */
import { expect, it, vi } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import { getPresenterConnection } from '../../features/present/presenterWindowConnection';
import '../../features/present/PresentationToolbar';
import { noticeStore } from '../../state/stores/noticeStore';
import { initPageTranslations } from '../startup/i18nSetup';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { setPresenting } from '../../features/present/presentationGuide';

installFakeSite({});
initPageTranslations(narrationTexts);

function presentAt(nowMs: number): number | null {
  vi.spyOn(Date, 'now').mockReturnValueOnce(nowMs);
  setPresenting(true);
  setPresenting(false);
  vi.restoreAllMocks();
  return getPresenterConnection()!.startedMs;
}

it('reports a blocked window until it opens, and times each lecture separately', async () => {
  const tab = await openTab('#teach');
  window.open = vi.fn().mockReturnValueOnce(null).mockReturnValue({ focus: vi.fn() });
  tab.app.modes.openSpeakerNotes(tab.app);
  expect(window.open).toHaveBeenCalledOnce();
  await settle();
  await tab.goTo('#lecture=2');
  expect(noticeStore.getState().notices).toMatchObject([{ key: 'present.blocked' }]);
  tab.app.modes.openSpeakerNotes(tab.app);
  await settle();
  expect(noticeStore.getState().notices).toEqual([]);

  expect(presentAt(1000)).toBe(1000);
  await tab.goTo('#scenario=bully/cs425');
  await tab.goTo('#lecture=2');
  expect(presentAt(2000)).toBe(1000);
  await tab.goTo('#lecture=3');
  expect(presentAt(3000)).toBe(3000);
});
