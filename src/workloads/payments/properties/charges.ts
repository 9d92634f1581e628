/**
 * Charge properties: each invoice is charged at most once (PAY1, PAY4), no payment is confirmed
 * without a charge (PAY5), and only a server that believes it leads accepts orders (PAY6).
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { describeLongestPause, describeWipe } from '../../../properties/describeFaults';
import { createRewindableValue } from '../../../properties/rewindableState';
import type { BankState, CustomerState } from '../protocol/types';
import {
  countCharges,
  countChargesAtAllBanks,
  findHandledRequest,
  findSent,
  getParams,
  NO_DISK_WIPE,
} from './stateAccessors';

const SOURCE = 'Kleppmann, Designing Data-Intensive Applications, chapters 8 and 9';

export const oneChargePerKey = defineProperty({
  id: 'PAY1',
  claim: 'With idempotency keys, the bank charges each invoice at most once.',
  ...NO_DISK_WIPE,
  source: SOURCE,
  appliesTo: ({ params }) => getParams(params).idempotency,
  holds(step) {
    const charge = findHandledRequest(step, 'bank', 'Charge');
    if (charge === null || step.after === null) return true;
    const times = countCharges(step.after as BankState, charge.invoice);
    return times < 2 || `${step.node} charged invoice ${charge.invoice} a total of ${times} times`;
  },
});

/** Returns an upper bound on the invoice numbers so far, which are interleaved among the customers. */
function getLastInvoice(world: WorldView): number {
  const customers = world.ids.map((id) => world.node(id)).filter(({ kind }) => kind === 'customer');
  return (
    customers.length *
    Math.max(0, ...customers.map(({ state }) => (state as CustomerState).stable.made))
  );
}

/** Without idempotency keys, this holds only if one server leads for the whole run and every reply arrives in time. */
export const oneChargePerInvoice = defineProperty({
  id: 'PAY4',
  kind: 'IF',
  claim: 'Every invoice is charged at most once.',
  assumes:
    'Either charges carry idempotency keys, or one server is the leader for the entire run and no faults occur.',
  source: SOURCE,
  memory: ({ params }) => ({
    params: getParams(params),
    firstLeader: createRewindableValue<NodeId | null>(null),
    hasLeaderChanged: createRewindableValue(false),
    wasTokenRejected: createRewindableValue(false),
    /** The fuzzer also starts this check in mid-run, without the faults that affected earlier invoices. */
    lastEarlierInvoice: createRewindableValue<number | null>(null),
  }),
  holds(step, { firstLeader, hasLeaderChanged, wasTokenRejected, lastEarlierInvoice }, facts) {
    lastEarlierInvoice.now ??= getLastInvoice(step.world);
    for (const fact of facts) {
      if (fact.fact !== 'belief' || fact.leader !== fact.node) continue;
      firstLeader.now ??= fact.node;
      if (firstLeader.now !== fact.node) hasLeaderChanged.now = true;
    }
    for (const type of ['ChargeReply', 'MarkReply'] as const) {
      if (findSent(step, type).some(({ message }) => !message.done)) wasTokenRejected.now = true;
    }
    const charge = findHandledRequest(step, 'bank', 'Charge');
    if (charge === null || charge.invoice <= lastEarlierInvoice.now) return true;
    const times = countChargesAtAllBanks(step.world, charge.invoice);
    if (times < 2 || !findSent(step, 'ChargeReply').some(({ message }) => message.done))
      return true;
    return `invoice ${charge.invoice} was charged ${times === 2 ? 'twice' : `${times} times`}`;
  },
  findUnmetAssumption({ params, hasLeaderChanged, wasTokenRejected }, faultStats) {
    if (params.idempotency) return describeWipe(faultStats);
    if (!params.elect) return 'elections were off, so every server processed every order';
    if (hasLeaderChanged.now) return 'the leader changed';
    // The leader's token is lower than a predecessor's. Fencing works only with increasing tokens.
    if (wasTokenRejected.now) return 'the leader’s fencing token was rejected';
    if (faultStats.crashes > 0) return 'a node crashed';
    if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
    if (faultStats.lost + faultStats.cut + faultStats.blocked > 0) return 'a message was lost';
    if (faultStats.duplicated > 0) return 'a message was delivered twice';
    if (faultStats.byHand > 0) return 'events were scheduled manually';
    // A reply can take one round trip plus a disk write, which must be shorter than the reply timeout.
    if (faultStats.delayUsMax * 2 + faultStats.writeUsMax >= params.patienceUs)
      return 'a reply may have arrived after its timeout';
    return describeWipe(faultStats);
  },
});

export const noFalseConfirmation = defineProperty({
  id: 'PAY5',
  claim: 'No customer is told that an invoice is paid before the bank has charged it.',
  ...NO_DISK_WIPE,
  source: SOURCE,
  holds(step) {
    for (const { message } of findSent(step, 'Paid')) {
      if (countChargesAtAllBanks(step.world, message.invoice) > 0) continue;
      return `${formatNode(step.node)} reported invoice ${message.invoice} as paid, but the bank never charged it`;
    }
    return true;
  },
});

export const onlyLeaderAcceptsOrders = defineProperty({
  id: 'PAY6',
  claim: 'When elections are on, a server accepts an order only if it believes it is the leader.',
  source: 'the workload’s specification',
  appliesTo: ({ params }) => getParams(params).elect,
  holds(step) {
    const { node } = step;
    if (node === null || findSent(step, 'Lookup').length === 0) return true;
    const { leader } = step.world.node(node).belief;
    if (leader === node) return true;
    return `${formatNode(node)} accepted an order although it believes ${formatNode(leader ?? 'no server')} is the leader`;
  },
});
