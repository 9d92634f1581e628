/**
 * Charge properties: each invoice is charged at most once (PAY1, PAY4), no payment is confirmed
 * without a charge (PAY5), and only a server that believes it leads accepts orders (PAY6).
 */
import type { NodeId } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import type { BankNodeState } from '../protocol/types';
import {
  createViolation,
  createRewindableValue,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { PropertyAssumptionStatus, Property } from '../../../properties/types';
import {
  getInvoiceChargeCountAcrossBanks,
  explainDiskWipeViolation,
  findNodeHandlingMessage,
  getPaymentsParams,
  getSentMessages,
  getInvoiceChargeCount,
} from './stateAccessors';
import { describeLongestPause } from '../../../properties/describeFaults';

const SOURCE = 'Kleppmann, Designing Data-Intensive Applications, chapters 8 and 9';

export const oneChargePerIdempotencyKeyProperty: Property = {
  id: 'PAY1',
  kind: 'MUST',
  claim: 'With idempotency keys, the bank charges each invoice at most once.',
  assumes: 'No disk is wiped.',
  unless: explainDiskWipeViolation,
  source: SOURCE,
  start: ({ params }) => {
    const isOn = getPaymentsParams(params).idempotency;
    return {
      ...createStatelessChecker((step) => {
        const bank = isOn ? findNodeHandlingMessage(step, 'bank', 'Charge') : null;
        if (bank === null || step.after === null) return null;
        const invoice = Number(step.message?.['invoice']);
        const times = getInvoiceChargeCount(step.after as BankNodeState, invoice);
        if (times < 2) return null;
        return createViolation(
          step,
          `${bank} charged invoice ${invoice} a total of ${times} times`,
          [bank],
        );
      }),
      occurred: () => isOn,
    };
  },
};

/**
 * Each invoice is charged at most once. Without idempotency keys, this holds only if one server
 * leads for the whole run and every reply arrives in time.
 */
export const oneChargePerInvoiceProperty: Property = {
  id: 'PAY4',
  kind: 'IF',
  claim: 'Every invoice is charged at most once.',
  assumes:
    'Either charges carry idempotency keys, or one server is the leader for the entire run and no faults occur.',
  source: SOURCE,
  start: ({ params }) => {
    const { elect, idempotency, patienceUs } = getPaymentsParams(params);
    const first = createRewindableValue<NodeId | null>(null);
    const others = createRewindableValue<NodeId | null>(null);
    const refused = createRewindableValue(false);
    return createStatefulChecker([first, others, refused], {
      see: (step, facts) => {
        for (const fact of facts) {
          if (fact.fact !== 'belief' || fact.leader !== fact.node) continue;
          first.now ??= fact.node;
          if (first.now !== fact.node) others.now ??= fact.node;
        }
        for (const type of ['ChargeReply', 'MarkReply']) {
          if (getSentMessages(step, type).some(({ done }) => done === false)) refused.now = true;
        }
        const bank = findNodeHandlingMessage(step, 'bank', 'Charge');
        if (bank === null) return null;
        const invoice = Number(step.message?.['invoice']);
        const times = getInvoiceChargeCountAcrossBanks(step.world, invoice);
        if (times < 2 || getSentMessages(step, 'ChargeReply').every(({ done }) => done !== true))
          return null;
        return createViolation(
          step,
          `invoice ${invoice} was charged ${times === 2 ? 'twice' : `${times} times`}`,
          [bank],
        );
      },
      assumed: (faultStats): PropertyAssumptionStatus => {
        const why = idempotency ? explainDiskWipeViolation(faultStats) : findUnmetAssumption();
        return { held: why === '', why };
        function findUnmetAssumption(): string {
          if (!elect) return 'elections were off, so every server processed every order';
          if (others.now !== null) return 'the leader changed';
          // The leader's token is lower than a predecessor's. Fencing works only with increasing
          // tokens.
          if (refused.now) return 'the leader’s fencing token was rejected';
          if (faultStats.crashes > 0) return 'a node crashed';
          if (faultStats.pauseUsMax > 0) return describeLongestPause(faultStats);
          if (faultStats.lost + faultStats.cut + faultStats.blocked > 0)
            return 'a message was lost';
          if (faultStats.duplicated > 0) return 'a message was delivered twice';
          if (faultStats.byHand > 0) return 'events were scheduled manually';
          // A reply can take one round trip plus a disk write, which must be shorter than the reply
          // timeout.
          if (faultStats.delayUsMax * 2 + faultStats.writeUsMax >= patienceUs)
            return 'a reply may have arrived after its timeout';
          return explainDiskWipeViolation(faultStats);
        }
      },
    });
  },
};

export const noFalsePaymentConfirmationProperty: Property = {
  id: 'PAY5',
  kind: 'MUST',
  claim: 'No customer is told that an invoice is paid before the bank has charged it.',
  assumes: 'No disk is wiped.',
  unless: explainDiskWipeViolation,
  source: SOURCE,
  start: () =>
    createStatelessChecker((step) => {
      for (const message of getSentMessages(step, 'Paid')) {
        const invoice = Number(message['invoice']);
        if (getInvoiceChargeCountAcrossBanks(step.world, invoice) > 0) continue;
        const why = formatClause`${step.node} reported invoice ${invoice} as paid, but the bank never charged it`;
        return createViolation(step, why, step.node === null ? [] : [step.node]);
      }
      return null;
    }),
};

export const onlyLeaderAcceptsOrdersProperty: Property = {
  id: 'PAY6',
  kind: 'MUST',
  claim: 'When elections are on, a server accepts an order only if it believes it is the leader.',
  assumes: '',
  source: 'the workload’s specification',
  start: ({ params }) => {
    const isOn = getPaymentsParams(params).elect;
    return {
      ...createStatelessChecker((step) => {
        const { node } = step;
        if (!isOn || node === null || getSentMessages(step, 'Lookup').length === 0) return null;
        const { leader } = step.world.node(node).belief;
        if (leader === node) return null;
        return createViolation(
          step,
          formatClause`${node} accepted an order although it believes ${leader ?? 'no server'} is the leader`,
          [node],
        );
      }),
      occurred: () => isOn,
    };
  },
};
