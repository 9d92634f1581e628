/** Timeline actions shared by the pointer, the keyboard, the event list and the buttons. */
import { selectMessage } from '../../state/stores/selectionStore';
import type { App } from '../../state/context/appContext';
import type { TimelineController } from './timelineController';

/** Seeks to an event and highlights its causes and effects. */
export function selectTimelineEvent(
  app: App,
  driver: TimelineController,
  event: number,
  lane: number,
): void {
  const place = { event, lane };
  app.stores.selection.setState({ message: null });
  app.stores.timeline.setState({ event: place, cursor: place, following: null });
  app.controls.seekEvent(event + 1);
  driver.reveal(event);
}

/** Highlights a message's line and shows its fields. */
export function selectTimelineMessage(app: App, sent: number): void {
  app.stores.timeline.setState({ event: null, following: null });
  selectMessage(app.stores.selection, sent);
  app.frames.invalidate();
}

/**
 * Clears one selection per call: first the event, then the message, then the keyboard cursor.
 * Returns false if nothing was selected.
 */
export function clearOneTimelineSelection(app: App): boolean {
  const { event, cursor, following } = app.stores.timeline.getState();
  const { message } = app.stores.selection.getState();
  if (event === null && cursor === null && message === null) return false;
  if (event !== null) app.stores.timeline.setState({ event: null });
  else if (message !== null) selectMessage(app.stores.selection, null);
  else app.stores.timeline.setState({ cursor: null });
  if (following !== null) app.stores.timeline.setState({ following: null });
  app.frames.invalidate();
  return true;
}

/** Plays from a message's send to its delivery or loss, and pauses there. */
export function playUntilMessageArrives({ session, controls, stores }: App, sent: number): void {
  controls.seekEvent(session.trace.sent(sent).sentBy + 1);
  selectMessage(stores.selection, sent);
  controls.play();
  if (stores.player.getState().playing) stores.timeline.setState({ following: sent });
}

/** Returns the timeline lane of the node that an event involves, or null if it involves no node. */
export function getEventTimelineLane(driver: TimelineController, event: number): number | null {
  const { index } = driver;
  const { trace } = index.run;
  if (trace.kind(event) === 'command') return index.targetsOf(event)[0] ?? null;
  return trace.actorOf(event);
}
