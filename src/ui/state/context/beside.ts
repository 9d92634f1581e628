/**
 * Whether other clusters stand beside the run of the page. What compares them is in `compare/` and loads on first use;
 * the rest of the page asks here what keys and links mean meanwhile.
 */
import { createStore } from 'zustand/vanilla';
import type { LinkedRun, Scenario } from '../../../scenario/types';
import type { Playhead } from '../../../session/types';
import type { App } from './app';
import type { BesideRun } from '../stores/comparedRun';

/** One of the clusters, with what it is called here. */
export interface Side {
  readonly name: string;
  /** The same for where there is little room. */
  readonly short: string;
  readonly app: App;
}

export interface Beside {
  /** The page's own run, as it is without the others. */
  readonly own: App;
  /** The first has the page's own run. */
  readonly sides: readonly Side[];
  /** From this instant on each has had a leader. */
  readonly ledUs: number;
  /** What buttons and sheets act on: all clusters at once. */
  readonly front: App;
  /** What keys act on: the cluster in which something is selected, else all of them. */
  readonly keyed: () => App;
  /** The other runs, as a link holds them. */
  readonly runs: (withPlace: boolean) => readonly LinkedRun[];
  /**
   * The first run is another one, the others begin anew, and all stand at that place; false if these are not the
   * others. So a scene of a lesson is gone through without a new page for each part of it.
   */
  readonly beginAnew: (
    scenario: Scenario,
    place: Playhead,
    others: readonly BesideRun[] | undefined,
  ) => boolean;
  /** Back to the first run alone, with what was done in it. */
  readonly leave: () => void;
}

export const besideStore = createStore<{ readonly now: Beside | null }>(() => ({ now: null }));
