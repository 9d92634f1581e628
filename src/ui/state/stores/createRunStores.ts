/**
 * The UI state of one run: selection, playback and view. Each cluster view has its own set of
 * stores. Page-wide state is in `pageStore`.
 */
import { createStore } from 'zustand/vanilla';
import { createActionMenuStore } from './actionMenuStore';
import { createPlayerStore } from './playerStore';
import { createSelectionStore } from './selectionStore';
import { createBreakpointStore } from './breakpointStore';
import { createPointerToolStore } from './pointerToolStore';
import { createViewStore } from './runViewSettingsStore';
import { INITIAL_LEADER_BAR_SPAN_US } from '../../../drawing/leader-bar/leaderBarLayout';
import { createTimeNavigationStore } from './timeNavigationStore';
import { createStepsStore } from './stepsStore';
import { createBranchStore } from './branchStore';

export type RunStores = ReturnType<typeof createRunStores>;

export function createRunStores() {
  return {
    selection: createSelectionStore(),
    tool: createPointerToolStore(),
    acts: createActionMenuStore(),
    player: createPlayerStore(),
    view: createViewStore(),
    time: createTimeNavigationStore(),
    stops: createBreakpointStore(),
    /**
     * The time span that the leader bar shows, in microseconds. Shared by everything that draws on
     * the bar.
     */
    span: createStore(() => ({ opened: -1, us: INITIAL_LEADER_BAR_SPAN_US })),
    steps: createStepsStore(),
    branch: createBranchStore(),
  };
}
