/**
 * The payments workload: several servers sit between customers and a bank, and only the leader may
 * charge. It shows why leader election is needed, and why it is not enough. Start reading at the
 * server's handlers; see README.md.
 */
import { defineWorkload } from '../../sdk/defineWorkload';
import { computeMetrics } from './metrics';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { bank, database } from './protocol/bankAndDatabase';
import { customer } from './protocol/customer';
import { BANK, DATABASE, deriveParams, listCustomers, params } from './protocol/params';
import { server } from './protocol/server';
import { scenarios } from './scenarios';

export const workload = defineWorkload({
  id: 'payments',
  version: 2,
  description:
    'Several servers process payments through one bank, and each invoice must be charged exactly once.',
  params,
  deriveParams,
  candidateLayer: server,
  nodeKinds: {
    customer: { layer: customer, nodes: listCustomers },
    bank: { layer: bank, nodes: () => [BANK] },
    database: { layer: database, nodes: () => [DATABASE] },
  },
  metrics: computeMetrics,
  rules,
  presentation,
  scenarios,
});
