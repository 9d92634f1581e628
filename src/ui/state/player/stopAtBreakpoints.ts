/**
 * Advances the playhead like `Session.advanceTo`, but stops at the first event that hits a
 * breakpoint. Each event is simulated and checked once, before the playhead reaches it, so
 * breakpoints work at any speed.
 */
import type { Micros } from '../../../engine/protocol';
import type {
  EventCondition,
  EventConditionMatch,
} from '../../../session/goals/findMatchingEvents';
import { findFirstMatchingEvent } from '../../../session/goals/findMatchingEvents';
import { EVENT_CONDITIONS } from '../../../session/goals/eventConditionKinds';
import type { Session } from '../../../session/types';

/** Events are simulated in batches of this size when a condition is expensive to check. */
const EXPENSIVE_CHECK_BATCH_SIZE = 16;

export interface BreakpointCheckerOptions {
  readonly session: Session;
  /** Returns the enabled breakpoints that apply to this run. */
  readonly getBreakpoints: () => readonly EventCondition[];
  /** Called once the playhead is just after the matching event. */
  readonly onHit: (met: EventConditionMatch) => void;
}

export function createBreakpointChecker({
  session,
  getBreakpoints,
  onHit,
}: BreakpointCheckerOptions): Pick<Session, 'advanceTo'> {
  return {
    advanceTo(us: Micros, eventsMax: number): boolean {
      const conditions = getBreakpoints();
      const batchSize = conditions.some(({ when }) => EVENT_CONDITIONS[when].isExpensive)
        ? EXPENSIVE_CHECK_BATCH_SIZE
        : 1;
      const last = session.playhead.event + Math.max(0, eventsMax);
      let checkedUpTo = session.playhead.event;
      for (let hasReachedTarget = false; ;) {
        const end = Math.min(last, session.trace.countAt(us));
        const met = findFirstMatchingEvent(session, conditions, checkedUpTo, end);
        if (met !== null) {
          session.seekEvent(met.event + 1);
          onHit(met);
          return false;
        }
        checkedUpTo = Math.max(checkedUpTo, end);
        if (hasReachedTarget || checkedUpTo >= last) return session.advanceTo(us, eventsMax);
        hasReachedTarget = session.computeTo(us, Math.min(batchSize, last - checkedUpTo));
      }
    },
  };
}
