/** Writes the shown run to the URL and to storage, unless that would replace something else. */
import { saveUrlFragmentForReload, writeSessionStorage } from '../../lib/browserStorage';
import { getLabRoute, getRouteUrl, namesPageOrMaterial, parseRunRoute } from '../../lib/route';
import type { App } from '../../state/context/appContext';
import { getCurrentPage } from '../../state/context/currentMode';
import { pendingTyping } from '../../state/drafts/pendingTyping';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { createWorkWriter } from './storedWork';
import type { UrlSync } from '../../state/player/urlSync';
import { createUrlSync } from '../../state/player/urlSync';
import { linkedAssignmentStore, selectedLabStore } from '../../state/programs/assignmentLink';
import { pageStore } from '../../state/stores/globalUiStore';
import { replacedRunStore } from '../../state/stores/replacedRunStore';
import { readPageUrl, readRoute } from './browserHistory';
import { loadLinkCodec } from '../../state/persistence/openRuns';
import { getLessonStore } from '../../state/stores/lessonStore';

export interface RunAutosave extends UrlSync {
  /** Starts to follow the view and the selected lab, and to save the position for a reload. */
  start(): void;
  /** Resolves once the URL is up to date. */
  flush(): Promise<void>;
  /** Call before something else is shown. Stores a change whose URL write will now never happen. */
  leave(): void;
  /** Call when the user has come back to the run from another page, which is not a change of the run. */
  returned(how: 'push' | 'replace'): void;
  /** Puts the run into a URL that names nothing yet. */
  fillEmptyUrl(): void;
}

/** Calls `callback` after `ms` of wall-clock time. Returns a function that cancels the call. */
function schedule(ms: number, callback: () => void): () => void {
  const timer = window.setTimeout(callback, ms);
  return () => window.clearTimeout(timer);
}

/** `isAtShownUrl` is false while the URL names something that has not opened. */
export function createRunAutosave(getApp: () => App, isAtShownUrl: () => boolean): RunAutosave {
  const writeWork = createWorkWriter();
  /** True if the user has changed or replaced the run since the last write. */
  let isChanged = false;

  const storeWork = (fragment: string | null): void => {
    const app = getApp();
    if (fragment === null || isLessonMode(app.mode.getState()) || app === app.router.apps.branch)
      return;
    writeWork(app.runAccess.content(false), fragment, isChanged);
    // After a reload on another page, Simulate opens this.
    if (getCurrentPage(app) !== 'simulate') return;
    replacedRunStore.save(app.stores.view.getState().replacedRun);
    writeSessionStorage('simulate', fragment);
    writeSessionStorage('simulateSavedId', app.session.savedAs?.id ?? '');
  };
  const storePendingChange = (): void => {
    pendingTyping.save?.();
    if (isChanged && isRunSaved()) storeWork(getApp().runAccess.getUrlFragmentSync());
  };
  const isRunSaved = (): boolean => {
    const mode = getApp().mode.getState();
    const { index, loadError } = pageStore.getState();
    // The run of a homework scene holds the student's answer.
    if (index !== null || loadError !== null || mode.kind === 'homework') return false;
    const hasScene = Boolean(getLessonStore(getApp()).getState().active?.onStage);
    return mode.kind !== 'lesson' || (mode.url === null && hasScene);
  };
  const mayWriteUrl = (how: 'push' | 'replace'): boolean =>
    isRunSaved() &&
    isAtShownUrl() &&
    (isChanged || how === 'push' || !namesPageOrMaterial(readRoute()));
  const write = async (how: 'push' | 'replace', withPosition: boolean): Promise<void> => {
    const app = getApp();
    const { runAccess, stores, mode, router } = app;
    // Without the codec there is no link to write. The next write tries to load it again.
    const codec = await loadLinkCodec().catch(() => null);
    if (codec === null || app !== getApp() || !mayWriteUrl(how)) return;
    // The Back button must still lead to the page, the lesson or the assignment.
    const isNew = how === 'push' || namesPageOrMaterial(readRoute());
    // While playback is paused, the URL has the position, so that Back restores it.
    const isPaused = !stores.player.getState().playing;
    const fragment = runAccess.getUrlFragmentSync(withPosition || isPaused, isNew);
    if (fragment === null) return;
    const { savedAs } = app.session;
    const branch = stores.branch.getState();
    const { replacedRun } = stores.view.getState();
    const entry = {
      showsCode: mode.getState().kind === 'program',
      ...(savedAs && { savedId: savedAs.id }),
      ...(branch && { branch }),
      ...(replacedRun && { replacedRun }),
    };
    router.writeUrl(isNew ? 'push' : 'replace', getRouteUrl(parseRunRoute(fragment)), entry);
    storeWork(fragment);
    isChanged = false;
  };
  const sync = createUrlSync({
    now: () => performance.now(),
    later: schedule,
    write: (...request) => void write(...request),
  });

  return {
    ...sync,
    start: () => {
      const { router } = getApp();
      selectedLabStore.subscribe(({ lab = '' }) => {
        if (linkedAssignmentStore.getState().id !== null || getApp() !== router.apps.code) return;
        if (!['assignment', 'code'].includes(readRoute().kind)) sync.settled();
        else router.writeUrl('replace', getRouteUrl(getLabRoute(lab)));
      });
      // The URL says whether an explanation is shown.
      for (const { stores } of Object.values(router.apps))
        stores.view.subscribe((now, before) => {
          if ((now.panel === 'violation') !== (before.panel === 'violation')) sync.settled();
        });
      window.addEventListener('pagehide', () => {
        storePendingChange();
        const fragment = mayWriteUrl('replace') ? getApp().runAccess.getUrlFragmentSync() : null;
        saveUrlFragmentForReload(readPageUrl().hash, fragment);
        writeSessionStorage('leavingSavedId', getApp().session.savedAs?.id ?? '');
      });
    },
    edited: () => {
      isChanged = true;
      sync.edited();
    },
    opened: () => {
      isChanged = true;
      sync.opened();
    },
    flush: async () => {
      sync.flush();
      // During playback, the URL has no position.
      if (mayWriteUrl('replace')) await write('replace', true);
    },
    leave: () => {
      storePendingChange();
      sync.cancel();
      isChanged = false;
    },
    returned: (how) => void write(namesPageOrMaterial(readRoute()) ? 'push' : how, false),
    fillEmptyUrl: () => {
      if (readRoute().kind === 'start') sync.edited();
    },
  };
}
