/**
 * Adds a scenario's highlight (the event that it is meant to demonstrate) to the list of key
 * events. Loaded only once a scenario that can have a highlight is opened.
 */
import type { TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { KEY_EVENT_KINDS } from './keyEvent';
import type { KeyEvent } from './keyEvent';
import { getKeyEvents, scenarioHighlightHooks, HIGHLIGHT_PHRASE_KEY } from './keyEventList';
import { describeEvent } from '../captions/stepCaptions';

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
  say: string | undefined,
): KeyEvent {
  const { trace, world } = run;
  const sentence: TranslatablePhrase | null =
    say === undefined || wasChangedByUser(run, event)
      ? null
      : { key: HIGHLIGHT_PHRASE_KEY, values: { say } };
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

/** Returns the first highlight with the scenario's own caption that ends in (from, to]. */
const findCaptioned = (run: RunView, from: number, to: number): KeyEvent | undefined =>
  run.scenario.point &&
  getKeyEvents(run).all.find(
    ({ until, phrase }) => until > from && until <= to && phrase.key === HIGHLIGHT_PHRASE_KEY,
  );

/**
 * Enables captions for the event that each scenario demonstrates, and for its steps.
 * `findHighlightEvent` returns such an event's index in a run, or -1 if it has not happened.
 */
export function enableScenarioHighlights(
  findHighlightEvent: (run: RunView, step: number) => number,
): void {
  scenarioHighlightHooks.getPhrase = (run, events) =>
    findCaptioned(run, events - 1, events)?.phrase;
  scenarioHighlightHooks.findReached = (run, from, to) =>
    findCaptioned(run, from, to)?.until ?? null;
  const cachesByRun = new WeakMap<RunView, HighlightCache[]>();
  scenarioHighlightHooks.mark = (run, unmarked) => {
    const { revision, scenario } = run;
    const caches = cachesByRun.get(run) ?? [];
    cachesByRun.set(run, caches);
    // The highlight itself is marked last, so that it wins a key event that it shares with a step.
    return [scenario.point, ...(scenario.point?.steps ?? [])].reduceRight((among, point, step) => {
      const event = findHighlightEvent(run, step);
      if (event < 0) return among;
      const cached = caches[step];
      const isSame = cached?.revision === revision && cached.event === event;
      if (isSame && cached.among === among) return cached.keyEvents;
      const at = among.findIndex(
        (keyEvent) =>
          keyEvent.kind !== 'broken' && keyEvent.event <= event && event < keyEvent.until,
      );
      const host = among[at];
      const keyEvent =
        isSame && cached.host === host
          ? cached.keyEvent
          : createHighlightKeyEvent(run, event, host, point?.say);
      const next = among.findIndex((one) => one.event > event);
      const insertAt = next < 0 ? among.length : next;
      const keyEvents =
        host === undefined ? among.toSpliced(insertAt, 0, keyEvent) : among.with(at, keyEvent);
      caches[step] = { revision, event, host, keyEvent, among, keyEvents };
      return keyEvents;
    }, unmarked);
  };
}
