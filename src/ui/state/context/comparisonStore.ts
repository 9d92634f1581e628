/**
 * Tracks whether other clusters are shown next to the main run. The comparison feature loads
 * lazily, so the rest of the page uses this store to route shortcuts and build share links.
 */
import { createStore } from 'zustand/vanilla';
import type { RunInShareLink, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { App } from './appContext';
import type { ComparedRun } from '../stores/comparedRun';

/** One cluster in a comparison, with its display name. */
export interface ComparedCluster {
  readonly name: string;
  /** A shorter name for narrow layouts. */
  readonly short: string;
  readonly app: App;
}

export interface ActiveComparison {
  /** The main run's app, unaffected by the comparison. */
  readonly own: App;
  /** The first cluster shows the main run. */
  readonly sides: readonly ComparedCluster[];
  /** The time by which every cluster has had a leader. */
  readonly ledUs: number;
  /** The app that buttons and dialogs use. It acts on all clusters at once. */
  readonly combinedApp: App;
  /** Returns the cluster that has a selection, or the app for all clusters if none does. */
  readonly getShortcutTarget: () => App;
  /** Returns the other runs in share link format. */
  readonly runs: (withPosition: boolean) => readonly RunInShareLink[];
  /**
   * Replaces the main run, restarts the others and seeks all of them to `position`. Returns false
   * if `others` are not the runs being compared. Lets a lesson step through a scene without
   * remounting the page.
   */
  readonly restart: (
    scenario: Scenario,
    position: Playhead,
    others: readonly ComparedRun[] | undefined,
  ) => boolean;
  /** Ends the comparison and keeps the main run, including its actions. */
  readonly leave: () => void;
}

export const comparisonStore = createStore<{ readonly now: ActiveComparison | null }>(() => ({
  now: null,
}));
