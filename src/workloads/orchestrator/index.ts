/**
 * The orchestrator workload: workers monitor API servers, and the leader monitors the workers. It
 * shows why monitors need monitoring too. Start reading at the worker's handlers; see README.md.
 */
import { defineWorkload } from '../../sdk/defineWorkload';
import { computeMetrics, listStillGrowingMetrics } from './metrics';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { apiServer } from './protocol/apiServer';
import { getParamWarnings, listApiServers, params } from './protocol/params';
import { worker } from './protocol/worker';
import { scenarios } from './scenarios';

export const workload = defineWorkload({
  id: 'orchestrator',
  version: 1,
  description:
    'Workers monitor and restart API servers, and the elected leader monitors the workers. The API servers stand behind a load balancer, which is not modeled.',
  params,
  getParamWarnings,
  candidateLayer: worker,
  nodeKinds: { api: { layer: apiServer, nodes: listApiServers } },
  metrics: computeMetrics,
  levels: ['apiUptime', 'apisUp'],
  ongoing: listStillGrowingMetrics,
  rules,
  presentation,
  scenarios,
});
