/**
 * Finds the events that are not routine by their messages, but change no role or belief and tell nothing.
 * They fold into bands, and automatic playback does not slow down for what they send.
 */
import type { RunView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { hasRounds } from '../rounds/rounds';
import { getRunHistory } from '../runHistoryIndex';
import { createEventCache } from './eventCache';
import { identify } from './identifySentence';
import { describeTraffic } from './traffic';

/** The search for an earlier attempt passes at most this many notable events. */
const MAX_SEARCHED_EVENTS = 200;

const getSentence = createEventCache((run, event) => identify(run, describeEvent(run, event)));

/** True if the node did and said the same in an earlier exchange, and no fact has been recorded since. */
function isRetry(run: RunView, event: number): boolean {
  const { trace } = run;
  const history = getRunHistory(run);
  const traffic = describeTraffic(run, event);
  let other = event;
  for (let left = MAX_SEARCHED_EVENTS; left > 0; left--) {
    other = trace.findNotable(other - 1, -1);
    if (other < 0 || history.hasFacts(other)) return false;
    const isSame =
      trace.actorOf(other) === trace.actorOf(event) &&
      trace.timeUs(event) - trace.timeUs(other) > 2 * run.delayUs.max &&
      describeTraffic(run, other) === traffic;
    if (isSame) return getSentence(run, other) === getSentence(run, event);
  }
  return false;
}

/** True if the event ends an exchange that the nodes began when they started, and the first leader is already gone. */
function isLeftOverFromStart({ trace, statusChanges }: RunView, event: number): boolean {
  const loss = statusChanges.find(
    ({ working }, at) => working === null && (statusChanges[at - 1]?.working ?? null) !== null,
  );
  if (loss === undefined || event < loss.event) return false;
  let cause = event;
  while (trace.messageOf(cause) >= 0) cause = trace.sent(trace.messageOf(cause)).sentBy;
  return trace.kind(cause) === 'start';
}

/** An exercise counts every message, and a program's retry may be its bug. */
export const isFoldedEvent = createEventCache((run, event): boolean => {
  const kind = run.trace.kind(event);
  if ((kind !== 'deliver' && kind !== 'timer') || getRunHistory(run).hasFacts(event)) return false;
  if (hasRounds(run) || run.algorithm.program !== undefined) return false;
  return isLeftOverFromStart(run, event) || isRetry(run, event);
});
