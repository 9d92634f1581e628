/**
 * Charge properties: each invoice is charged at most once (PAY1, PAY4), no payment is confirmed
 * without a charge (PAY5), and only a server that believes it leads accepts orders (PAY6).
 */
import type { NodeId } from '../../../engine/protocol';
import type { BankState } from '../protocol/types';
import { breach, cell, remembering, stateless } from '../../../properties/history';
import type { Assumed, Property } from '../../../properties/types';
import { chargedIn, forgotten, handled, paramsOf, sent, timesOf } from './view';

const SOURCE = 'Kleppmann, Designing Data-Intensive Applications, chapters 8 and 9';

export const onceForAKey: Property = {
  id: 'PAY1',
  kind: 'MUST',
  claim: 'With idempotency keys, the bank charges each invoice at most once.',
  assumes: 'No disk is wiped.',
  unless: forgotten,
  source: SOURCE,
  start: ({ params }) => {
    const isOn = paramsOf(params).idempotency;
    return {
      ...stateless((step) => {
        const bank = isOn ? handled(step, 'bank', 'Charge') : null;
        if (bank === null || step.after === null) return null;
        const invoice = Number(step.message?.['invoice']);
        const times = timesOf(step.after as BankState, invoice);
        if (times < 2) return null;
        return breach(step, `${bank} charged invoice ${invoice} a total of ${times} times`, [bank]);
      }),
      occurred: () => isOn,
    };
  },
};

/**
 * Without idempotency keys, this holds only if one server leads for the whole run and every reply
 * arrives in time.
 */
export const onceEach: Property = {
  id: 'PAY4',
  kind: 'IF',
  claim: 'Every invoice is charged at most once.',
  assumes:
    'Either charges carry idempotency keys, or one server is the leader for the entire run and no faults occur.',
  source: SOURCE,
  start: ({ params }) => {
    const { elect, idempotency, patienceUs } = paramsOf(params);
    const first = cell<NodeId | null>(null);
    const others = cell<NodeId | null>(null);
    const refused = cell(false);
    return remembering([first, others, refused], {
      see: (step, facts) => {
        for (const fact of facts) {
          if (fact.fact !== 'belief' || fact.leader !== fact.node) continue;
          first.now ??= fact.node;
          if (first.now !== fact.node) others.now ??= fact.node;
        }
        for (const type of ['ChargeReply', 'MarkReply']) {
          if (sent(step, type).some(({ done }) => done === false)) refused.now = true;
        }
        const bank = handled(step, 'bank', 'Charge');
        if (bank === null) return null;
        const invoice = Number(step.message?.['invoice']);
        const times = chargedIn(step.world, invoice);
        if (times < 2 || sent(step, 'ChargeReply').every(({ done }) => done !== true)) return null;
        return breach(
          step,
          `invoice ${invoice} was charged ${times === 2 ? 'twice' : `${times} times`}`,
          [bank],
        );
      },
      assumed: (ledger): Assumed => {
        const why = idempotency ? forgotten(ledger) : failure();
        return { held: why === '', why };
        function failure(): string {
          if (!elect) return 'elections were off, so every server processed every order';
          if (others.now !== null) return 'the leader changed';
          // The leader's token is lower than a predecessor's. Fencing works only with increasing
          // tokens.
          if (refused.now) return 'the leader’s fencing token was rejected';
          if (ledger.crashes > 0) return 'a node crashed';
          if (ledger.pauseUsMax > 0) return 'a node was paused or its disk stalled';
          if (ledger.lost + ledger.cut + ledger.blocked > 0) return 'a message was lost';
          if (ledger.duplicated > 0) return 'a message was delivered twice';
          if (ledger.byHand > 0) return 'events were scheduled manually';
          // One round trip plus a disk write.
          if (ledger.delayUsMax * 2 + ledger.writeUsMax >= patienceUs)
            return 'a reply may have arrived after its timeout';
          return ledger.wiped > 0 ? 'a disk was wiped' : '';
        }
      },
    });
  },
};

export const nothingUntrue: Property = {
  id: 'PAY5',
  kind: 'MUST',
  claim: 'No customer is told that an invoice is paid before the bank has charged it.',
  assumes: 'No disk is wiped.',
  unless: forgotten,
  source: SOURCE,
  start: () =>
    stateless((step) => {
      for (const message of sent(step, 'Paid')) {
        const invoice = Number(message['invoice']);
        if (chargedIn(step.world, invoice) > 0) continue;
        const why = `${step.node} reported invoice ${invoice} as paid, but the bank never charged it`;
        return breach(step, why, step.node === null ? [] : [step.node]);
      }
      return null;
    }),
};

export const onlyTheLeader: Property = {
  id: 'PAY6',
  kind: 'MUST',
  claim: 'When elections are on, a server accepts an order only if it believes it is the leader.',
  assumes: '',
  source: 'the workload’s specification',
  start: ({ params }) => {
    const isOn = paramsOf(params).elect;
    return {
      ...stateless((step) => {
        const { node } = step;
        if (!isOn || node === null || sent(step, 'Lookup').length === 0) return null;
        const { leader } = step.world.node(node).belief;
        if (leader === node) return null;
        return breach(
          step,
          `${node} accepted an order although it believes ${leader ?? 'no server'} is the leader`,
          [node],
        );
      }),
      occurred: () => isOn,
    };
  },
};
