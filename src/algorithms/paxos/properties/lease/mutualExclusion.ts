/**
 * Checks that there are never two leaseholders. Property PL1 counts nodes whose lease timer is
 * still running. PL2 counts nodes that believe they hold the lease, which a paused node may do
 * after its lease expires.
 */
import type { Fact, NodeId, Step } from '../../../../engine/protocol';
import { formatNode } from '../../../../lib/nodeNames';
import { formatRoundedTime } from '../../../../lib/textFormats';
import { defineProperty } from '../../../../properties/defineProperty';
import { describeLongestPause, describeWipe } from '../../../../properties/describeFaults';
import { createRewindableValue } from '../../../../properties/rewindableState';
import type { CheckerRunInfo, FaultStats } from '../../../../properties/types';
import type { LeaseParams } from '../../protocol/types';
import { findRunningLeaseTimer, getTransition, isLeaseRun } from './stateAccessors';
import { formatClaimants } from '../../../../properties/formatClaimants';

const ASSUMPTIONS =
  'Clocks run at the same rate, and a restarted acceptor waits long enough before replying.';

/** Acceptor timers that are unsafe to fire early. */
const ACCEPTOR_TIMERS: readonly string[] = ['accepted', 'silence'];

/** Creates what is needed to decide whether a run has met the assumptions. */
function createAssumptionMemory(run: CheckerRunInfo) {
  const { leaseUs, retryUs, restartWaitUs } = run.params as LeaseParams;
  return {
    restartWaitUs,
    earlyTimerReason: createRewindableValue(''),
    hasRestarted: createRewindableValue(false),
    /** The largest lease duration and retry timeout so far. Both can change during a run. */
    maxLeaseUs: createRewindableValue(leaseUs),
    maxRetryUs: createRewindableValue(retryUs[1]),
  };
}

type AssumptionMemory = ReturnType<typeof createAssumptionMemory>;

function trackAssumptions(step: Step, memory: AssumptionMemory): void {
  const { event, node, byHand } = step;
  if (event.kind === 'restart') memory.hasRestarted.now = true;
  const name = event.timer?.name ?? '';
  if (event.kind === 'timer' && byHand && ACCEPTOR_TIMERS.includes(name)) {
    memory.earlyTimerReason.now = `an acceptor timer on ${formatNode(node)} expired early`;
  }
  const { leaseUs, retryUs } = step.params as LeaseParams;
  memory.maxLeaseUs.now = Math.max(memory.maxLeaseUs.now, leaseUs);
  memory.maxRetryUs.now = Math.max(memory.maxRetryUs.now, retryUs[1]);
}

/** Describes the assumption that this run broke, or returns an empty string if all held. */
function findUnmetAssumption(memory: AssumptionMemory, faultStats: FaultStats): string {
  const { restartWaitUs, earlyTimerReason, hasRestarted, maxLeaseUs, maxRetryUs } = memory;
  if (earlyTimerReason.now !== '') return earlyTimerReason.now;
  const wipe = describeWipe(faultStats);
  if (wipe !== '') return wipe;
  // The holder and each acceptor measure the lease duration on their own clocks, so safety is
  // guaranteed only if all clocks run at the same rate.
  if (faultStats.fastestPpm !== faultStats.slowestPpm) return 'clocks drifted';
  if (!hasRestarted.now) return '';
  const neededUs = maxLeaseUs.now + maxRetryUs.now;
  if (restartWaitUs !== null && restartWaitUs >= neededUs) return '';
  const found =
    restartWaitUs === null
      ? 'does not wait'
      : `waits only ${formatRoundedTime(restartWaitUs / 1000)}`;
  return `a restarted acceptor ${found}, but a lease plus the retry timeout can last ${formatRoundedTime(neededUs / 1000)}`;
}

export const singleHolder = defineProperty({
  id: 'PL1',
  appliesTo: isLeaseRun,
  kind: 'IF',
  claim: 'Two nodes never hold the lease at the same time.',
  assumes: ASSUMPTIONS,
  source: 'PaxosLease, section 4: the lease invariant',
  memory: (run) => ({ ...createAssumptionMemory(run), candidates: run.candidates }),
  holds(step, memory) {
    trackAssumptions(step, memory);
    const transition = getTransition(step);
    // Two leases can start to overlap only in a step that changes a node's lease.
    if (transition === null || transition.after.held === transition.before.held) return true;
    const timer = findRunningLeaseTimer(step.world, transition.node);
    if (timer === null) return true;
    for (const other of memory.candidates) {
      const otherTimer =
        other === transition.node ? null : findRunningLeaseTimer(step.world, other);
      if (otherTimer === null) continue;
      const leftUs = Math.min(timer.dueUs, otherTimer.dueUs) - step.event.us;
      const why = `${formatNode(transition.node)} and ${formatNode(other)} both hold the lease for another ${formatRoundedTime(leftUs / 1000)}`;
      return { why, nodes: [transition.node, other] };
    }
    return true;
  },
  findUnmetAssumption,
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

export const singleBeliever = defineProperty({
  id: 'PL2',
  appliesTo: isLeaseRun,
  kind: 'IF',
  claim: 'Two nodes never believe at the same time that they hold the lease.',
  assumes: `${ASSUMPTIONS} No node pauses, and no messages or timers are held.`,
  source: 'PaxosLease, section 4; M. Kleppmann, How to do distributed locking: pauses',
  memory: (run) => ({
    ...createAssumptionMemory(run),
    believers: createRewindableValue<readonly NodeId[]>([]),
    wereEventsHeld: createRewindableValue(false),
  }),
  holds(step, memory, facts) {
    const { believers, wereEventsHeld } = memory;
    trackAssumptions(step, memory);
    if (step.world.holding.length > 0) wereEventsHeld.now = true;
    if (facts.length === 0) return true;
    believers.now = updateBelievers(believers.now, facts);
    if (believers.now.length < 2) return true;
    const why = `${formatClaimants(believers.now)} believe that they hold the lease`;
    return { why, nodes: believers.now };
  },
  findUnmetAssumption: (memory, faultStats) =>
    findUnmetAssumption(memory, faultStats) ||
    describeLongestPause(faultStats) ||
    (memory.wereEventsHeld.now ? 'messages or timers were held manually' : ''),
});
