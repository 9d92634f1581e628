/**
 * The React context that gives components access to the session, frame loop and controls. Simulate,
 * Learn, Code and each compared cluster have their own `App`, so they are independent.
 */
import { createContext, use } from 'react';
import type { StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { RunInShareLink, Scenario } from '../../../scenario/types';
import type { ComparisonSummary } from '../../../drawing/leader-bar/comparisonSummary';
import type { Playhead, Session } from '../../../session/types';
import type { ModeStore } from '../modes/modeStore';
import type { ClosableComparison, PageId } from '../modes/modeTransitions';
import type { ComparedRun } from '../stores/comparedRunType';
import type { RunControls } from '../player/runControls';
import type { FrameLoop } from '../../lib/frameLoop';
import type { RunOpenSaveApi } from './runOpenSaveApiTypes';
import type { GestureState } from './gestureState';
import type { RunStores } from '../stores/createRunStores';
import type { HistoryEntry, Router } from './routerTypes';
import type { Route } from '../../lib/route';
import type { RunBranch } from '../../../session/commands/branchRun';
import type { GuideOf } from '../stores/guideTypes';

/** `fromRun` turns the shown run into a new lesson, and `add` adds it to the draft as one scene. */
export type LessonEditorAction = 'toggle' | 'fromRun' | 'add' | 'homework';

/**
 * Functions that enter and leave app modes such as lessons and presentations. The entry point
 * supplies them, so that the shared actions need not import the features that implement the modes.
 */
export interface AppModeHandlers {
  /** Goes to a page, and to what it last had open. If the page is already shown, goes to its list. */
  readonly showPage: (page: PageId) => Promise<void>;
  /** Goes to a route, with a new history entry. */
  readonly navigate: (route: Route, entry?: HistoryEntry) => Promise<void>;
  readonly resumeLesson: (app: App) => void;
  readonly openLessonEditor: (app: App, how: LessonEditorAction) => void;
  readonly togglePresentation: (app: App) => void;
  readonly toggleQuiz: (app: App) => void;
  readonly compareAllFive: (app: App) => void;
  readonly openSpeakerNotes: (app: App) => void;
}

export type Guide = GuideOf<App>;

/** Wraps the guide below it. */
export type GuideLayer = (below: Guide) => Guide;

export interface App {
  readonly session: Session;
  /** The selection, playback and view state of this run. */
  readonly stores: RunStores;
  /** State shared by the zoom and keyboard move gestures. */
  readonly gestures: GestureState;
  readonly runAccess: RunOpenSaveApi<App>;
  readonly router: Router<App>;
  /** What the page has open. The clusters of a comparison share it. */
  readonly mode: ModeStore<ActiveComparison>;
  /** Answers for the run on the screen. The clusters of a comparison share it. */
  readonly guide: Omit<StoreApi<Guide>, 'setState'>;
  readonly modes: AppModeHandlers;
  readonly frames: FrameLoop;
  readonly controls: RunControls;
}

/** One cluster in a comparison, with its display name. */
export interface ComparedCluster {
  readonly name: string;
  /** A shorter name for narrow layouts. */
  readonly short: string;
  readonly app: App;
}

export interface ActiveComparison extends ClosableComparison {
  /** Tells this comparison from the one that it replaced. */
  readonly id: number;
  readonly getTitle: () => string;
  /** Describes the clusters at the playhead. */
  readonly summarize: () => ComparisonSummary;
  /** The `App` of the main run. Unlike `combinedApp`, it acts on that run only. */
  readonly own: App;
  /** The compared clusters. The first one is the main run. */
  readonly sides: readonly ComparedCluster[];
  /** The app that buttons and dialogs use. It acts on all clusters at once. */
  readonly combinedApp: App;
  /**
   * Returns the `App` that keyboard shortcuts act on: the cluster with a selection, or all clusters
   * if none has one.
   */
  readonly getShortcutTarget: () => App;
  /** Returns the other runs in share link format. */
  readonly runs: (withPosition: boolean) => readonly RunInShareLink[];
  /**
   * Replaces the main run, restarts the compared runs and seeks all of them to `position`, without
   * remounting the page. Lessons use this. Returns false if `others` are not the runs being
   * compared.
   */
  readonly restart: (
    scenario: Scenario,
    position: Playhead,
    others: readonly ComparedRun[] | undefined,
  ) => boolean;
  /** Restarts the comparison with these settings of the first cluster. The others get its environment. */
  readonly changeSetup: (scenario: Scenario) => void;
  /** Compares the branches of these clusters in `app`, which has the first one open. */
  readonly showBranch: (app: App, runs: readonly RunBranch[]) => void;
  /** The index of the cluster that a phone draws. */
  readonly chosen: StoreApi<number>;
  /** Returns to the run that the comparison replaced, or else keeps the main run, including its actions. */
  readonly leave: () => void;
}

export const AppContext = createContext<App | null>(null);

/** Throws if called outside `AppContext`. */
export function useApp(): App {
  const app = use(AppContext);
  if (app === null) throw new Error('useApp was called outside the page');
  return app;
}

export const useGuide = <T>(select: (guide: Guide) => T): T => useStore(useApp().guide, select);

/**
 * Re-renders the component when the session changes: throttled during playback, and immediately
 * after a pause, step or action. Returns a counter that changes on each of these updates.
 */
export function useSessionTick(): number {
  const { stores } = useApp();
  return useStore(stores.player, (state) => state.tick);
}
