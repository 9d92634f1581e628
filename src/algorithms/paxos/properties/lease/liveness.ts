/**
 * Liveness property PL8: without faults or competition, a proposer acquires the lease within two
 * round trips.
 */
import type { Micros, NodeId } from '../../../../engine/protocol';
import { formatNode } from '../../../../lib/nodeNames';
import { formatRoundedTime } from '../../../../lib/textFormats';
import { defineProperty } from '../../../../properties/defineProperty';
import { describeLongestPause } from '../../../../properties/describeFaults';
import { createRewindableValue } from '../../../../properties/rewindableState';
import type { CheckerRunInfo, FaultStats } from '../../../../properties/types';
import type { LeaseState } from '../../protocol/lease/types';
import type { LeaseParams } from '../../protocol/types';
import { findSentMessage, isLeaseRun } from './stateAccessors';

function findDisturbance(faultStats: FaultStats): string {
  if (faultStats.crashes > 0) return 'a node crashed';
  if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
  if (faultStats.lost > 0) return 'a message was lost';
  if (faultStats.cut > 0 || faultStats.cutNow) return 'a link was cut';
  if (faultStats.blocked > 0) return 'a message was blocked';
  if (faultStats.byHand > 0) return 'messages or timers were scheduled manually';
  if (faultStats.fastestPpm !== faultStats.slowestPpm) return 'clocks drifted';
  return '';
}

const getMaxDelayUs = (run: CheckerRunInfo, faultStats: FaultStats): Micros =>
  Math.max(faultStats.delayUsMax, run.delayUs.max);

export const acquiresLease = defineProperty({
  id: 'PL8',
  appliesTo: isLeaseRun,
  kind: 'IF',
  liveness: true,
  claim: 'An uncontested proposer acquires the lease within four message delays.',
  assumes:
    'Only one node requests the lease, no node crashes or pauses, no link is cut, no message is lost or held, and the lease outlasts the message delays.',
  source: 'PaxosLease, section 3: two round trips',
  rules: ['LAC3', 'LPP3', 'LLE1'],
  memory: (run) => ({
    run,
    requesters: createRewindableValue<readonly NodeId[]>([]),
    firstRequestUs: createRewindableValue<Micros | null>(null),
    wasAcquired: createRewindableValue(false),
  }),
  holds(step, { requesters, firstRequestUs, wasAcquired }) {
    const { node, event, after } = step;
    if ((after as LeaseState | null)?.held) wasAcquired.now = true;
    if (node === null || findSentMessage(step, 'Prepare') === null) return true;
    firstRequestUs.now ??= event.us;
    if (!requesters.now.includes(node)) requesters.now = [...requesters.now, node];
    return true;
  },
  judge({ run, requesters, firstRequestUs, wasAcquired }, world, faultStats) {
    if (wasAcquired.now || firstRequestUs.now === null) return null;
    const waitedUs = world.us - firstRequestUs.now;
    if (waitedUs <= 4 * getMaxDelayUs(run, faultStats)) return null;
    const why = `no node has acquired the lease ${formatRoundedTime(waitedUs / 1000)} after ${formatNode(requesters.now.join(', '))} first requested it`;
    return { event: world.events - 1, us: world.us, why, nodes: requesters.now };
  },
  findUnmetAssumption({ run, requesters }, faultStats, world) {
    const disturbance = findDisturbance(faultStats);
    if (disturbance !== '') return disturbance;
    if (world.holding.length > 0) return 'messages or timers are being held manually';
    if (requesters.now.length > 1)
      return `${formatNode(requesters.now.join(', '))} competed for the lease`;
    const delayUs = getMaxDelayUs(run, faultStats);
    const proposer = world.node(requesters.now[0] ?? run.candidates[0] ?? '');
    const [minRetryUs] = (proposer.params as LeaseParams).retryUs;
    if (2 * delayUs >= minRetryUs) return 'the proposer retries before any reply can arrive';
    const { leaseUs } = run.params as LeaseParams;
    return 3 * delayUs >= leaseUs ? 'the lease expires before it can be acquired' : '';
  },
  remark: ({ firstRequestUs }) =>
    firstRequestUs.now === null ? 'no node requested the lease' : '',
});
