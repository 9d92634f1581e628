/**
 * Wires together the frame loop, player, controls, run I/O and URL synchronization. Does not use
 * React.
 */
import type { Session } from '../../session/types';
import { pageStore } from '../state/stores/globalUiStore';
import type { App } from '../state/context/appContext';
import { launchLessonToContinue } from '../features/lesson/lessonLauncher';
import { runLessonEditorAction } from '../features/lesson-editor/lazyLessonEditorLauncher';
import {
  launchPresenterNotes,
  loadAndTogglePresentationMode,
} from '../features/present/presentationLauncher';
import { prefersReducedMotion } from '../lib/reducedMotion';
import { launchComparison, launchFiveWays } from '../features/compare/comparisonLauncher';
import { watchModelDeviations } from '../features/notices/modelDeviationNotices';
import type { FrameLoop } from '../lib/frameLoop';
import { createBrowserFrameScheduler, createFrameLoop } from '../lib/frameLoop';
import { restoreScenarioEndTime } from '../state/stores/lessonStore';
import { loadAlgorithmWithProperties } from '../state/persistence/loadAlgorithm';
import { generateSeed } from '../lib/randomSeed';
import type { RunOpenSaveApi } from '../state/context/runOpenSaveApiTypes';
import {
  createRunOpenSaveApi,
  seekToEndOfFirstElection,
} from '../state/persistence/openAndSaveRuns';
import type { RunControls } from '../state/player/runControls';
import { notifyOfScenarioEdit } from '../state/player/scenarioEditNotices';
import { editScenarioAndTopology } from '../state/player/editScenario';
import { createRunControls } from '../state/player/runControls';
import { createPlaybackDriver } from '../state/player/playbackDriver';
import { createGestureState } from '../state/context/gestureState';
import { takeUrlFragmentForReload } from '../lib/browserStorage';
import { createRunStores } from '../state/stores/createRunStores';
import { listenForNavigation, readPageUrl, writePageUrl } from '../lib/pageUrl';
import { createModeStore } from '../state/modes/modeStore';
import { createRunAutosave } from '../state/persistence/runAutosave';
import { keepSimulateRun } from './keepSimulateRun';
import { namesNothing, openFromUrl } from './openFromUrl';
import type { PageNavigation } from './pageNavigation';
import { createPageNavigation } from './pageNavigation';
import { savedPage } from '../lib/detectHosting';

/** Wall-clock delay between the first animated frame and the first URL write. */
const FIRST_URL_WRITE_DELAY_MS = 400;

/** Calls `callback` after `ms` of wall-clock time. Returns a function that cancels the call. */
function schedule(ms: number, callback: () => void): () => void {
  const timer = window.setTimeout(callback, ms);
  return () => window.clearTimeout(timer);
}

export interface ComposedApp {
  readonly app: App;
  /** Opens what the URL names, or starts the default run, and follows later changes of the URL. */
  start(): Promise<void>;
}

export function composeApp(session: Session): ComposedApp {
  const stores = createRunStores();
  const frames = createFrameLoop(createBrowserFrameScheduler());
  const mode: App['mode'] = createModeStore(session, stores);
  /** False while the first URL has failed to open, because the default run behind it is not the user's. */
  let isOpen = false;
  const runAccess: RunOpenSaveApi = createRunOpenSaveApi({
    session,
    stores,
    mode,
    loadAlgorithm: loadAlgorithmWithProperties,
    mayPlay: () => !prefersReducedMotion(),
    compare: (runs, stays) => autosave.postponeUntil(launchComparison(app, runs, stays)),
    isOpen: () => isOpen,
    restoreAddress: () => {
      navigation.restoreUrl();
      // The latest edit may not have been written to the URL yet.
      controls.changed('moved');
    },
    onOpened: (entry) => {
      player.cancelSeek();
      controls.changed(entry === 'push' ? 'opened' : 'entered');
    },
  });
  const autosave = createRunAutosave(
    { mode, stores, runAccess },
    { now: () => performance.now(), later: schedule },
  );
  const player = createPlaybackDriver({
    session,
    stores,
    frames,
    onSettled: () => controls.changed('moved'),
  });
  const controls: RunControls = createRunControls({
    session,
    stores,
    frames,
    player,
    address: autosave,
    edit: async (change) => {
      const before = restoreScenarioEndTime(stores.lesson, session.toScenario());
      const after = await editScenarioAndTopology(before, change);
      const from = change.algorithm === undefined ? 'firstLeader' : 'start';
      await runAccess.openScenario(after, from, { cause: 'revise' });
      notifyOfScenarioEdit(before, after);
    },
    drawSeed: generateSeed,
    onRunRestored: () =>
      mode.send({ type: 'openRun', scenario: session.scenario, cause: 'revise' }),
  });
  // Writing the URL loads the code that encodes share links, so the first write is postponed to
  // keep it from delaying the first animated frame.
  markFirstMovingFrame(frames, session, () =>
    schedule(FIRST_URL_WRITE_DELAY_MS, autosave.fillEmptyUrl),
  );
  watchModelDeviations(frames, session, stores);
  const app: App = {
    session,
    stores,
    gestures: createGestureState(),
    frames,
    controls,
    runAccess,
    mode,
    modes: {
      showPage: (page) => navigation.showPage(page),
      followLink: (fragment) => navigation.followLink(fragment),
      resumeLesson: launchLessonToContinue,
      openLessonEditor: runLessonEditorAction,
      togglePresentation: loadAndTogglePresentationMode,
      compareAllFive: launchFiveWays,
      openSpeakerNotes: launchPresenterNotes,
    },
  };
  const navigation: PageNavigation = createPageNavigation(app, autosave);
  keepSimulateRun(app, autosave);

  const start = async (): Promise<void> => {
    seekToEndOfFirstElection(session);
    if (savedPage.run !== undefined && namesNothing(window.location))
      writePageUrl('replace', savedPage.run);
    listenForNavigation((previousUrl) => void navigation.handleNavigation(previousUrl));
    if (namesNothing(window.location)) {
      stores.player.setState({ playing: !prefersReducedMotion() });
      controls.changed('moved');
    } else {
      const savedFragment = takeUrlFragmentForReload(readPageUrl().hash);
      await autosave.suspendDuring(() => openFromUrl(app, savedFragment));
      navigation.handleStart(!prefersReducedMotion());
    }
    isOpen = pageStore.getState().loadError === null;
    pageStore.subscribe(({ loadError }, before) => {
      if (loadError === null && before.loadError !== null) isOpen = true;
    });
    window.addEventListener('pagehide', autosave.saveBeforeUnload);
  };
  return { app, start };
}

/**
 * Sets `data-moving` on the first frame in which playback advances. Everything downloaded before
 * then counts toward the page's size budget.
 */
function markFirstMovingFrame(frames: FrameLoop, session: Session, onMoved: () => void): void {
  const root = document.documentElement;
  let firstUs: number | null = null;
  const unsubscribe = frames.on('after', () => {
    firstUs ??= session.playhead.us;
    if (session.playhead.us === firstUs && !prefersReducedMotion()) return;
    root.dataset['moving'] = 'true';
    unsubscribe();
    onMoved();
  });
}
