/** Play stops at the breakpoints that are on, and says which it met. */
import type { Condition, Met } from '../../../session/conditions';
import { fits, nodesOf } from '../../../session/conditions';
import { INSTANTS, INSTANT_NAMES } from '../../../session/instants';
import type { Session } from '../../../session/types';
import type { Breakpoint } from '../../state/stores/stopStore';
import type { App } from '../../state/context/app';
import { createGate } from '../../state/player/gate';

/** Those that stand ready in every list. */
const READY: readonly Breakpoint[] = INSTANT_NAMES.filter((when) => INSTANTS[when].ready).map(
  (when) => ({ stop: { when }, on: false, own: false }),
);

/** Those that are on and fit the run, in their order. */
function armed(session: Session, list: readonly Breakpoint[]): readonly Condition[] {
  return list.filter(({ on, stop }) => on && fits(session, stop)).map(({ stop }) => stop);
}

/** Key and values of what a stop waits for, in the texts of the sheet. */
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
 * From now on play stops at what is on. With nothing on the gate is taken away, and play costs what it
 * cost before. Called by whoever first needs breakpoints; again it does nothing.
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
