/** Selects the events that steps tell. The others are routine, or lost or queued messages. */
import type { RunView } from '../../session/types';
import { getKeyEvents } from '../key-events/keyEventList';
import { KEY_EVENT_KINDS } from '../key-events/keyEvent';
import { isUnusedReply } from '../key-events/notableEvents';
import { listStops } from '../pacing/presentationStops';
import { hasRounds } from '../rounds/rounds';
import { createEventCache } from './eventCache';

const isUnused = createEventCache(isUnusedReply);

/** A forced timeout and a request count once, as the event that they cause. */
function isToldByItsEffect({ trace, commands }: RunView, event: number): boolean {
  const record = commands[trace.event(event).command ?? -1];
  return record?.outcome?.effect === 'done' && ['timeout', 'request'].includes(record.command.do);
}

/** True if a violation or the scenario's highlight ends at the event. */
const isHeadline = (run: RunView, event: number): boolean =>
  getKeyEvents(run).all.some(
    ({ until, priority }) => until === event + 1 && priority >= KEY_EVENT_KINDS.point.priority,
  );

/** Returns the nearest event that tells something new, starting at `from` in the direction `by`, or -1. */
function findNews(run: RunView, from: number, by: 1 | -1): number {
  const stops = hasRounds(run) ? [] : listStops(run);
  const stop =
    by > 0
      ? stops.find(({ event }) => event > from)
      : stops.findLast(({ event }) => event <= from + 1);
  return stop === undefined ? -1 : stop.event - 1;
}

function isStepEvent(run: RunView, event: number, isNews: boolean): boolean {
  const kind = run.trace.kind(event);
  if (kind === 'drop' || kind === 'arrive') return isNews && isHeadline(run, event);
  if (kind === 'command') return !isToldByItsEffect(run, event);
  return isNews || !isUnused(run, event);
}

/** Returns the nearest event of a step, starting at `from` in the direction `by`, or -1. */
export function findStepEvent(run: RunView, from: number, by: 1 | -1): number {
  for (let at = from; ;) {
    const news = findNews(run, at, by);
    const found = [run.trace.findNotable(at, by), news].filter((event) => event >= 0);
    if (found.length === 0) return -1;
    const event = by > 0 ? Math.min(...found) : Math.max(...found);
    if (isStepEvent(run, event, event === news)) return event;
    at = event + by;
  }
}
