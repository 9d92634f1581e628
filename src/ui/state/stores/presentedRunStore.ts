/** Lets presentation mode, which loads lazily, decide what the views of a paused run say, and where a branch returns to. */
import { createStore } from 'zustand/vanilla';
import type { ClusterStatus } from '../../../measure/clusterStatus';
import type { Caption } from '../../../narration/captions/runStepCaption';
import type { RunView } from '../../../session/types';
import type { RunStores } from './createRunStores';
import { getStatus } from '../../../measure/measureAtPlayhead';

export interface PresentedCaption extends Partial<Caption> {
  readonly phrase: Caption['phrase'];
  /** Sets the sentence apart from the same one at an earlier step. */
  readonly prefix?: string;
  /** The question that follows a fault. */
  readonly prompt?: string;
}

export interface PresentedRun {
  /** Returns undefined where the ordinary caption applies. */
  readonly getCaption: (run: RunView, stores: RunStores) => PresentedCaption | undefined;
  /** Before anything has happened, returns the beginning of the scenario's description. */
  readonly getOpening: (run: RunView, stores: RunStores) => string | undefined;
  /** While the class predicts the effect of a fault, returns the status from before the fault. */
  readonly getHeldStatus: (run: RunView, stores: RunStores) => ClusterStatus | undefined;
  /** True if the presenter has gone back to an earlier moment, and has not resumed from there. */
  readonly isRewound: () => boolean;
  readonly undoRewind: () => void;
}

/** Null outside presentation mode. */
export const presentedRunStore = createStore<PresentedRun | null>(() => null);

export const getShownStatus = (run: RunView, stores: RunStores): ClusterStatus =>
  presentedRunStore.getState()?.getHeldStatus(run, stores) ?? getStatus(run);
