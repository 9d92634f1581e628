/**
 * The register workload: users read and write one value through the leader during faults. A
 * partition costs either availability or consistency. Start reading at the server's handlers; see
 * README.md.
 */
import { defineWorkload } from '../../sdk/defineWorkload';
import { computeMetrics, listStillGrowingMetrics } from './metrics';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { deriveParams, listUsers, params } from './protocol/params';
import { server } from './protocol/server';
import { user } from './protocol/user';
import { scenarios } from './scenarios';

export const workload = defineWorkload({
  id: 'register',
  version: 1,
  description:
    'Users read and write one replicated value. A partition forces a choice between consistency and availability.',
  params,
  deriveParams,
  candidateLayer: server,
  nodeKinds: { user: { layer: user, nodes: listUsers } },
  metrics: computeMetrics,
  levels: ['waitMs'],
  ongoing: listStillGrowingMetrics,
  rules,
  presentation,
  scenarios,
});
