/**
 * The orchestrator workload: workers monitor API servers, and the leader monitors the workers. It
 * shows why monitors need monitoring too. Start reading at the worker's handlers; see README.md.
 */
import type { Workload } from '../types';
import { presentation } from './presentation/visuals';
import { computeOrchestratorMetrics, listStillGrowingMetrics } from './metrics';
import { createApiServerNodes, paramSpecs, resolveParams } from './protocol/params';
import { scenarios } from './scenarios';
import { guards, rules } from './presentation/rules';
import { apiServerLayer, orchestratorWorkerLayer } from './protocol/workerAndApiServer';

export const workload: Workload = {
  id: 'orchestrator',
  version: 1,
  idea: 'Workers monitor and restart API servers, and the elected leader monitors the workers.',
  params: paramSpecs,
  app: orchestratorWorkerLayer,
  kinds: { api: { parts: { app: apiServerLayer }, order: ['app'] } },
  otherNodes: createApiServerNodes,
  resolveParams,
  metrics: computeOrchestratorMetrics,
  levels: ['apiUptime', 'apisUp'],
  ongoing: listStillGrowingMetrics,
  rules,
  presentation,
  presets: scenarios,
  guards,
};
