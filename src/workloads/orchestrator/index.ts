/**
 * The orchestrator workload: workers monitor API servers, and the leader monitors the workers. It
 * shows why monitors need monitoring too. Start reading at the worker's handlers; see README.md.
 */
import type { Workload } from '../../engine/protocol';
import { presentation } from './presentation/visuals';
import { computeOrchestratorMetrics, listStillGrowingMetrics } from './metrics';
import {
  createApiServerNodes,
  orchestratorParamSpecs,
  resolveOrchestratorParams,
} from './protocol/params';
import { scenarios } from './scenarios';
import { guards, rules } from './presentation/rules';
import { monitoredApiServerLayer, orchestratorWorkerLayer } from './protocol/workerAndApiServer';

export const workload: Workload = {
  id: 'orchestrator',
  version: 1,
  idea: 'Workers monitor and restart API servers, and the elected leader monitors the workers.',
  params: orchestratorParamSpecs,
  app: orchestratorWorkerLayer,
  kinds: { api: { parts: { app: monitoredApiServerLayer }, order: ['app'] } },
  otherNodes: createApiServerNodes,
  resolveParams: resolveOrchestratorParams,
  metrics: computeOrchestratorMetrics,
  levels: ['apiUptime', 'apisUp'],
  ongoing: listStillGrowingMetrics,
  rules,
  presentation,
  presets: scenarios,
  guards,
};
