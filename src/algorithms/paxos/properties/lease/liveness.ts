/**
 * Liveness property PL8: without faults or competition, a proposer acquires the lease within two
 * round trips.
 */
import type { LeaseParams, PaxosLeaseNodeState } from '../../protocol/types';
import type { NodeId, Micros } from '../../../../engine/protocol';
import { formatClause } from '../../../../lib/nodeNames';
import {
  createRewindableValue,
  createStatefulChecker,
} from '../../../../properties/rewindableState';
import type { Violation, FaultStats, Property } from '../../../../properties/types';
import { usToMs, restrictToLeaseVariant, findSentMessage } from './stateAccessors';
import { describeLongestPause } from '../../../../properties/describeFaults';

const ASSUMPTIONS =
  'Only one node requests the lease, no node crashes or pauses, no link is cut, no message is lost or held, and the lease outlasts the message delays.';

function findDisturbance(ledger: FaultStats): string {
  if (ledger.crashes > 0) return 'a node crashed';
  if (ledger.pauseUsMax > 0) return describeLongestPause(ledger);
  if (ledger.lost > 0) return 'a message was lost';
  if (ledger.cut > 0 || ledger.cutNow) return 'a link was cut';
  if (ledger.blocked > 0) return 'a message was blocked';
  if (ledger.byHand > 0) return 'messages or timers were scheduled manually';
  if (ledger.fastestPpm !== ledger.slowestPpm) return 'clocks drifted';
  return '';
}

export const leaseLivenessProperty: Property = restrictToLeaseVariant({
  id: 'PL8',
  kind: 'IF',
  liveness: true,
  claim: 'An uncontested proposer acquires the lease within four message delays.',
  assumes: ASSUMPTIONS,
  source: 'PaxosLease, section 3: two round trips',
  start: (run) => {
    const leaseParams = run.params as LeaseParams;
    const tried = createRewindableValue<readonly NodeId[]>([]);
    const first = createRewindableValue<Micros | null>(null);
    const held = createRewindableValue(false);
    const getMaxDelayUs = (ledger: FaultStats): Micros =>
      Math.max(ledger.delayUsMax, run.delayUs.max);
    return createStatefulChecker([tried, first, held], {
      see: (step) => {
        const { node, event } = step;
        const { held: lease = null } = (step.after as PaxosLeaseNodeState | null) ?? {};
        if (lease !== null) held.now = true;
        if (node === null || findSentMessage(step, 'Prepare') === null) return null;
        first.now ??= event.us;
        if (!tried.now.includes(node)) tried.now = [...tried.now, node];
        return null;
      },
      judge: (world, ledger): Violation | null => {
        const since = first.now;
        if (held.now || since === null || world.us - since <= 4 * getMaxDelayUs(ledger))
          return null;
        const why = formatClause`no node has acquired the lease ${usToMs(world.us - since)} ms after ${tried.now.join(', ')} first requested it`;
        return { event: world.events - 1, us: world.us, why, nodes: tried.now };
      },
      assumed: (ledger, world) => {
        const delayUs = getMaxDelayUs(ledger);
        const { retryUsMin } = world.node(tried.now[0] ?? run.candidates[0] ?? '')
          .params as LeaseParams;
        const why =
          findDisturbance(ledger) ||
          (world.holding.length > 0 ? 'messages or timers are being held manually' : '') ||
          (tried.now.length > 1
            ? formatClause`${tried.now.join(', ')} competed for the lease`
            : '') ||
          (2 * delayUs >= retryUsMin ? 'the proposer retries before any reply can arrive' : '') ||
          (3 * delayUs >= leaseParams.leaseUs ? 'the lease expires before it can be acquired' : '');
        return { held: why === '', why };
      },
      remark: () => (first.now === null ? 'no node requested the lease' : ''),
    });
  },
});
