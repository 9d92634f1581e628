/** The payments scenario parameters, and their conversion to the values that handlers read. */
import type { OtherNode, ParamSpec } from '../../../engine/protocol';
import { choice, count, flag, numbered, time, usOf } from '../../shared/params';
import type { Below, Given } from '../../types';
import type { Fence, PaymentsParams } from './types';

const OURS = 'our choice: ';
const CUSTOMERS_MAX = 20;

export const params: readonly ParamSpec[] = [
  count('payments', 'customers', 2, [1, CUSTOMERS_MAX], `${OURS}enough to show concurrent orders`),
  time('payments', 'everyMs', 200, `${OURS}on the order of one election timeout`),
  time('payments', 'workMs', 20, `${OURS}about one round trip`),
  flag('payments', 'elect', true, `${OURS}only the leader may charge`),
  choice('payments', 'fence', ['none', 'database', 'bank'], 'Kleppmann 2016: fencing tokens'),
  flag('payments', 'idempotency', false, `${OURS}off, so that a retry can cause a second charge`),
];

/** Creates the customers u1, u2 and so on, the bank b1 and the database d1. */
export function otherNodes(given: Given): readonly OtherNode[] {
  return [
    ...numbered('u', 'customer', given['customers'], CUSTOMERS_MAX),
    { id: 'b1', kind: 'bank' },
    { id: 'd1', kind: 'database' },
  ];
}

export function resolveParams(given: Given, { candidates }: Below): PaymentsParams {
  const everyUs = usOf(given, 'everyMs');
  return {
    servers: candidates,
    customers: Number(given['customers']),
    everyUs,
    workUs: usOf(given, 'workMs'),
    // Longer than the customer's retry interval, because giving up sooner would waste the work.
    patienceUs: everyUs * 2,
    elect: given['elect'] === true,
    fence: String(given['fence']) as Fence,
    idempotency: given['idempotency'] === true,
  };
}
