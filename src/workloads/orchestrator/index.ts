/**
 * The orchestrator workload: workers monitor API servers, and the leader monitors the workers. It
 * shows why monitors need monitoring too. Start reading at the worker's handlers; see README.md.
 */
import type { Workload } from '../types';
import { face } from './presentation/visuals';
import { figures, listOngoing } from './metrics';
import { otherNodes, params, resolveParams } from './protocol/params';
import { presets } from './scenarios';
import { guards, rules } from './presentation/rules';
import { apiPart, workerPart } from './protocol/worker';

export const workload: Workload = {
  id: 'orchestrator',
  version: 1,
  idea: 'Workers monitor and restart API servers, and the elected leader monitors the workers.',
  params,
  app: workerPart,
  kinds: { api: { parts: { app: apiPart }, order: ['app'] } },
  otherNodes,
  resolveParams,
  figures,
  levels: ['apiUptime', 'apisUp'],
  ongoing: listOngoing,
  rules,
  face,
  presets,
  guards,
};
