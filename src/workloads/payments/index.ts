/**
 * The payments workload: several servers sit between customers and a bank, and only the leader may
 * charge. It shows why leader election is needed, and why it is not enough. Start reading at the
 * server's handlers; see README.md.
 */
import type { Workload } from '../types';
import { customerLayer } from './protocol/customer';
import { presentation } from './presentation/visuals';
import { computeMetrics } from './metrics';
import { createPaymentNodes, paramSpecs, resolveParams } from './protocol/params';
import { scenarios } from './scenarios';
import { bankLayer, databaseLayer } from './protocol/bankAndDatabase';
import { guards, rules } from './presentation/rules';
import { serverLayer } from './protocol/server';

export const workload: Workload = {
  id: 'payments',
  version: 2,
  idea: 'Several servers process payments through one bank, and each invoice must be charged exactly once.',
  params: paramSpecs,
  app: serverLayer,
  kinds: {
    customer: { parts: { app: customerLayer }, order: ['app'] },
    bank: { parts: { app: bankLayer }, order: ['app'] },
    database: { parts: { app: databaseLayer }, order: ['app'] },
  },
  otherNodes: createPaymentNodes,
  resolveParams,
  metrics: computeMetrics,
  rules,
  presentation,
  presets: scenarios,
  guards,
};
