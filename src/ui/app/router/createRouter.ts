/** Decides which page is shown, and keeps it and the browser's history in agreement. */
import { createStore } from 'zustand/vanilla';
import { readSessionStorage, takeUrlFragmentForReload } from '../../lib/browserStorage';
import { readStoredWork } from './storedWork';
import { savedPage } from '../../lib/detectHosting';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import type { IndexView, Route } from '../../lib/route';
import { getIndexPage, getRouteUrl, namesPageOrMaterial, parseRunRoute } from '../../lib/route';
import type { App, AppModeHandlers } from '../../state/context/appContext';
import { getActiveApp, getCurrentPage } from '../../state/context/currentMode';
import type { AppId, Commit, HistoryEntry, Router } from '../../state/context/routerTypes';
import type { OpenCause, PageId } from '../../state/modes/modeTransitions';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { loadRunLink } from '../../state/persistence/openRuns';
import { pageStore } from '../../state/stores/globalUiStore';
import { clearModeNotices, notifyLoadFailed } from '../../state/stores/noticeStore';
import { replacedRunStore } from '../../state/stores/replacedRunStore';
import {
  coverEntry,
  listenForNavigation,
  readEntry,
  readPageUrl,
  readRoute,
  writePageUrl,
} from './browserHistory';
import { loadRoute } from './loadRoute';
import type { RunAutosave } from './runAutosave';
import { createRunAutosave } from './runAutosave';
import { isPresenting } from '../../state/stores/presentationStore';
import { getLessonStore } from '../../state/stores/lessonStore';

export interface PageRouter extends Router<App>, Pick<AppModeHandlers, 'showPage' | 'navigate'> {
  readonly autosave: RunAutosave;
  /** Opens what the URL names, or plays the default run, and follows later changes of the URL. `restorePage` runs before a reloaded branch covers the page. */
  readonly start: (restorePage?: () => Promise<void>) => Promise<void>;
}

/** How the user left Simulate. */
interface Departure {
  /** Going back to this URL keeps the run with its undo history. */
  readonly url?: string | null;
  readonly wasPlaying?: boolean;
  /** The link of the run, if another page has been reloaded since. */
  readonly savedRun?: string | null;
}

const hasError = (): boolean => pageStore.getState().loadError !== null;

function closeDialog(): boolean {
  const { dialog } = pageStore.getState();
  pageStore.setState({ dialog: null });
  return dialog !== null;
}

