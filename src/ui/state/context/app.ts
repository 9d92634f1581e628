/**
 * What every part of the page can reach: the session, the frame loop and the controls. Made once by
 * main.tsx and handed down by context. Each stage has one, so that two on a page know nothing of each other.
 */
import { createContext, use } from 'react';
import { useStore } from 'zustand';
import type { Session } from '../../../session/types';
import type { Controls } from '../player/controls';
import type { FrameLoop } from '../../lib/frame';
import type { Ways } from './runAccess';
import type { Hands } from './hands';
import type { Stores } from '../stores/stores';

/**
 * Enters and leaves the modes that keyboard shortcuts and buttons can start. Features implement the modes and depend on
 * those actions, so the entry point supplies these functions.
 */
export interface Modes {
  readonly resumeLesson: (app: App) => void;
  /** `turn` opens or closes the editor; `add` adds the current run to the draft as a scene. */
  readonly openLessonEditor: (app: App, how: 'turn' | 'add') => void;
  readonly togglePresentation: (stores: Stores) => void;
  readonly openSpeakerNotes: (app: App) => void;
}

export interface App {
  readonly session: Session;
  /** What is picked out of this run, how it is played and looked at. */
  readonly stores: Stores;
  /** What hands at work on its stage need to know. */
  readonly hands: Hands;
  readonly ways: Ways;
  readonly modes: Modes;
  /** The algorithms one can choose, in the registry's order. */
  readonly algorithms: readonly { readonly id: string; readonly name: string }[];
  readonly frames: FrameLoop;
  readonly controls: Controls;
}

export const AppContext = createContext<App | null>(null);

/** The app; throws outside of it. */
export function useApp(): App {
  const app = use(AppContext);
  if (app === null) throw new Error('useApp was called outside the page');
  return app;
}

/**
 * Makes a component look at the session again: at most 4 times a second while playing, at once when
 * paused, stepped or acted upon. Returns the counter, which changes exactly then.
 */
export function useTick(): number {
  const { stores } = useApp();
  return useStore(stores.player, (state) => state.tick);
}
