/** Finds the event that set a timer, for the card and for figures. It reads nothing after the timer fires. */
import type { RunView } from '../../session/types';
import { createEventCache } from './eventCache';
import { isDeadlineEvent } from './isDeadlineEvent';

export interface TimerSetter {
  readonly event: number;
  /** The time to which a handler set the timer. The `detect` command's step lists no effects, so it has none. */
  readonly timerUs?: number;
}

/** A suspended timer counts as set later than it was, so the search goes on for this many of the node's events. */
const MAX_LOOKBACK_STEPS = 64;
const MAX_LOOKBACK_EVENTS = 4000;

/** Returns null if the timer ran from the start. */
export const findTimerSetter: (run: RunView, fired: number) => TimerSetter | null =
  createEventCache((run, fired) => {
    const { trace } = run;
    const { actor, timer } = trace.event(fired);
    if (actor === null || timer === null) return null;
    const isSame = (one: { readonly name: string; readonly key: string }): boolean =>
      one.name === timer.name && one.key === timer.key;
    const findSetUs = (before: number): number | undefined =>
      before === 0
        ? undefined
        : run
            .step(before - 1)
            .world.node(actor)
            .timers.find((one) => one.part === timer.part && isSame(one))?.setUs;
    const setUs = findSetUs(fired);
    if (setUs === undefined) return null;
    const last = Math.min(fired, trace.countAt(setUs)) - 1;
    let inspected = 0;
    for (let event = last; event >= Math.max(0, last - MAX_LOOKBACK_EVENTS); event--) {
      const { kind, command } = trace.event(event);
      const isDetect = kind === 'command' && run.commands[command ?? -1]?.command.do === 'detect';
      if (isDetect && findSetUs(event) === undefined) return { event };
      if (trace.actorOf(event) !== trace.actorOf(fired) || ['drop', 'arrive'].includes(kind))
        continue;
      if (++inspected > MAX_LOOKBACK_STEPS) break;
      const set = run.step(event).effects.findLast((one) => one.do === 'setTimer' && isSame(one));
      if (set?.do !== 'setTimer') continue;
      // A timer that lets simultaneous messages go first sets itself again, for no time.
      return isDeadlineEvent(run, event) ? findTimerSetter(run, event) : { event, timerUs: set.us };
    }
    return null;
  });
