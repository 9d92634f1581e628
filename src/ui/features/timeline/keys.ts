/**
 * Keyboard controls for the timeline: moving between events and nodes, zooming, panning and
 * clearing the selection.
 */
import type { KeyboardEvent } from 'react';
import { nearestOnLane, nextOnLane } from '../../../scene/timeline/hit';
import type { App } from '../../state/context/app';
import { chooseEvent, chooseMessage, letGo } from './acts';
import type { TimelineDriver } from './driver';
import type { Place } from '../../state/stores/timelineStore';

/** The timeline's entries in the Shortcuts dialog. */
export const TIMELINE_KEYS = [
  { id: 'timelineAlong', shown: '← →', words: 'Previous or next event on the same node' },
  { id: 'timelineAcross', shown: '↑ ↓', words: 'Previous or next node' },
  {
    id: 'timelineGo',
    shown: 'Enter',
    words: 'Go to the event and highlight its causes and effects',
  },
  { id: 'timelineMessage', shown: 'M', words: 'Select the event’s message' },
  { id: 'timelineZoom', shown: '+ −', words: 'Zoom in and out' },
  {
    id: 'timelinePan',
    shown: 'Shift ← →',
    words: 'Pan the timeline (Page Up and Page Down pan by half a screen)',
  },
  { id: 'timelineLetGo', shown: 'Esc', words: 'Clear the selection' },
] as const;

const ZOOM = 1.6;

/**
 * Before the first key press, the cursor is the event on the first lane that is nearest to the
 * playhead.
 */
function here(app: App, driver: TimelineDriver): Place | null {
  const { cursor } = app.stores.timeline.getState();
  if (cursor !== null) return cursor;
  const event = nearestOnLane(driver, app.session.playhead.us, 0);
  return event === null ? null : { lane: 0, event };
}

function moved(app: App, driver: TimelineDriver, key: string): Place | null {
  const from = here(app, driver);
  if (from === null || app.stores.timeline.getState().cursor === null) return from;
  const { trace, world } = app.session;
  const { lane, event } = from;
  const along = (step: 1 | -1): Place => {
    const next = nextOnLane(driver, event, lane, step);
    return next === null ? from : { lane, event: next };
  };
  const across = (step: 1 | -1): Place => {
    const other = lane + step;
    if (other < 0 || other >= world.ids.length) return from;
    const near = nearestOnLane(driver, trace.timeUs(event), other);
    return near === null ? from : { lane: other, event: near };
  };
  switch (key) {
    case 'ArrowLeft':
      return along(-1);
    case 'ArrowRight':
      return along(1);
    case 'ArrowUp':
      return across(-1);
    default:
      return across(1);
  }
}

/** Returns the message that an event handled, or else the first one it sent. */
function messageOf(driver: TimelineDriver, event: number): number | null {
  const { index } = driver;
  const handled = index.run.trace.messageOf(event);
  if (handled >= 0) return handled;
  const first = index.firstSendOf(event);
  return index.sentBy[first] === event && first < index.sends ? first : null;
}

/** Keys that the timeline does not use fall through to the global shortcuts. */
export function onTimelineKey(event: KeyboardEvent, app: App, driver: TimelineDriver): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (act(event, app, driver)) {
    event.preventDefault();
    event.stopPropagation();
  }
}

function act({ key, shiftKey }: KeyboardEvent, app: App, driver: TimelineDriver): boolean {
  const { cursor } = app.stores.timeline.getState();
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowRight':
      if (shiftKey) {
        driver.pan(key === 'ArrowLeft' ? -0.1 : 0.1);
        return true;
      }
      return step(app, driver, key);
    case 'ArrowUp':
    case 'ArrowDown':
      return step(app, driver, key);
    case 'PageUp':
    case 'PageDown':
      driver.pan(key === 'PageUp' ? -0.5 : 0.5);
      return true;
    case 'Enter':
      if (cursor !== null) chooseEvent(app, driver, cursor.event, cursor.lane);
      return true;
    case 'm':
    case 'M': {
      const sent = cursor === null ? null : messageOf(driver, cursor.event);
      if (sent !== null) chooseMessage(app, sent);
      return true;
    }
    case '+':
    case '=':
    case '-':
      driver.zoom(key === '-' ? ZOOM : 1 / ZOOM, null);
      return true;
    case 'Escape':
      return letGo(app);
    default:
      return false;
  }
}

function step(app: App, driver: TimelineDriver, key: string): boolean {
  const place = moved(app, driver, key);
  if (place === null) return true;
  app.stores.timeline.setState({ cursor: place });
  driver.reveal(place.event);
  return true;
}
