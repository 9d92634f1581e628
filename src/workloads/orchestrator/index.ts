/**
 * The orchestrator: API servers, workers that look after them, and a leader that looks after the workers.
 * Why somebody must watch the watcher. Start reading at `worker.ts`; see README.md.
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