/** `apps` is first read after this function has returned, because each `App` needs the router. */
export function createRouter(apps: PageRouter['apps'], clear: PageRouter['clear']): PageRouter {
  const shown = createStore<AppId>(() => 'simulate');
  let loading = new AbortController();
  /** The URL of what is shown, or null until something has opened. The browser may be ahead of it. */
  let shownUrl: string | null = null;
  let departure: Departure = {};
  /** A lesson from a file has only its scene's run in the URL, so Back needs another way to it. */
  let leftLesson: { readonly url: string | null; readonly resume: Commit } | null = null;
  let getLeftBranch: PageRouter['getLeftBranch'] | null = null;

  const getApp = (): App => apps[shown.getState()];
  const showsSimulate = (): boolean =>
    shown.getState() === 'simulate' && pageStore.getState().index === null;
  const acceptUrl = (): void => void (shownUrl = readPageUrl().href);
  const isAtShownUrl = (): boolean => shownUrl === readPageUrl().href;
  const autosave = createRunAutosave(getApp, isAtShownUrl);

  const open: PageRouter['open'] = async (load) => {
    loading.abort();
    loading = new AbortController();
    const { signal } = loading;
    const commit = await load(signal);
    if (signal.aborted) return null;
    const result = commit();
    if (!hasError()) acceptUrl();
    // A newer version may be able to open it. A reload repeats only what the URL names.
    else
      import('../../state/actions/updateActions').then(
        (updates) =>
          isAtShownUrl() ? updates.offerUpdate(isPresenting) : updates.reloadIfOutdated(),
        notifyLoadFailed,
      );
    return result;
  };
  const branchStore = (): App['stores']['branch'] => apps.branch.stores.branch;
  /** Unlike `show`, this leaves the state of both `App`s as it is. */
  const switchTo = (id: AppId): void => {
    getApp().mode.beginLoad();
    getActiveApp(getApp()).controls.pause();
    autosave.leave();
    shown.setState(id);
  };
  const showBranch: PageRouter['showBranch'] = (details, how) => {
    getLeftBranch = null;
    const origin = shown.getState();
    if (origin === 'branch') branchStore().setState(details);
    else {
      // The URL may be a second behind the run.
      const fragment = readRoute().kind === 'run' && getApp().runAccess.getUrlFragmentSync();
      if (fragment && isAtShownUrl()) {
        writePageUrl('replace', fragment, readEntry());
        acceptUrl();
      }
      const entry = readEntry().branch?.entry ?? readEntry();
      branchStore().setState({ ...details, origin, url: shownUrl ?? '', entry });
      switchTo('branch');
    }
    if (how !== 'revisit') autosave.opened();
    apps.branch.controls.changed(how === 'resume' ? 'moved' : 'entered');
  };
  const closeBranch = (): void => {
    const branch = branchStore().getState();
    if (branch === null) return;
    switchTo(branch.origin);
    shownUrl = branch.url;
    branchStore().setState(null, true);
  };
  const leaveBranch = (): boolean => {
    const branch = branchStore().getState();
    if (branch === null) return false;
    if (branch.url !== readPageUrl().href) writePageUrl('push', branch.url, branch.entry);
    clearModeNotices();
    show(branch.origin);
    const { session } = getApp();
    const { scenario, commands } = session;
    getLeftBranch = () =>
      session.scenario === scenario && session.commands.length === commands.length ? branch : null;
    return true;
  };
  const show = (id: AppId, cause?: OpenCause, index: IndexView | null = null): void => {
    getLeftBranch = null;
    if (id !== 'branch') closeBranch();
    const [before, next] = [getApp(), apps[id]];
    loading.abort();
    if (next !== before || index !== pageStore.getState().index) {
      if (showsSimulate())
        departure = { url: shownUrl, wasPlaying: before.stores.player.getState().playing };
      getActiveApp(before).controls.pause();
      autosave.leave();
      // A revision has already shown notices about its own effects.
      if (cause !== 'revise') {
        clearModeNotices();
        pageStore.setState({ dialog: null });
      }
    }
    if (next !== before) before.mode.send({ type: 'hide', cause });
    shown.setState(id);
    pageStore.setState({ index, loadError: null });
    acceptUrl();
    next.controls.changed('moved');
  };
  const showIndex = (view: IndexView): void => {
    if (isPresenting()) getApp().modes.togglePresentation(getApp());
    const isCovered = pageStore.getState().index !== null;
    const branch = isCovered ? getLeftBranch?.() : branchStore().getState();
    show('simulate', undefined, view);
    if (branch?.origin === 'simulate') getLeftBranch = () => branch;
    if (getIndexPage(view) === 'learn') getLessonStore(apps.learn).setState({ resume: null });
  };
  const resumeSimulate = (): void => {
    const plays = pageStore.getState().index !== null && departure.wasPlaying === true;
    show('simulate');
    if (plays) apps.simulate.controls.play();
  };

  const loadBranch = async (link: string, entry: HistoryEntry, how?: 'revisit'): Promise<Commit> =>
    (await import('./restoreBranch')).loadBranch(apps.branch, link, entry, how);
  const loadUrl = async (): Promise<Commit> => {
    const route = readRoute();
    // Drops a change that is still loading for the run that the user is leaving.
    getApp().mode.beginLoad();
    autosave.leave();
    if (branchStore().getState()?.url === readPageUrl().href) return leaveBranch;
    if (leftLesson?.url === readPageUrl().href) return leftLesson.resume;
    if (route.kind === 'index') return () => showIndex(route.view);
    const isSimulateRun = !namesPageOrMaterial(route) && readEntry().showsCode !== true;
    const isReturning = isSimulateRun && !showsSimulate() && departure.url === readPageUrl().href;
    return isReturning ? resumeSimulate : loadRoute(getApp(), route);
  };
  /** Opens the history entry that the user has gone to. A branch needs its origin first, which opens from its own URL. */
  const followUrl = async (): Promise<void> => {
    const entry = readEntry();
    const { branch } = entry;
    if (!branch) return void open(loadUrl);
    const { href, hash } = readPageUrl();
    if (branch.url !== (branchStore().getState()?.url ?? shownUrl)) {
      writePageUrl('replace', branch.url, branch.entry);
      const opening = open(loadUrl);
      const own = loading;
      await opening;
      if (loading !== own) return;
    } else getApp().mode.beginLoad();
    autosave.leave();
    await open(async () => {
      const commit = await loadBranch(hash, entry, 'revisit').catch(() => notifyLoadFailed);
      return () => {
        commit();
        writePageUrl('replace', href, entry);
      };
    });
  };
  /** First brings the current history entry up to date, so that Back will lead to the run as it is now. */
  const leaveFor = async (load: () => Commit | Promise<Commit>): Promise<void> => {
    await open(async (signal) => {
      await autosave.flush();
      return signal.aborted ? () => null : load();
    });
  };
  const navigate = (route: Route, entry?: HistoryEntry): Promise<void> =>
    leaveFor(() => {
      const url = getRouteUrl(route);
      if (url !== readPageUrl().href || entry !== undefined) writePageUrl('push', url, entry);
      return loadUrl();
    });
  const returnTo = (showRun: () => void): Promise<void> =>
    leaveFor(() => () => {
      showRun();
      autosave.returned('push');
    });
  const showPage = async (page: PageId): Promise<void> => {
    const isShown = getCurrentPage(getApp()) === page && !hasError();
    const { resume } = getLessonStore(apps.learn).getState();
    if (page === 'learn' && !isShown && resume !== null) return leaveFor(() => resume);
    if (page === 'learn' || page === 'teach') return navigate({ kind: 'index', view: page });
    if (isShown) return void leaveBranch();
    if (page === 'code') {
      const hasRun = apps.code.session.scenario.program !== undefined;
      return hasRun ? returnTo(() => show('code')) : navigate({ kind: 'code' });
    }
    const { savedRun, ...rest } = departure;
    // It is tried only once, so that a link that fails does not block the page.
    departure = rest;
    if (!savedRun || showsSimulate()) return returnTo(resumeSimulate);
    return navigate(parseRunRoute(savedRun), {
      showsCode: false,
      savedId: readSessionStorage('simulateSavedId'),
      replacedRun: replacedRunStore.read(),
    });
  };

  /** A lesson offers to resume while it is left, whether for another page or for another lesson. */
  const rememberLeftLessons = (): void =>
    void getLessonStore(apps.learn).subscribe(({ resume }, before) => {
      const mode = apps.learn.mode.getState();
      if (resume && resume !== before.resume && isLessonMode(mode) && mode.url === null)
        leftLesson = { url: branchStore().getState()?.url ?? shownUrl, resume };
    });

  const openFirstUrl = async (): Promise<void> => {
    const { simulate } = apps;
    const plays = !prefersReducedMotion();
    if (savedPage.run !== undefined && readRoute().kind === 'start')
      writePageUrl('replace', savedPage.run);
    listenForNavigation(() => void followUrl(), closeDialog);
    pageStore.subscribe(({ dialog }, before) => {
      // A dialog that a link opens has that link's entry.
      if (dialog && !before.dialog && isAtShownUrl()) coverEntry();
    });
    rememberLeftLessons();
    autosave.start();
    if (readRoute().kind === 'start') {
      simulate.stores.player.setState({ playing: plays });
      return show('simulate');
    }
    // A later version of the run in the URL, which was saved before a reload.
    const saved = takeUrlFragmentForReload(readPageUrl().hash);
    if (saved === null || namesPageOrMaterial(readRoute())) await open(loadUrl);
    else
      await open(() =>
        loadRunLink(simulate, parseRunRoute(saved), 'again', readSessionStorage('leavingSavedId')),
      );
    const wasPlaying = plays && pageStore.getState().index !== null;
    departure = { wasPlaying, savedRun: readSessionStorage('simulate') };
  };
  const start: PageRouter['start'] = async (restorePage) => {
    const entry = readEntry();
    const { branch } = entry;
    const { hash } = readPageUrl();
    const link = (branch && takeUrlFragmentForReload(hash)) ?? hash;
    if (branch) writePageUrl('replace', branch.url, branch.entry);
    await openFirstUrl();
    await restorePage?.();
    if (branch) (await loadBranch(link, entry))();
  };

  return {
    apps,
    shown,
    autosave,
    start,
    navigate,
    showPage,
    open,
    show,
    showBranch,
    leaveBranch,
    getLeftBranch: () => getLeftBranch?.() ?? null,
    clear,
    readEntry,
    returnTo,
    returnToSimulate: () => {
      show('simulate');
      autosave.returned('replace');
    },
    writeUrl: (...request) => {
      if (!isAtShownUrl()) return;
      writePageUrl(...request);
      acceptUrl();
      // A run's entry can be added after a dialog has opened over the run.
      if (request[0] === 'push' && pageStore.getState().dialog) coverEntry();
    },
    hasWork: () => shownUrl !== null || readStoredWork() !== null,
    keepWork: async () => {
      const work = readStoredWork();
      if (shownUrl !== null) {
        if (!isAtShownUrl()) writePageUrl('replace', shownUrl);
        show(shown.getState(), undefined, pageStore.getState().index);
      } else if (work !== null) await getApp().runAccess.openLink(work);
    },
  };
}
