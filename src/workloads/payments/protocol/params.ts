/** The parameters of the payments workload. */
import type { HostAlgorithmInfo } from '../../../engine/protocol';
import { numberNodes } from '../../../sdk/nodeKinds';
import type { NodeList } from '../../../sdk/nodeKinds';
import type { DerivedParams, ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const BANK = 'b1';
export const DATABASE = 'd1';
const MAX_CUSTOMERS = 20;

export const params = {
  customers: {
    default: 2,
    min: 1,
    max: MAX_CUSTOMERS,
    label: 'Number of customers',
    help: 'The number of customers.',
    source: 'our choice: enough to show concurrent orders',
  },
  everyMs: {
    default: 200,
    advanced: true,
    label: 'Order interval',
    help: 'How often a customer places a new order or retries an unconfirmed one.',
    source: 'our choice: on the order of one election timeout',
  },
  workMs: {
    default: 20,
    advanced: true,
    label: 'Processing time',
    help: 'The delay between when a server looks up an invoice and when it charges the invoice.',
    source: 'our choice: about one round trip',
  },
  elect: {
    default: true,
    label: 'Use leader election',
    help: 'If on, only the leader processes orders. If off, every server processes every order.',
    source: 'our choice: only the leader may charge',
  },
  fence: {
    default: 'none',
    choices: { none: 'none', database: 'the database', bank: 'the bank' },
    label: 'Fencing tokens checked by',
    help: 'Which service checks fencing tokens and rejects requests from stale leaders.',
    source: 'Kleppmann 2016: fencing tokens',
  },
  idempotency: {
    default: false,
    label: 'Idempotency keys',
    help: 'Each charge carries an idempotency key derived from the invoice, and the bank charges each key only once.',
    source: 'our choice: off, so that a retry can cause a second charge',
  },
} as const satisfies ParamDefinitions;

export function deriveParams(given: ResolvedParams<typeof params>, host: HostAlgorithmInfo) {
  return {
    /** The kind of node that the payment servers run on, which is the kind that takes part in the election. */
    servers: host.candidates,
    /**
     * How long a server waits for the database or the bank before it drops the job. This is longer than the
     * customer's retry interval, because giving up sooner would waste work already done.
     */
    patienceUs: given.everyUs * 2,
  };
}

export type Params = DerivedParams<typeof params, typeof deriveParams>;

export const listCustomers: NodeList = ({ customers }) =>
  numberNodes('u', customers, MAX_CUSTOMERS);
