/** What a lecturer does to the screen of a room, whatever is shown on it. */
import { createStore } from 'zustand/vanilla';

export interface RoomState {
  /** The screen is black: nobody is to look at it now. */
  readonly dark: boolean;
}

export const roomStore = createStore<RoomState>(() => ({ dark: false }));
