/**
 * Checks that there are never two leaseholders. Property PL1 counts nodes whose lease timer is
 * still running. PL2 counts nodes that believe they hold the lease, which a paused node may do
 * after its lease expires.
 */
import type { LeaseParams } from '../../protocol/types';
import type { Fact, NodeId } from '../../../../engine/protocol';
import { formatClause } from '../../../../lib/nodeNames';
import {
  createViolation,
  createRewindableValue,
  createStatefulChecker,
} from '../../../../properties/rewindableState';
import type { Violation, Property } from '../../../../properties/types';
import {
  LEASE_ASSUMPTIONS_TEXT,
  evaluateLeaseAssumptions,
  createLeaseAssumptionTracker,
} from './assumptionTracker';
import {
  usToMs,
  restrictToLeaseVariant,
  findRunningLeaseTimer,
  getLeaseNodeTransition,
} from './stateAccessors';
import { describeLongestPause } from '../../../../properties/describeFaults';

export const singleLeaseholderProperty: Property = restrictToLeaseVariant({
  id: 'PL1',
  kind: 'IF',
  claim: 'Two nodes never hold the lease at the same time.',
  assumes: LEASE_ASSUMPTIONS_TEXT,
  source: 'PaxosLease, section 4: the lease invariant',
  start: (run) => {
    const assumptions = createLeaseAssumptionTracker(run.params as LeaseParams);
    return createStatefulChecker(assumptions.memory, {
      see: (step, facts): Violation | null => {
        assumptions.see(step, facts);
        const transition = getLeaseNodeTransition(step);
        // Two leases can start to overlap only in a step that changes a node's lease.
        if (transition === null || transition.after.held === transition.before.held) return null;
        const timer = findRunningLeaseTimer(step.world, transition.node);
        if (timer === null) return null;
        for (const other of run.candidates) {
          const otherTimer =
            other === transition.node ? null : findRunningLeaseTimer(step.world, other);
          if (otherTimer === null) continue;
          const leftUs = Math.min(timer.dueUs, otherTimer.dueUs) - step.event.us;
          const why = formatClause`${transition.node} and ${other} both hold the lease for another ${usToMs(leftUs)} ms`;
          return createViolation(step, why, [transition.node, other]);
        }
        return null;
      },
      assumed: (ledger) => evaluateLeaseAssumptions(assumptions, ledger),
    });
  },
});

/** Returns the updated list of nodes that believe they hold the lease, given the step's events. */
function updateBelievers(now: readonly NodeId[], facts: readonly Fact[]): readonly NodeId[] {
  let found = now;
  for (const fact of facts) {
    if (fact.fact !== 'belief' && fact.fact !== 'crashed') continue;
    const believes = fact.fact === 'belief' && fact.leader === fact.node;
    if (believes === found.includes(fact.node)) continue;
    found = believes ? [...found, fact.node] : found.filter((id) => id !== fact.node);
  }
  return found;
}

export const singleSelfBelievedHolderProperty: Property = restrictToLeaseVariant({
  id: 'PL2',
  kind: 'IF',
  claim: 'Two nodes never believe at the same time that they hold the lease.',
  assumes: `${LEASE_ASSUMPTIONS_TEXT} No node pauses, and no messages or timers are held.`,
  source: 'PaxosLease, section 4; M. Kleppmann, How to do distributed locking: pauses',
  start: (run) => {
    const assumptions = createLeaseAssumptionTracker(run.params as LeaseParams);
    const believers = createRewindableValue<readonly NodeId[]>([]);
    const holds = createRewindableValue(false);
    return createStatefulChecker([...assumptions.memory, believers, holds], {
      see: (step, facts): Violation | null => {
        assumptions.see(step, facts);
        if (step.world.holding.length > 0) holds.now = true;
        if (facts.length === 0) return null;
        believers.now = updateBelievers(believers.now, facts);
        if (believers.now.length < 2) return null;
        const names = believers.now.join(' and ');
        return createViolation(
          step,
          formatClause`${names} both believe that they hold the lease`,
          believers.now,
        );
      },
      assumed: (ledger) => {
        const unsafe = assumptions.describeBrokenAssumption(ledger);
        const why =
          unsafe ||
          describeLongestPause(ledger) ||
          (holds.now ? 'messages or timers were held manually' : '');
        return { held: why === '', why };
      },
    });
  },
});
