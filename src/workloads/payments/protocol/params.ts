/** The payments scenario parameters, and their conversion to the values that handlers read. */
import type {
  NonCandidateNode,
  ParamSpec,
  HostAlgorithmInfo,
  ScenarioParams,
} from '../../../engine/protocol';
import {
  createChoiceParam,
  createCountParam,
  createBooleanParam,
  createNumberedNodes,
  createDurationParam,
  readDurationParamUs,
} from '../../shared/paramBuilders';
import type { FencingMode, PaymentsParams } from './types';

const OWN_CHOICE_PREFIX = 'our choice: ';
const MAX_CUSTOMERS = 20;

export const paymentsParamSpecs: readonly ParamSpec[] = [
  createCountParam(
    'payments',
    'customers',
    2,
    [1, MAX_CUSTOMERS],
    `${OWN_CHOICE_PREFIX}enough to show concurrent orders`,
  ),
  {
    ...createDurationParam(
      'payments',
      'everyMs',
      200,
      `${OWN_CHOICE_PREFIX}on the order of one election timeout`,
    ),
    advanced: true,
  },
  {
    ...createDurationParam('payments', 'workMs', 20, `${OWN_CHOICE_PREFIX}about one round trip`),
    advanced: true,
  },
  createBooleanParam('payments', 'elect', true, `${OWN_CHOICE_PREFIX}only the leader may charge`),
  createChoiceParam(
    'payments',
    'fence',
    ['none', 'database', 'bank'],
    'Kleppmann 2016: fencing tokens',
  ),
  createBooleanParam(
    'payments',
    'idempotency',
    false,
    `${OWN_CHOICE_PREFIX}off, so that a retry can cause a second charge`,
  ),
];

/** Creates the customers u1, u2 and so on, the bank b1 and the database d1. */
export function createPaymentNodes(given: ScenarioParams): readonly NonCandidateNode[] {
  return [
    ...createNumberedNodes('u', 'customer', given['customers'], MAX_CUSTOMERS),
    { id: 'b1', kind: 'bank' },
    { id: 'd1', kind: 'database' },
  ];
}

export function resolvePaymentsParams(
  given: ScenarioParams,
  { candidates }: HostAlgorithmInfo,
): PaymentsParams {
  const everyUs = readDurationParamUs(given, 'everyMs');
  return {
    servers: candidates,
    customers: Number(given['customers']),
    everyUs,
    workUs: readDurationParamUs(given, 'workMs'),
    // The server's reply timeout is longer than the customer's retry interval, because giving up
    // sooner would waste work already done.
    patienceUs: everyUs * 2,
    elect: given['elect'] === true,
    fence: String(given['fence']) as FencingMode,
    idempotency: given['idempotency'] === true,
  };
}
