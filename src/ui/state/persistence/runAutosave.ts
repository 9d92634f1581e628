/** Writes the open run to the URL and to storage, unless that would replace something else. */
import { saveUrlFragmentForReload, writeSessionStorage } from '../../lib/browserStorage';
import type { RunHistoryState } from '../../lib/pageUrl';
import {
  findAssignmentId,
  getLabFragment,
  getUrlWithFragment,
  namesPageOrMaterial,
  readPageUrl,
  writePageUrl,
} from '../../lib/pageUrl';
import type { App } from '../context/appContext';
import { getSessionUser, isLessonMode } from '../modes/modeTransitions';
import type { UrlSync, UrlSyncDependencies } from '../player/urlSync';
import { createUrlSync } from '../player/urlSync';
import { pageStore } from '../stores/globalUiStore';
import { createWorkWriter } from './storedWork';
import { linkedAssignmentStore, selectedLabStore } from '../programs/assignmentLink';

export interface RunAutosave extends UrlSync {
  /** Resolves once the URL is up to date, so that Back will lead to the run as it is now. */
  flush(): Promise<void>;
  /** Call when the user has come back to the run from another page. Adds a history entry. */
  returned(): void;
  /** Call when a run that was set aside is open again. That is not a change by the user. */
  restored(): void;
  /** Puts the run into a URL that names nothing yet. */
  fillEmptyUrl(): void;
  /** Writes nothing while `open` loads what the URL names, because the open run is then another one. */
  suspendDuring(open: () => Promise<void>): Promise<void>;
  /** Delays all writes until `loading` has added the rest of what is open, such as other clusters. */
  postponeUntil(loading: Promise<void>): Promise<void>;
  /** Call as the page unloads, so that a reload resumes at the same position. */
  saveBeforeUnload(): void;
}

export function createRunAutosave(
  { mode, stores, runAccess }: Pick<App, 'mode' | 'stores' | 'runAccess'>,
  clock: Pick<UrlSyncDependencies, 'now' | 'later'>,
): RunAutosave {
  const writeWork = createWorkWriter();
  /** True if the user has changed or replaced the run since the last write. */
  let isChanged = false;
  let hasReturned = false;
  let lastWrite = Promise.resolve();
  let pendingOpens = 0;
  let missingParts: Promise<void> | null = null;

  const isSuspended = (): boolean =>
    pendingOpens > 0 || missingParts !== null || pageStore.getState().loadError !== null;
  const storeWork = (fragment: string): void => {
    writeWork(runAccess.content(false), fragment, isChanged);
    // After a reload on another page, Simulate opens this.
    if (getSessionUser(mode.getState()) !== 'code' && pageStore.getState().index === null)
      writeSessionStorage('simulate', fragment);
  };
  /** Stores a change that is still waiting for its URL write, which may now never happen. */
  const storePendingChange = (): void => {
    const fragment = isChanged && !isSuspended() ? runAccess.getUrlFragmentSync() : null;
    if (fragment !== null) storeWork(fragment);
  };
  const mayWriteUrl = (): boolean => {
    const now = mode.getState();
    // The run of a homework scene holds the student's answer.
    if (isSuspended() || now.kind === 'homework') return false;
    if (pageStore.getState().index !== null) return false;
    if (now.kind === 'lesson' && now.url !== null) return false;
    return isChanged || hasReturned || !namesPageOrMaterial(readPageUrl());
  };
  const write = async (how: 'push' | 'replace', withPosition: boolean): Promise<void> => {
    // Without the codec there is no link to write. The next write tries to load it again.
    if (!(await runAccess.prepareLinks())) return;
    if (missingParts !== null) await missingParts;
    if (!mayWriteUrl()) return;
    // The Back button must still lead to the page, the lesson or the assignment.
    const isNew = how === 'push' || namesPageOrMaterial(readPageUrl());
    // While playback is paused, the URL has the position, so that Back restores it.
    const isPaused = !stores.player.getState().playing;
    const fragment = runAccess.getUrlFragmentSync(withPosition || isPaused, isNew);
    if (fragment === null) return;
    const state: RunHistoryState = { showsCode: mode.getState().kind === 'program' };
    writePageUrl(isNew ? 'push' : 'replace', getUrlWithFragment(fragment), state);
    if (!isLessonMode(mode.getState())) storeWork(fragment);
    isChanged = hasReturned = false;
  };
  const sync = createUrlSync({
    ...clock,
    write: (...request) => void (lastWrite = write(...request)),
  });
  mode.subscribe((now, before) => {
    if (isLessonMode(now) && !isLessonMode(before)) storePendingChange();
  });
  selectedLabStore.subscribe(({ lab = '' }) => {
    const isOpening = isSuspended() || linkedAssignmentStore.getState().id !== null;
    if (isOpening || mode.getState().kind !== 'program') return;
    if (findAssignmentId(readPageUrl()) === null) sync.settled();
    else writePageUrl('replace', getUrlWithFragment(getLabFragment(lab)));
  });
  // The URL says whether an explanation is shown.
  stores.view.subscribe((now, before) => {
    if ((now.panel === 'violation') !== (before.panel === 'violation')) sync.settled();
  });

  return {
    ...sync,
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
      await lastWrite;
      // During playback, the URL has no position.
      if (stores.player.getState().playing) await write('replace', true);
    },
    returned: () => {
      hasReturned = true;
      sync.opened();
      sync.flush();
    },
    restored: () => {
      hasReturned = true;
      sync.edited();
    },
    fillEmptyUrl: () => {
      if (window.location.hash.length <= 1) sync.edited();
    },
    suspendDuring: async (open) => {
      if (!isLessonMode(mode.getState())) storePendingChange();
      sync.cancel();
      isChanged = hasReturned = false;
      missingParts = null;
      pendingOpens += 1;
      try {
        await open();
      } finally {
        pendingOpens -= 1;
      }
    },
    postponeUntil: (loading) => {
      const done = loading.finally(() => {
        if (missingParts === done) missingParts = null;
      });
      missingParts = done;
      return done;
    },
    saveBeforeUnload: () => {
      if (!isLessonMode(mode.getState())) storePendingChange();
      const fragment = mayWriteUrl() ? runAccess.getUrlFragmentSync() : null;
      if (fragment !== null) saveUrlFragmentForReload(readPageUrl().hash, fragment);
    },
  };
}
