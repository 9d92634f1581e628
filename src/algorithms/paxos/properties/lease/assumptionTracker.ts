/**
 * Tracks whether a run meets the assumptions of PaxosLease: clocks run at the same rate, timers do
 * not fire early, and restarted acceptors wait long enough.
 */
import type { LeaseParams } from '../../protocol/types';
import type { Fact, Step } from '../../../../engine/protocol';
import { formatClause } from '../../../../lib/nodeNames';
import { createRewindableValue } from '../../../../properties/rewindableState';
import type { Rewindable } from '../../../../properties/rewindableState';
import type { PropertyAssumptionStatus, FaultStats } from '../../../../properties/types';
import { usToMs, getLeaseParams } from './stateAccessors';
import { describeWipe } from '../../../../properties/describeFaults';

export const LEASE_ASSUMPTIONS_TEXT =
  'Clocks run at the same rate, and a restarted acceptor waits long enough before replying.';

export interface LeaseAssumptionTracker {
  readonly memory: readonly Rewindable[];
  see(step: Step, facts: readonly Fact[]): void;
  /** Describes the assumption that this run broke, or returns an empty string if all held. */
  describeBrokenAssumption(ledger: FaultStats): string;
}

/** Acceptor timers that are unsafe to fire early. */
const ACCEPTOR_TIMERS: readonly string[] = ['accepted', 'silence'];

export function createLeaseAssumptionTracker(given: LeaseParams): LeaseAssumptionTracker {
  const earlyTimerReason = createRewindableValue('');
  const hasRestarted = createRewindableValue(false);
  /** The largest lease duration and retry timeout so far. Both can change during a run. */
  const leaseUs = createRewindableValue(given.leaseUs);
  const retryUs = createRewindableValue(given.retryUsMax);
  return {
    memory: [earlyTimerReason, hasRestarted, leaseUs, retryUs],
    see: (step) => {
      const { event, node, byHand } = step;
      if (event.kind === 'restart') hasRestarted.now = true;
      const name = event.timer?.name ?? '';
      if (event.kind === 'timer' && byHand && ACCEPTOR_TIMERS.includes(name)) {
        earlyTimerReason.now = formatClause`an acceptor timer on ${node ?? ''} expired early`;
      }
      const params = getLeaseParams(step);
      leaseUs.now = Math.max(leaseUs.now, params.leaseUs);
      retryUs.now = Math.max(retryUs.now, params.retryUsMax);
    },
    describeBrokenAssumption: (ledger) => {
      if (earlyTimerReason.now !== '') return earlyTimerReason.now;
      const wipe = describeWipe(ledger);
      if (wipe !== '') return wipe;
      // The holder and each acceptor measure the lease duration on their own clocks, so safety is
      // guaranteed only if all clocks run at the same rate.
      if (ledger.fastestPpm !== ledger.slowestPpm) return 'clocks drifted';
      if (!hasRestarted.now) return '';
      const { restartWaitUs } = given;
      const neededUs = leaseUs.now + retryUs.now;
      if (restartWaitUs !== null && restartWaitUs >= neededUs) return '';
      const found =
        restartWaitUs === null
          ? 'does not wait'
          : formatClause`waits only ${usToMs(restartWaitUs)} ms`;
      return formatClause`a restarted acceptor ${found}, but a lease plus the retry timeout can last ${usToMs(neededUs)} ms`;
    },
  };
}

export function evaluateLeaseAssumptions(
  tracker: LeaseAssumptionTracker,
  ledger: FaultStats,
): PropertyAssumptionStatus {
  const why = tracker.describeBrokenAssumption(ledger);
  return { held: why === '', why };
}
