/**
 * The liveness property for coordination services: while the service is available, a leader exists
 * within a time limit after the last fault or lost message. It tolerates lasting faults that leave
 * the service available, and it checks only the current state.
 */
import { explainForAnyParams, listParamSets } from '../paramHistory';
import type { Micros, NodeId, WorldView } from '../../engine/protocol';
import { defineProperty } from '../defineProperty';
import { isMessageLossStep } from '../livenessConditionHelpers';
import { createRewindableValue } from '../rewindableState';
import type { FaultStats, Property } from '../types';

/** `P` is the type of the algorithm's resolved parameters. */
interface FailoverOptions<P> extends Pick<Property, 'id' | 'claim' | 'assumes' | 'source'> {
  /** Explains why no leader can be expected in this state; returns '' if one can. */
  readonly findAvailabilityProblem: (world: WorldView, candidates: readonly NodeId[]) => string;
  /** Names a timing assumption that the run did not meet; returns '' if it met them all. */
  readonly findTimingProblem: (params: P, faultStats: FaultStats) => string;
  readonly getTimeLimitUs: (params: P, faultStats: FaultStats) => Micros;
  readonly formatViolation: (leaderlessMs: number) => string;
  /**
   * Replaces the texts that explain that the user is holding events back, or has scheduled events
   * manually.
   */
  readonly manualControlTexts?: typeof MANUAL_CONTROL_TEXTS;
}

const MANUAL_CONTROL_TEXTS = {
  holding: 'events are being held for manual delivery',
  scheduled: 'messages or timers were controlled manually',
};

export function createFailoverProperty<P extends object>({
  findAvailabilityProblem,
  findTimingProblem,
  getTimeLimitUs,
  formatViolation,
  manualControlTexts = MANUAL_CONTROL_TEXTS,
  ...description
}: FailoverOptions<P>): Property {
  return defineProperty({
    ...description,
    kind: 'IF',
    liveness: true,
    memory: ({ candidates }) => ({ candidates, lastLossUs: createRewindableValue<Micros>(0) }),
    holds(step, { lastLossUs }) {
      if (isMessageLossStep(step)) lastLossUs.now = step.event.us;
      return true;
    },
    judge({ candidates, lastLossUs }, world, faultStats) {
      if (world.leaderships.length > 0 || findAvailabilityProblem(world, candidates) !== '')
        return null;
      const waitedUs = world.us - Math.max(faultStats.lastFaultUs ?? 0, lastLossUs.now);
      if (listParamSets<P>(world).some((one) => waitedUs <= getTimeLimitUs(one, faultStats)))
        return null;
      const why = formatViolation(waitedUs / 1000);
      return { event: world.events - 1, us: world.us, why, nodes: [] };
    },
    findUnmetAssumption: ({ candidates }, faultStats, world) =>
      findAvailabilityProblem(world, candidates) ||
      (world.holding.length > 0 ? manualControlTexts.holding : '') ||
      (faultStats.byHand > 0 ? manualControlTexts.scheduled : '') ||
      explainForAnyParams(listParamSets<P>(world), (one) => findTimingProblem(one, faultStats)),
    remark: ({ candidates }, world) => findAvailabilityProblem(world, candidates),
  });
}
