/**
 * Engine self-checks: events occur in time order (E1), and FIFO links deliver messages in the order
 * sent (E6).
 */
import type { Step } from '../../engine/protocol';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../rewindableState';
import type { Violation, Property } from '../types';
import { createInboxTracker } from './pendingSendLog';
import { createLinkSettingsTracker } from './linkSettingsTracker';

export const monotonicTimeProperty: Property = {
  id: 'E1',
  kind: 'MUST',
  claim:
    'Time never moves backward, events are numbered consecutively, and simultaneous events occur in the order they were scheduled, unless the user reorders them.',
  assumes: '',
  source: 'the engine: one queue ordered by time and sequence number',
  start: () => {
    const lastEvent = createRewindableValue(-1);
    const lastSent = createRewindableValue(-1);
    const lastUs = createRewindableValue(0);
    const waiting = createInboxTracker();
    return createStatefulChecker([waiting.memory, lastEvent, lastSent, lastUs], {
      see: (step) => {
        const { number, us, kind, message } = step.event;
        const beforeUs = lastUs.now;
        const wanted = lastEvent.now + 1;
        const isDirect =
          kind === 'deliver' && message !== null && !step.byHand && !waiting.has(message);
        const earlier = us === beforeUs ? lastSent.now : -1;
        waiting.note(step);
        lastEvent.now = number;
        lastUs.now = us;
        lastSent.now = isDirect ? message : earlier;
        if (us < beforeUs) {
          return createViolation(step, `time moved backward from ${beforeUs} to ${us} µs`, []);
        }
        if (number !== wanted) {
          return createViolation(
            step,
            `event ${number} occurred when event ${wanted} was expected`,
            [],
          );
        }
        if (isDirect && message >= 0 && message < earlier) {
          const why = `message ${message} was handled after message ${earlier}, which was due at the same instant but scheduled later`;
          return createViolation(step, why, []);
        }
        return null;
      },
    });
  },
};

export const fifoDeliveryOrderProperty: Property = {
  id: 'E6',
  kind: 'MUST',
  claim:
    'A FIFO link delivers messages in the order they were sent, except for messages that the user has manipulated.',
  assumes: '',
  source: 'the engine: FIFO links',
  start: (run) => {
    /** The index of the most recently sent message that each link has delivered. */
    const latest = createRewindableMap<number, number>();
    const rules = createLinkSettingsTracker(run);
    const checkOrder = (step: Step): Violation | null => {
      const { kind, message } = step.event;
      const { from, node } = step;
      if (kind !== 'deliver' || message === null || from === null || node === null) return null;
      // A message that the user sped up, delayed or released is exempt from FIFO order.
      if (message < 0 || step.byHand || !rules.keepsOrder(from, node, message)) return null;
      const { world } = step;
      const link = world.node(from).index * world.ids.length + world.node(node).index;
      const before = latest.get(link) ?? -1;
      if (message > before) {
        latest.set(link, message);
        return null;
      }
      const why = `message ${message} was delivered after message ${before} on the link ${from}>${node}`;
      return createViolation(step, why, [from, node]);
    };
    return createStatefulChecker([latest, ...rules.memory], {
      see: (step, facts) => {
        if (facts.length > 0) rules.see(step, facts);
        return checkOrder(step);
      },
    });
  },
};
