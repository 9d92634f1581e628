/**
 * Runs the pending event that the user chose, and pauses right after it. Loaded with the "What
 * happens next?" panel.
 */
import type { HeldEventToRelease, Micros, PendingEvent } from '../../../engine/protocol';
import type { Session } from '../../../session/types';
import { showNotice } from '../stores/noticeStore';
import type { App } from '../context/appContext';

/** Converts a pending event to the fields that identify it in a `choose` command. */
export function toChosenEvent({ trace }: Session, pending: PendingEvent): HeldEventToRelease {
  switch (pending.what) {
    case 'message': {
      const { name, sent } = pending.flight;
      return { message: name, type: trace.sent(sent).type };
    }
    case 'timer': {
      const { name, key } = pending.timer;
      return { node: pending.node, timer: name, ...(key !== '' && { key }) };
    }
    case 'write':
      return { node: pending.node, write: true };
  }
}

/** True if the event just before the playhead is the one that was chosen. */
function isLastEventChosen(session: Session, pending: PendingEvent): boolean {
  const { trace, world } = session;
  const last = session.playhead.event - 1;
  if (pending.what === 'message') return trace.messageOf(last) === pending.flight.sent;
  if (world.ids[trace.actorOf(last)] !== pending.node) return false;
  const kind = trace.kind(last);
  if (pending.what === 'write') return kind === 'written';
  const { timer } = trace.event(last);
  return kind === 'timer' && timer?.name === pending.timer.name && timer.key === pending.timer.key;
}

/** Limits how many events that are not on hold may run before the chosen one. */
const MAX_PRECEDING_EVENTS = 20_000;

/**
 * Advances the run to just after the chosen event. Returns the number of other events that ran
 * first because they were due earlier and not on hold, or null if one of them canceled the chosen
 * event.
 */
export function runToChosenEvent(session: Session, pending: PendingEvent): number | null {
  const untilUs: Micros = Math.max(session.playhead.us, pending.dueUs);
  for (let before = 0; before < MAX_PRECEDING_EVENTS; before++) {
    const { event } = session.playhead;
    if (!session.stepForward()) return null;
    if (session.playhead.us > untilUs) {
      session.seekEvent(event);
      return null;
    }
    if (isLastEventChosen(session, pending)) return before;
  }
  return null;
}

/**
 * Runs one pending event. Notifies the user if other events ran first or the event was canceled.
 */
export function chooseNextEvent({ session, controls, stores }: App, pending: PendingEvent): void {
  stores.player.setState({ playing: false });
  let before: number | null = 0;
  controls.act({ do: 'choose', ...toChosenEvent(session, pending) }, () => {
    before = runToChosenEvent(session, pending);
  });
  if (before === null)
    showNotice({ key: 'choosing.neverCame', values: {}, tone: 'info', way: null });
  else if (before > 0) {
    showNotice({ key: 'choosing.wentFirst', values: { count: before }, tone: 'info', way: null });
  }
}
