/** State of the audience's screen that is independent of the run or lesson shown. */
import { createStore } from 'zustand/vanilla';

export interface RoomState {
  /** True while the presenter has blanked the screen. */
  readonly dark: boolean;
}

export const roomStore = createStore<RoomState>(() => ({ dark: false }));
