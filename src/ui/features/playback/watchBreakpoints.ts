/** Pauses playback at enabled breakpoints and reports which one was hit. */
import type {
  EventCondition,
  EventConditionMatch,
} from '../../../session/goals/findMatchingEvents';
import {
  canEventConditionMatch,
  getEventConditionNodes,
} from '../../../session/goals/findMatchingEvents';
import {
  EVENT_CONDITIONS,
  EVENT_CONDITION_NAMES,
} from '../../../session/goals/eventConditionKinds';
import type { Session } from '../../../session/types';
import type { Breakpoint } from '../../state/stores/breakpointStore';
import type { App } from '../../state/context/appContext';
import { createBreakpointChecker } from '../../state/player/stopAtBreakpoints';

const BUILT_IN_BREAKPOINTS: readonly Breakpoint[] = EVENT_CONDITION_NAMES.filter(
  (when) => EVENT_CONDITIONS[when].isPredefined,
).map((when) => ({ stop: { when }, on: false, isCustom: false }));

/** Returns the conditions of the enabled breakpoints that apply to this run, in list order. */
function getActiveConditions(
  session: Session,
  list: readonly Breakpoint[],
): readonly EventCondition[] {
  return list
    .filter(({ on, stop }) => on && canEventConditionMatch(session, stop))
    .map(({ stop }) => stop);
}

/** Returns the i18n key and values that describe a breakpoint's condition. */
export function getBreakpointLabel(stop: EventCondition): {
  readonly key: string;
  readonly values: { readonly [name: string]: string };
} {
  const nodes = getEventConditionNodes(stop);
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
 * Makes playback pause at enabled breakpoints. If none is enabled, the check is removed, so
 * playback has no overhead. Further calls for the same session do nothing.
 */
export function watchBreakpoints({ session, controls, stores }: App): void {
  if (watched.has(session)) return;
  watched.add(session);
  stores.stops.setState({ list: BUILT_IN_BREAKPOINTS });
  let cache: {
    readonly revision: number;
    readonly list: unknown;
    stops: readonly EventCondition[];
  } | null = null;
  const stops = (): readonly EventCondition[] => {
    const { list } = stores.stops.getState();
    if (cache?.list !== list || cache.revision !== session.revision) {
      cache = { list, revision: session.revision, stops: getActiveConditions(session, list) };
    }
    return cache.stops;
  };
  const onMet = ({ condition }: EventConditionMatch): void => {
    stores.time.setState({
      stopped: {
        ...getBreakpointLabel(condition),
        event: session.playhead.event,
        revision: session.revision,
      },
    });
    controls.pause();
  };
  const gate = createBreakpointChecker({ session, getBreakpoints: stops, onHit: onMet });
  const updateGate = (): void => {
    const isOn = stores.stops.getState().list.some(({ on }) => on);
    if (isOn !== (stores.time.getState().gate !== null)) {
      stores.time.setState({ gate: isOn ? gate : null });
    }
  };
  updateGate();
  stores.stops.subscribe(updateGate);
}
