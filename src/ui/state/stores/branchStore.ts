/** Says where a branch came from. The store holds null in every `App` but that of an open branch. */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Playhead } from '../../../session/types';

export interface Branch {
  /** The `App` that the branch covers. */
  readonly origin: 'simulate' | 'learn' | 'code';
  /** The origin's URL, and the state of its history entry. */
  readonly url: string;
  readonly entry: object;
  /** The position of the first fault. Null until then: while the user only explores, and after a restart with other settings. */
  readonly start: Playhead | null;
  /** The indexes of the clusters whose algorithm has no failure detection. */
  readonly undetecting: readonly number[];
}

export const createBranchStore = (): StoreApi<Branch | null> =>
  createStore<Branch | null>(() => null);
