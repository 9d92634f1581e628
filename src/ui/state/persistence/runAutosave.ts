/** Writes the open run to the URL and to storage, unless that would replace something else. */
import { saveUrlFragmentForReload } from '../../lib/browserStorage';
import { findAssignmentId, getUrlWithFragment, isLessonUrl, writePageUrl } from '../../lib/pageUrl';
import type { App } from '../context/appContext';
import { isLessonMode } from '../modes/modeTransitions';
import type { UrlSync, UrlSyncDependencies } from '../player/urlSync';
import { createUrlSync } from '../player/urlSync';
import { pageStore } from '../stores/globalUiStore';
import { createWorkWriter } from './storedWork';

export interface RunAutosave extends UrlSync {
  /** Puts the run into a URL that names nothing yet. */
  fillEmptyUrl(): void;
  /** Writes nothing while `open` loads what the URL names, because the open run is then another one. */
  suspendDuring(open: () => Promise<void>): Promise<void>;
  /** Delays all writes until `loading` has added the rest of what is open, such as other clusters. */
  postponeUntil(loading: Promise<void>): Promise<void>;
  /** Call as the page unloads, so that a reload resumes at the same position. */
  saveBeforeUnload(): void;
}

/** True if the URL names a lesson or an assignment, which the open run could not bring back. */
const namesMaterial = (location: Location): boolean =>
  isLessonUrl(location) || findAssignmentId(location) !== null;

export function createRunAutosave(
  { mode, stores, runAccess }: Pick<App, 'mode' | 'stores' | 'runAccess'>,
  clock: Pick<UrlSyncDependencies, 'now' | 'later'>,
): RunAutosave {
  const writeWork = createWorkWriter();
  /** True if the user has changed or replaced the run since the last write. */
  let isChanged = false;
  let pendingOpens = 0;
  let missingParts: Promise<void> | null = null;

  const isSuspended = (): boolean =>
    pendingOpens > 0 || missingParts !== null || pageStore.getState().loadError !== null;
  const storeWork = (fragment: string): void =>
    writeWork(runAccess.content(false), fragment, isChanged);
  /** Stores a change that is still waiting for its URL write, which may now never happen. */
  const storePendingChange = (): void => {
    const fragment = isChanged && !isSuspended() ? runAccess.getUrlFragmentSync() : null;
    if (fragment !== null) storeWork(fragment);
  };
  const mayWriteUrl = (): boolean => {
    const now = mode.getState();
    // The run of a homework scene holds the student's answer.
    if (isSuspended() || now.kind === 'homework') return false;
    if (now.kind === 'lesson' && now.url !== null) return false;
    return isChanged || !namesMaterial(window.location);
  };
  const write = async (how: 'push' | 'replace', withPosition: boolean): Promise<void> => {
    // Without the codec there is no link to write. The next write tries to load it again.
    if (!(await runAccess.prepareLinks())) return;
    if (missingParts !== null) await missingParts;
    if (!mayWriteUrl()) return;
    // The Back button must still lead to the lesson or the assignment.
    const isNew = how === 'push' || namesMaterial(window.location);
    // While playback is paused, the URL has the position, so that Back restores it.
    const isPaused = !stores.player.getState().playing;
    const fragment = runAccess.getUrlFragmentSync(withPosition || isPaused, isNew);
    if (fragment === null) return;
    writePageUrl(isNew ? 'push' : 'replace', getUrlWithFragment(fragment));
    if (!isLessonMode(mode.getState())) storeWork(fragment);
    isChanged = false;
  };
  const sync = createUrlSync({ ...clock, write: (...request) => void write(...request) });
  mode.subscribe((now, before) => {
    if (isLessonMode(now) && !isLessonMode(before)) storePendingChange();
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
    fillEmptyUrl: () => {
      if (window.location.hash.length <= 1) sync.edited();
    },
    suspendDuring: async (open) => {
      if (!isLessonMode(mode.getState())) storePendingChange();
      sync.cancel();
      isChanged = false;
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
      if (fragment !== null) saveUrlFragmentForReload(window.location.hash, fragment);
    },
  };
}
