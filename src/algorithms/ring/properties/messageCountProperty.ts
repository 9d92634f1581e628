/** Property G4: the number of messages in a fault-free Chang-Roberts election. */
import type { RingParams } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
} from '../../../properties/rewindableState';
import type { Violation, Property } from '../../../properties/types';
import {
  RING_ASSUMPTIONS_TEXT,
  checkRingAssumptions,
  createRingElectionTracker,
} from './assumptionChecks';
import type { RingElectionTracker } from './assumptionChecks';

/** Inclusive bounds on a message count. */
type Bounds = readonly [least: number, most: number];

function checkBounds(
  step: Step,
  what: string,
  count: number,
  [min, max]: Bounds,
): Violation | null {
  if (count >= min && count <= max) return null;
  const expected = min === max ? `${min}` : `${min} to ${max}`;
  const unit = count === 1 ? what.replace('messages', 'message') : what;
  return createViolation(step, `the election took ${count} ${unit} instead of ${expected}`, []);
}

function checkCounts(
  step: Step,
  n: number,
  initiators: readonly NodeId[],
  tracker: RingElectionTracker,
): Violation | null {
  const { election, announced } = tracker.counts();
  if (initiators.length === n) {
    const bounds: Bounds = [2 * n - 1, (n * (n + 1)) / 2];
    return (
      checkBounds(step, 'ELECTION messages', election, bounds) ??
      checkBounds(step, 'ELECTED messages', announced, [n, n])
    );
  }
  return checkBounds(step, 'messages in total', election + announced, [2 * n, 3 * n - 1]);
}

export const ringMessageCountProperty: Property = {
  id: 'G4',
  kind: 'COUNT',
  claim:
    'On a ring of n nodes, an election with one initiator takes 2n to 3n - 1 messages. If all nodes are initiators, it takes at most n(n + 1)/2 + n.',
  assumes: `${RING_ASSUMPTIONS_TEXT} Messages are not reordered.`,
  source:
    'Chang, Roberts 1979; Coulouris et al., ring-based election: 3n - 1 messages in the worst case',
  start: (run) => {
    const { variant } = run.params as RingParams;
    const n = run.candidates.length;
    const tracker = createRingElectionTracker(run.candidates);
    const done = createRewindableMap<'counted', boolean>();
    const isCounted = variant === 'chang-roberts' && n > 1;
    return createStatefulChecker([...tracker.memory, done], {
      see: (step) => {
        tracker.see(step);
        const initiators = tracker.initiators();
        if (!isCounted || initiators.length === 0 || !tracker.isOver(step.world)) return null;
        // The message count bounds apply only to a single election with all nodes up, started by
        // one node or by all of them.
        const hasBounds =
          !tracker.hasOverlap() &&
          (initiators.length === 1 || initiators.length === n) &&
          run.candidates.every((id) => step.world.node(id).up);
        const countViolation = hasBounds ? checkCounts(step, n, initiators, tracker) : null;
        if (hasBounds) done.set('counted', true);
        tracker.reset();
        return countViolation;
      },
      assumed: (faultStats, world) => {
        const assumed = checkRingAssumptions(run, faultStats, world, tracker);
        if (!assumed.held || faultStats.reordered === 0) return assumed;
        return { held: false, why: 'messages were reordered' };
      },
      occurred: () => done.get('counted') === true,
    });
  },
};
