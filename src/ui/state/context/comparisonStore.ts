/**
 * Tracks whether other clusters are shown next to the main run. The comparison feature loads
 * lazily, so the rest of the page uses this store to route shortcuts and build share links.
 */
import { createStore } from 'zustand/vanilla';
import type { RunInShareLink, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { App } from './appContext';
import type { ComparedRun } from '../stores/comparedRunType';

/** One cluster in a comparison, with its display name. */
export interface ComparedCluster {
  readonly name: string;
  /** A shorter name for narrow layouts. */
  readonly short: string;
  readonly app: App;
}

export interface ActiveComparison {
  /** The `App` of the main run. Unlike `combinedApp`, it acts on that run only. */
  readonly own: App;
  /** The compared clusters. The first one is the main run. */
  readonly sides: readonly ComparedCluster[];
  /** The time by which every cluster has had a leader. */
  readonly ledUs: number;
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
  /** Ends the comparison and keeps the main run, including its actions. */
  readonly leave: () => void;
}

export const comparisonStore = createStore<{ readonly now: ActiveComparison | null }>(() => ({
  now: null,
}));
