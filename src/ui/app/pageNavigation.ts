/** Moves between the four pages, and opens what the URL names when it changes. */
import { readSessionStorage } from '../lib/browserStorage';
import { CODE_FRAGMENT, getUrlWithFragment, readPageUrl, writePageUrl } from '../lib/pageUrl';
import type { RunHistoryState } from '../lib/pageUrl';
import type { App, AppModeHandlers } from '../state/context/appContext';
import { getCurrentPage } from '../state/context/currentMode';
import type { PageId } from '../state/modes/modeTransitions';
import { isLessonMode } from '../state/modes/modeTransitions';
import type { RunAutosave } from '../state/persistence/runAutosave';
import { pageStore } from '../state/stores/globalUiStore';
import { clearModeNotices } from '../state/stores/noticeStore';
import { openFromUrl, returnToSimulateRun } from './openFromUrl';

export interface PageNavigation extends Pick<AppModeHandlers, 'showPage' | 'followLink'> {
  /** Call when the browser has gone to another URL. */
  readonly handleNavigation: (previousUrl: string) => Promise<void>;
  /** Call once the first URL has opened. `plays` says whether a run behind a list should play when it is shown. */
  readonly handleStart: (plays: boolean) => void;
  /** Puts back the URL of what is open, after another URL has failed to open. */
  readonly restoreUrl: () => void;
}

export function createPageNavigation(app: App, autosave: RunAutosave): PageNavigation {
  const { mode, stores, session, runAccess } = app;
  /** The URL of what is open, from when the user navigates away until the new URL has opened. */
  let urlToRestore: string | null = null;
  /** How the user left Simulate. Going back to this URL keeps the run with its undo history. */
  let left: { readonly url: string | null; readonly wasPlaying: boolean } | null = null;
  /** The link of the program's run that Code last showed. */
  let codeFragment: string | null = null;
  /** The link of Simulate's run from before a reload on another page, until Simulate is shown. */
  let simulateFragment: string | null = null;

  const showsSimulateRun = (): boolean =>
    getCurrentPage(app) === 'simulate' && !isLessonMode(mode.getState());
  const forgetLeaving = (): void => void (showsSimulateRun() && (left = simulateFragment = null));
  mode.subscribe(() => queueMicrotask(forgetLeaving));
  mode.onTransition(({ kind }, next, { type }) => {
    if (kind !== 'program' || next.kind === 'program') return null;
    const staysOnCode = session.scenario.program !== undefined && type !== 'closeEditor';
    codeFragment = staysOnCode ? runAccess.getUrlFragmentSync() : null;
    return null;
  });
  pageStore.subscribe(({ loadError }, before) => {
    if (loadError === null && before.loadError !== null) urlToRestore = null;
  });

  const showSimulate = (): void => {
    const playing = pageStore.getState().index !== null && left?.wasPlaying === true;
    left = null;
    runAccess.cancelOpen();
    clearModeNotices();
    returnToSimulateRun(app);
    pageStore.setState({ index: null, dialog: null, loadError: null });
    if (playing) queueMicrotask(() => app.controls.play());
  };
  const handleNavigation = async (previousUrl: string): Promise<void> => {
    const hasError = (): boolean => pageStore.getState().loadError !== null;
    if (!hasError()) urlToRestore = previousUrl;
    const isReturning = !showsSimulateRun() && left?.url === readPageUrl().href;
    if (showsSimulateRun() && !hasError())
      left = { url: previousUrl, wasPlaying: stores.player.getState().playing };
    runAccess.cancelOpen();
    await autosave.suspendDuring(async () => (isReturning ? showSimulate() : openFromUrl(app)));
    if (!hasError()) urlToRestore = null;
    forgetLeaving();
  };
  const followLink = async (fragment: string, state?: RunHistoryState): Promise<void> => {
    await autosave.flush();
    const [previousUrl, url] = [readPageUrl().href, getUrlWithFragment(fragment)];
    if (url !== previousUrl || state !== undefined) writePageUrl('push', url, state);
    await handleNavigation(previousUrl);
  };
  const showPage = async (page: PageId): Promise<void> => {
    const isShown = getCurrentPage(app) === page && pageStore.getState().loadError === null;
    const { resume } = stores.lesson.getState();
    if (page === 'simulate') {
      if (isShown) return;
      // It is tried only once, so that a link that fails does not block the page.
      const saved = simulateFragment;
      simulateFragment = null;
      if (saved !== null) return followLink(saved, { showsCode: false });
      showSimulate();
      autosave.returned();
    } else if (page === 'code') {
      if (isShown) return;
      if (codeFragment === null) await followLink(CODE_FRAGMENT);
      else await followLink(codeFragment, { showsCode: true });
    } else if (page === 'learn' && !isShown && resume !== null) await autosave.flush().then(resume);
    else await followLink(`#${page}`);
  };
  return {
    showPage,
    followLink: (fragment) => followLink(fragment),
    handleNavigation,
    handleStart: (wasPlaying) => {
      if (!showsSimulateRun()) simulateFragment = readSessionStorage('simulate');
      if (pageStore.getState().index !== null) left = { url: null, wasPlaying };
    },
    restoreUrl: () => void (urlToRestore !== null && writePageUrl('replace', urlToRestore)),
  };
}
