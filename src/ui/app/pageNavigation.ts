/** Moves between the four pages, and opens what the URL names when it changes. */
import { CODE_FRAGMENT, getUrlWithFragment, writePageUrl } from '../lib/pageUrl';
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
  /** Says whether the default run should play once it is shown, if the first URL names a list. */
  readonly setPlaysOnReturn: (plays: boolean) => void;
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

  const showsSimulateRun = (): boolean =>
    getCurrentPage(app) === 'simulate' && !isLessonMode(mode.getState());
  const forgetLeaving = (): void => void (showsSimulateRun() && (left = null));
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
    const isReturning = !showsSimulateRun() && left?.url === window.location.href;
    if (showsSimulateRun() && !hasError())
      left = { url: previousUrl, wasPlaying: stores.player.getState().playing };
    runAccess.cancelOpen();
    await autosave.suspendDuring(async () => (isReturning ? showSimulate() : openFromUrl(app)));
    if (!hasError()) urlToRestore = null;
    forgetLeaving();
  };
  const followLink = async (fragment: string, state?: RunHistoryState): Promise<void> => {
    await autosave.flush();
    const [previousUrl, url] = [window.location.href, getUrlWithFragment(fragment)];
    if (url !== previousUrl || state !== undefined) writePageUrl('push', url, state);
    await handleNavigation(previousUrl);
  };
  const showPage = (page: PageId): void => {
    const isShown = getCurrentPage(app) === page && pageStore.getState().loadError === null;
    const { resume } = stores.lesson.getState();
    if (page === 'simulate') {
      if (isShown) return;
      showSimulate();
      autosave.returned();
    } else if (page === 'code') {
      if (isShown) return;
      if (codeFragment === null) void followLink(CODE_FRAGMENT);
      else void followLink(codeFragment, { showsCode: true });
    } else if (page === 'learn' && !isShown && resume !== null) void autosave.flush().then(resume);
    else void followLink(`#${page}`);
  };
  return {
    showPage,
    followLink: (fragment) => followLink(fragment),
    handleNavigation,
    setPlaysOnReturn: (wasPlaying) => void (left = { url: null, wasPlaying }),
    restoreUrl: () => void (urlToRestore !== null && writePageUrl('replace', urlToRestore)),
  };
}
