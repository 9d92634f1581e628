/** What a person does on the timeline, by name: pointer, keys, list and buttons call these. */
import { selectMessage } from '../../state/stores/selectionStore';
import type { App } from '../../state/context/app';
import type { TimelineDriver } from './driver';

/** Goes to an event and lights up what led to it and what it led to. */
export function chooseEvent(app: App, driver: TimelineDriver, event: number, lane: number): void {
  const place = { event, lane };
  app.stores.selection.setState({ message: null });
  app.stores.timeline.setState({ event: place, cursor: place, following: null });
  app.controls.seekEvent(event + 1);
  driver.reveal(event);
}

/** Picks a message out; its line and its fields are shown. */
export function chooseMessage(app: App, sent: number): void {
  app.stores.timeline.setState({ event: null, following: null });
  selectMessage(app.stores.selection, sent);
  app.frames.invalidate();
}

/** Lets go of one thing at a time; false if there was nothing. */
export function letGo(app: App): boolean {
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

/** Plays from the sending of a message to its end, and stops there. */
export function followMessage({ session, controls, stores }: App, sent: number): void {
  controls.seekEvent(session.trace.sent(sent).sentBy + 1);
  selectMessage(stores.selection, sent);
  controls.play();
  if (stores.player.getState().playing) stores.timeline.setState({ following: sent });
}

/** The lane on which an event is shown; null for one that touched no node. */
export function laneOf(driver: TimelineDriver, event: number): number | null {
  const { index } = driver;
  const { trace } = index.run;
  if (trace.kind(event) === 'command') return index.targetsOf(event)[0] ?? null;
  return trace.actorOf(event);
}
