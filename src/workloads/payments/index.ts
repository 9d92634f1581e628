/**
 * The payments workload: several servers sit between customers and a bank, and only the leader may
 * charge. It shows why leader election is needed, and why it is not enough. Start reading at the
 * server's handlers; see README.md.
 */
import type { Workload } from '../../engine/protocol';
import { customerProtocolLayer } from './protocol/customer';
import { presentation } from './presentation/visuals';
import { computePaymentMetrics } from './metrics';
import { createPaymentNodes, paymentsParamSpecs, resolvePaymentsParams } from './protocol/params';
import { scenarios } from './scenarios';
import { bankProtocolLayer, databaseProtocolLayer } from './protocol/bankAndDatabase';
import { guards, rules } from './presentation/rules';
import { paymentServerLayer } from './protocol/paymentServer';

export const workload: Workload = {
  id: 'payments',
  version: 2,
  idea: 'Several servers process payments through one bank, and each invoice must be charged exactly once.',
  params: paymentsParamSpecs,
  app: paymentServerLayer,
  kinds: {
    customer: { parts: { app: customerProtocolLayer }, order: ['app'] },
    bank: { parts: { app: bankProtocolLayer }, order: ['app'] },
    database: { parts: { app: databaseProtocolLayer }, order: ['app'] },
  },
  otherNodes: createPaymentNodes,
  resolveParams: resolvePaymentsParams,
  metrics: computePaymentMetrics,
  rules,
  presentation,
  presets: scenarios,
  guards,
};
