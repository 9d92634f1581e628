/**
 * Keyboard controls for the timeline: moving between events and nodes, zooming, panning and
 * clearing the selection.
 */
import type { KeyboardEvent } from 'react';
import {
  findNearestEventOnLane,
  findAdjacentEventOnLane,
} from '../../../drawing/timeline/timelineHitTest';
import type { App } from '../../state/context/appContext';
import {
  selectTimelineEvent,
  selectTimelineMessage,
  clearOneTimelineSelection,
} from './timelineActions';
import type { TimelineController } from './timelineController';
import type { TimelineLaneEvent } from '../../state/stores/timelineStore';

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

const ZOOM_FACTOR = 1.6;

/**
 * Returns the keyboard cursor. It starts at the first lane's event that is nearest to the playhead.
 */
function getCursor(app: App, driver: TimelineController): TimelineLaneEvent | null {
  const { cursor } = app.stores.timeline.getState();
  if (cursor !== null) return cursor;
  const event = findNearestEventOnLane(driver, app.session.playhead.us, 0);
  return event === null ? null : { lane: 0, event };
}

function getNextCursor(
  app: App,
  driver: TimelineController,
  key: string,
): TimelineLaneEvent | null {
  const from = getCursor(app, driver);
  if (from === null || app.stores.timeline.getState().cursor === null) return from;
  const { trace, world } = app.session;
  const { lane, event } = from;
  const along = (step: 1 | -1): TimelineLaneEvent => {
    const next = findAdjacentEventOnLane(driver, event, lane, step);
    return next === null ? from : { lane, event: next };
  };
  const across = (step: 1 | -1): TimelineLaneEvent => {
    const other = lane + step;
    if (other < 0 || other >= world.ids.length) return from;
    const near = findNearestEventOnLane(driver, trace.timeUs(event), other);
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
function getEventMessage(driver: TimelineController, event: number): number | null {
  const { index } = driver;
  const handled = index.run.trace.messageOf(event);
  if (handled >= 0) return handled;
  const first = index.firstSendOf(event);
  return index.sentBy[first] === event && first < index.sends ? first : null;
}

/** Keys that the timeline does not use fall through to the global shortcuts. */
export function handleTimelineKeyDown(
  event: KeyboardEvent,
  app: App,
  driver: TimelineController,
): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (handleKey(event, app, driver)) {
    event.preventDefault();
    event.stopPropagation();
  }
}

function handleKey(
  { key, shiftKey }: KeyboardEvent,
  app: App,
  driver: TimelineController,
): boolean {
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
      if (cursor !== null) selectTimelineEvent(app, driver, cursor.event, cursor.lane);
      return true;
    case 'm':
    case 'M': {
      const sent = cursor === null ? null : getEventMessage(driver, cursor.event);
      if (sent !== null) selectTimelineMessage(app, sent);
      return true;
    }
    case '+':
    case '=':
    case '-':
      driver.zoom(key === '-' ? ZOOM_FACTOR : 1 / ZOOM_FACTOR, null);
      return true;
    case 'Escape':
      return clearOneTimelineSelection(app);
    default:
      return false;
  }
}

function step(app: App, driver: TimelineController, key: string): boolean {
  const place = getNextCursor(app, driver, key);
  if (place === null) return true;
  app.stores.timeline.setState({ cursor: place });
  driver.reveal(place.event);
  return true;
}
