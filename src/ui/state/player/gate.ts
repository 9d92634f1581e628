/**
 * Advances the playhead like `Session.advanceTo`, but stops at the first event that hits a
 * breakpoint. Each event is simulated and checked once, before the playhead reaches it, so
 * breakpoints work at any speed.
 */
import type { Micros } from '../../../engine/protocol';
import type { Condition, Met } from '../../../session/conditions';
import { firstMet } from '../../../session/conditions';
import { INSTANTS } from '../../../session/instants';
import type { Session } from '../../../session/types';

/** Events are simulated in batches of this size when a condition is expensive to check. */
const STRIDE = 16;

export interface GatePorts {
  readonly session: Session;
  /** Returns the enabled breakpoints that apply to this run. */
  readonly stops: () => readonly Condition[];
  /** Called once the playhead is just after the matching event. */
  readonly onMet: (met: Met) => void;
}

export function createGate({ session, stops, onMet }: GatePorts): Pick<Session, 'advanceTo'> {
  return {
    advanceTo(us: Micros, eventsMax: number): boolean {
      const wanted = stops();
      const stride = wanted.some(({ when }) => INSTANTS[when].dear) ? STRIDE : 1;
      const last = session.playhead.event + Math.max(0, eventsMax);
      let seen = session.playhead.event;
      for (let isThere = false; ;) {
        const end = Math.min(last, session.trace.countAt(us));
        const met = firstMet(session, wanted, seen, end);
        if (met !== null) {
          session.seekEvent(met.event + 1);
          onMet(met);
          return false;
        }
        seen = Math.max(seen, end);
        if (isThere || seen >= last) return session.advanceTo(us, eventsMax);
        isThere = session.computeTo(us, Math.min(stride, last - seen));
      }
    },
  };
}
