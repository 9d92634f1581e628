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
import { resetHiddenPage, resetModeState, resetRunState } from './resetUiState';

/** Has no `setState`: only an event changes the mode. */
export interface ModeStore<C = ClosableComparison> extends Omit<StoreApi<Mode<C>>, 'setState'> {
  /** Send `openRun` just before the session opens the run, and apply the run's view settings after it. */
  readonly send: (event: ModeEvent<C>) => void;
  /**
   * Makes the current mode the owner of something. `dispose` is called once, with the event that
   * ends the mode or hides its page.
   */
  readonly onLeave: (dispose: (event: ModeEvent<C>) => void) => void;
  /**
   * Call before loading a change to the open run. The signal aborts when the run is replaced, when
   * the mode is left or hidden, and when the next such load begins.
   */
  readonly beginLoad: () => AbortSignal;
}

export function createModeStore<C extends ClosableComparison>(
  session: Pick<Session, 'scenario'>,
  stores: RunStores,
  initial: Mode<C> = getScenarioMode(session.scenario),
): ModeStore<C> {
  const { setState, ...store } = createStore<Mode<C>>(() => initial);
  const disposers = new Set<(event: ModeEvent<C>) => void>();
  let loading = new AbortController();

  const leave = (mode: Mode<C>, next: Mode<C>, event: ModeEvent<C>): void => {
    // A revision has already shown notices about its own effects.
    if (!('cause' in event) || event.cause === 'open') {
      clearModeNotices();
      pageStore.setState({ dialog: null });
    }
    resetModeState(stores, isPlainMode(mode) && mode.kind === next.kind);
  };
  const disposeOwned = (event: ModeEvent<C>): void => {
    const owned = [...disposers];
    disposers.clear();
    for (const dispose of owned) dispose(event);
  };
  const send = (event: ModeEvent<C>): void => {
    const mode = store.getState();
    const isExplaining = stores.view.getState().panel === 'violation';
    const { next, isLeaving } = getModeTransition(mode, event, isExplaining);
    const isOver = isLeaving || event.type === 'hide';
    if (isOver || event.type === 'openRun') loading.abort();
    const comparison = getModeComparison(mode);
    if (comparison !== getModeComparison(next)) comparison?.close();
    if (event.type === 'openRun') clearRunNotices();
    if ((event.type === 'openRun' || event.type === 'compare') && event.cause === 'open')
      stores.view.setState({ replacedRun: null });
    // A comparison that is part of a link or a scene keeps the selection that came with it.
    const isSameView = event.type === 'compare' && event.cause !== 'open';
    if (event.type === 'openRun' || (isLeaving && !isSameView)) resetRunState(stores);
    if (isLeaving) leave(mode, next, event);
    else if (event.type === 'hide') resetHiddenPage(stores, mode.kind);
    if (isOver) disposeOwned(event);
    setState(next, true);
    // A comparison has no inspector.
    if (event.type === 'compare') stores.view.setState({ panel: null });
    const opensStory = next !== mode && next.kind === 'counterexample' && !next.isExplored;
    const explained = event.type === 'explain' ? event : opensStory && next;
    if (explained) stores.view.setState({ panel: 'violation', explained: explained.property });
  };
  return {
    ...store,
    send,
    onLeave: (dispose) => void disposers.add(dispose),
    beginLoad: () => {
      loading.abort();
      loading = new AbortController();
      return loading.signal;
    },
  };
}
