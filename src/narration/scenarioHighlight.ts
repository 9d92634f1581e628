/**
 * Adds a scenario's highlight (the event that it is meant to demonstrate) to the list of key
 * events. Loaded only once a scenario that can have a highlight is opened.
 */
import type { TranslatablePhrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { KEY_EVENT_KINDS } from './keyEvent';
import type { KeyEvent } from './keyEvent';
import { getKeyEvents, scenarioHighlightHooks, HIGHLIGHT_PHRASE_KEY } from './keyEventList';
import { describeEvent } from './stepCaptions';

/**
 * Returns true if a manual command took effect by this event, in which case the scenario's text may
 * no longer be accurate.
 */
function wasChangedByUser({ commands }: RunView, event: number): boolean {
  return commands.some(
    ({ origin, outcome }) =>
      origin === 'hand' && outcome?.effect === 'done' && outcome.event <= event,
  );
}

/**
 * Creates the key event for the moment that the scenario demonstrates. If an existing key event
 * (`host`) covers that moment, the new one replaces it.
 */
function createHighlightKeyEvent(
  run: RunView,
  event: number,
  host: KeyEvent | undefined,
): KeyEvent {
  const { trace, world, scenario } = run;
  const say = wasChangedByUser(run, event) ? undefined : scenario.point?.say;
  const sentence: TranslatablePhrase | null =
    say === undefined ? null : { key: HIGHLIGHT_PHRASE_KEY, values: { say } };
  const { priority } = KEY_EVENT_KINDS.point;
  if (host !== undefined) {
    return {
      ...host,
      phrase: sentence ?? host.phrase,
      priority: Math.max(host.priority, priority),
    };
  }
  const node = world.ids[trace.actorOf(event)] ?? null;
  return {
    kind: 'point',
    event,
    until: event + 1,
    us: trace.timeUs(event),
    priority,
    node,
    nodes: node === null ? [] : [node],
    phrase: sentence ?? describeEvent(run, event),
  };
}

/** The last result, cached so that an unchanged highlight keeps its object identity. */
interface HighlightCache {
  readonly revision: number;
  readonly event: number;
  readonly host: KeyEvent | undefined;
  readonly keyEvent: KeyEvent;
  readonly among: readonly KeyEvent[];
  readonly keyEvents: readonly KeyEvent[];
}

/**
 * Enables captions for the event that each scenario demonstrates. `findHighlightEvent` returns that
 * event's index in a run, or -1 if it has not happened.
 */
export function enableScenarioHighlights(findHighlightEvent: (run: RunView) => number): void {
  scenarioHighlightHooks.getPhrase = (run, events) =>
    getKeyEvents(run).all.find(
      ({ until, phrase }) => until === events && phrase.key === HIGHLIGHT_PHRASE_KEY,
    )?.phrase;
  const caches = new WeakMap<RunView, HighlightCache>();
  scenarioHighlightHooks.findReached = (run, from, to) => {
    // Getting the key events also refreshes the cached highlight.
    if (getKeyEvents(run).all.length === 0) return null;
    const keyEvent = caches.get(run)?.keyEvent;
    const isReached =
      keyEvent?.phrase.key === HIGHLIGHT_PHRASE_KEY &&
      keyEvent.until > from &&
      keyEvent.until <= to;
    return isReached ? keyEvent.until : null;
  };
  scenarioHighlightHooks.mark = (run, among) => {
    const event = findHighlightEvent(run);
    if (event < 0) {
      // Drop the cached highlight, which may belong to an earlier scenario or an earlier version of
      // this run.
      caches.delete(run);
      return among;
    }
    const { revision } = run;
    const cached = caches.get(run);
    const isSame = cached?.revision === revision && cached.event === event;
    if (isSame && cached.among === among) return cached.keyEvents;
    const at = among.findIndex(
      (keyEvent) => keyEvent.kind !== 'broken' && keyEvent.event <= event && event < keyEvent.until,
    );
    const host = among[at];
    const keyEvent =
      isSame && cached.host === host ? cached.keyEvent : createHighlightKeyEvent(run, event, host);
    const next = among.findIndex((one) => one.event > event);
    const insertAt = next < 0 ? among.length : next;
    const keyEvents =
      host === undefined ? among.toSpliced(insertAt, 0, keyEvent) : among.with(at, keyEvent);
    caches.set(run, { revision, event, host, keyEvent, among, keyEvents });
    return keyEvents;
  };
}
