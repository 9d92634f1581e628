/** Holds the current mode of one page, and carries out its transitions. */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Session } from '../../../session/types';
import type { RunStores } from '../stores/createRunStores';
import { pageStore } from '../stores/globalUiStore';
import { clearModeNotices, clearRunNotices } from '../stores/noticeStore';
import type { ClosableComparison, Mode, ModeEvent } from './modeTransitions';
import {
  getModeComparison,
  getModeTransition,
  getScenarioMode,
  isPlainMode,
} from './modeTransitions';
import { resetModeState, resetRunState } from './resetUiState';

/** Has no `setState`: only an event changes the mode. */
export interface ModeStore<C = ClosableComparison> extends Omit<StoreApi<Mode<C>>, 'setState'> {
  /** Send `openRun` just before the session opens the run, and apply the run's view settings after it. */
  readonly send: (event: ModeEvent<C>) => void;
  /**
   * Makes the current mode the owner of something. `dispose` is called once, with the event that
   * ends the mode.
   */
  readonly onLeave: (dispose: (event: ModeEvent<C>) => void) => void;
  readonly onTransition: (listener: TransitionListener<C>) => void;
}

/** Is called before a transition changes anything. The function that it returns is called once the mode has been left. */
export type TransitionListener<C> = (
  mode: Mode<C>,
  next: Mode<C>,
  event: ModeEvent<C>,
) => (() => void) | null;

export function createModeStore<C extends ClosableComparison>(
  session: Pick<Session, 'scenario'>,
  stores: RunStores,
): ModeStore<C> {
  const { setState, ...store } = createStore<Mode<C>>(() => getScenarioMode(session.scenario));
  const disposers = new Set<(event: ModeEvent<C>) => void>();
  const listeners: TransitionListener<C>[] = [];

  const leave = (mode: Mode<C>, next: Mode<C>, event: ModeEvent<C>): void => {
    // A revision has already shown notices about its own effects.
    if (!('cause' in event) || event.cause === 'open') {
      clearModeNotices();
      pageStore.setState({ dialog: null });
    }
    resetModeState(stores, isPlainMode(mode) && mode.kind === next.kind);
    const owned = [...disposers];
    disposers.clear();
    for (const dispose of owned) dispose(event);
  };
  const send = (event: ModeEvent<C>): void => {
    const mode = store.getState();
    const { next, isLeaving } = getModeTransition(mode, event, session.scenario);
    const finishers = listeners.map((listener) => listener(mode, next, event));
    const comparison = getModeComparison(mode);
    if (comparison !== getModeComparison(next)) comparison?.close();
    if (event.type === 'openRun') clearRunNotices();
    // A comparison that is part of a link or a scene keeps the selection that came with it.
    const isSameView = event.type === 'compare' && event.cause !== 'open';
    if (event.type === 'openRun' || (isLeaving && !isSameView)) resetRunState(stores);
    if (isLeaving) leave(mode, next, event);
    for (const finish of finishers) finish?.();
    const isChosen = event.type === 'openRun' && event.cause === 'open';
    if (isChosen || event.type === 'openLesson' || event.type === 'openEditor')
      pageStore.setState({ index: null });
    // The program editor takes the lesson editor's column.
    if (next.kind === 'program') stores.lesson.setState({ writing: false });
    setState(next, true);
    // A comparison has no inspector and no timeline.
    if (event.type === 'compare') stores.view.setState({ panel: null, timeline: false });
    const explained = event.type === 'explain' ? event : next !== mode && next;
    if (explained && 'property' in explained)
      stores.view.setState({ panel: 'violation', explained: explained.property, timeline: false });
  };
  return {
    ...store,
    send,
    onLeave: (dispose) => void disposers.add(dispose),
    onTransition: (listener) => void listeners.push(listener),
  };
}
