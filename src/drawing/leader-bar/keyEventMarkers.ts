/**
 * Converts each key event of a run, such as a crash or an election, into a marker for the leader
 * bar.
 */
import { getStatusAfter } from '../../measure/statusHistory';
import { KEY_EVENT_KINDS, isEventSymbolAlwaysShown } from '../../narration/key-events/keyEvent';
import type { KeyEvent } from '../../narration/key-events/keyEvent';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import type { RunView } from '../../session/types';
import type { KeyEventMarker } from './leaderBarTypes';

const markersByList = new WeakMap<readonly KeyEvent[], readonly KeyEventMarker[]>();

/**
 * Caches the marker for each key event. Key events are immutable, so only new events need new
 * markers.
 */
const markerByEvent = new WeakMap<KeyEvent, KeyEventMarker>();

/**
 * Returns the markers for the run so far. The array keeps its identity until a key event is added.
 */
export function getKeyEventMarkers(run: RunView): readonly KeyEventMarker[] {
  const keyEvents = getKeyEvents(run).all;
  let marks = markersByList.get(keyEvents);
  if (marks === undefined)
    markersByList.set(keyEvents, (marks = keyEvents.map((one) => toMarker(run, one))));
  return marks;
}

function toMarker({ statusChanges }: RunView, keyEvent: KeyEvent): KeyEventMarker {
  let marker = markerByEvent.get(keyEvent);
  if (marker === undefined) {
    const { us, until, phrase } = keyEvent;
    const { symbol } = KEY_EVENT_KINDS[keyEvent.kind];
    // A stale leader is no alarm.
    const isHarmless =
      keyEvent.kind === 'twoLeaders' &&
      getStatusAfter(statusChanges, until).conflicting.length === 0;
    marker = {
      kind: isHarmless ? 'other' : symbol,
      eventKind: keyEvent.isExpected ? 'expected' : keyEvent.kind,
      us,
      event: until,
      always: isEventSymbolAlwaysShown(keyEvent),
      phrase,
    };
    markerByEvent.set(keyEvent, marker);
  }
  return marker;
}
