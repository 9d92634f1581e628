/** Reads the page's current mode. */
import { useStore } from 'zustand';
import { getIndexPage } from '../../lib/route';
import type { IndexView } from '../../lib/route';
import type { Mode, PageId } from '../modes/modeTransitions';
import { getModeComparison, getModePage } from '../modes/modeTransitions';
import { pageStore } from '../stores/globalUiStore';
import type { ActiveComparison, App } from './appContext';
import { useApp } from './appContext';

const toPage = (index: IndexView | null, mode: Mode<unknown>): PageId =>
  index === null ? getModePage(mode) : getIndexPage(index);

/** A branch belongs to the page that it came from. */
export function getPageApp(app: App): App {
  const branch = app.stores.branch.getState();
  return branch === null ? app : app.router.apps[branch.origin];
}

export const getCurrentPage = (app: App): PageId =>
  toPage(pageStore.getState().index, getPageApp(app).mode.getState());

export function useCurrentPage(): PageId {
  const index = useStore(pageStore, (state) => state.index);
  return useStore(getPageApp(useApp()).mode, (mode) => toPage(index, mode));
}

/** True on the lists, and on Code until a program runs. */
export const isRunHidden = ({ mode, session }: App): boolean =>
  pageStore.getState().index !== null ||
  (mode.getState().kind === 'program' && session.scenario.program === undefined);

/** Returns the comparison that is shown, on its own or as a lesson's scene. */
export const getComparison = ({ mode }: App): ActiveComparison | null =>
  getModeComparison(mode.getState());

export const useComparison = (): ActiveComparison | null =>
  useStore(useApp().mode, getModeComparison);

/** Returns the `App` that acts on the main run only, even during a comparison. */
export const getMainApp = (app: App): App => getComparison(app)?.own ?? app;

export function useMainApp(): App {
  const app = useApp();
  return useComparison()?.own ?? app;
}

export const useIsCounterexample = (): boolean =>
  useStore(useApp().mode, ({ kind }) => kind === 'counterexample');

export const useIsEditorOpen = (): boolean =>
  useStore(useApp().mode, ({ kind }) => kind === 'program');

/** True while a counterexample fills the page. Opening another panel shows the usual layout. */
export function useIsStoryShown(): boolean {
  const { stores } = useApp();
  const isAlone = useStore(stores.view, ({ panel }) => panel === 'violation');
  return useIsCounterexample() && isAlone;
}

/** Code that outlives a page, such as a global listener, acts on this `App`. */
export const getShownApp = ({ router }: App): App => router.apps[router.shown.getState()];

/** Returns the `App` that the buttons on screen act on. In a comparison, it acts on all clusters. */
export const getActiveApp = (app: App): App =>
  getComparison(getShownApp(app))?.combinedApp ?? getShownApp(app);

/** True if the top bar can show the field for the run's name. */
export function canNameRun(app: App): boolean {
  const { router, session, stores, mode, guide } = app;
  const { isProjected, collectsScenes } = guide.getState();
  if (app !== router.apps.simulate || getComparison(app) !== null || isProjected) return false;
  const isStory =
    mode.getState().kind === 'counterexample' && stores.view.getState().panel === 'violation';
  // The lesson editor has a title field of its own.
  return !isStory && (!collectsScenes || session.isOwnWork);
}
