/** Pauses playback at enabled breakpoints and reports which one was hit. */
import type { Condition, Met } from '../../../session/conditions';
import { fits, nodesOf } from '../../../session/conditions';
import { INSTANTS, INSTANT_NAMES } from '../../../session/instants';
import type { Session } from '../../../session/types';
import type { Breakpoint } from '../../state/stores/stopStore';
import type { App } from '../../state/context/app';
import { createGate } from '../../state/player/gate';

const READY: readonly Breakpoint[] = INSTANT_NAMES.filter((when) => INSTANTS[when].ready).map(
  (when) => ({ stop: { when }, on: false, own: false }),
);

/** Returns the conditions of the enabled breakpoints that apply to this run, in list order. */
function armed(session: Session, list: readonly Breakpoint[]): readonly Condition[] {
  return list.filter(({ on, stop }) => on && fits(session, stop)).map(({ stop }) => stop);
}

/** Returns the i18n key and values that describe a breakpoint's condition. */
export function stopWords(stop: Condition): {
  readonly key: string;
  readonly values: { readonly [name: string]: string };
} {
  const nodes = nodesOf(stop);
  return {
    key: `stop.${stop.when}${nodes === null ? '' : '.at'}`,
    values: {
      ...(nodes !== null && { node: nodes.join(', ') }),
      ...(stop.type !== undefined && { type: stop.type }),
    },
  };
}

const watched = new WeakSet<Session>();

/**
 * Makes playback pause at enabled breakpoints. With none enabled the gate is removed, so playback
 * has no overhead. Further calls for the same session do nothing.
 */
export function watchStops({ session, controls, stores }: App): void {
  if (watched.has(session)) return;
  watched.add(session);
  stores.stops.setState({ list: READY });
  let known: {
    readonly revision: number;
    readonly list: unknown;
    stops: readonly Condition[];
  } | null = null;
  const stops = (): readonly Condition[] => {
    const { list } = stores.stops.getState();
    if (known?.list !== list || known.revision !== session.revision) {
      known = { list, revision: session.revision, stops: armed(session, list) };
    }
    return known.stops;
  };
  const onMet = ({ condition }: Met): void => {
    stores.time.setState({
      stopped: {
        ...stopWords(condition),
        event: session.playhead.event,
        revision: session.revision,
      },
    });
    controls.pause();
  };
  const gate = createGate({ session, stops, onMet });
  const look = (): void => {
    const isOn = stores.stops.getState().list.some(({ on }) => on);
    if (isOn !== (stores.time.getState().gate !== null)) {
      stores.time.setState({ gate: isOn ? gate : null });
    }
  };
  look();
  stores.stops.subscribe(look);
}
