/**
 * The register workload: users read and write one value through the leader during faults. A
 * partition costs either availability or consistency. Start reading at the server's handlers; see
 * README.md.
 */
import type { Workload } from '../../engine/protocol';
import { presentation } from './presentation/visuals';
import { computeRegisterMetrics, listStillGrowingMetrics } from './metrics';
import {
  createRegisterUserNodes,
  registerParamSpecs,
  resolveRegisterParams,
} from './protocol/params';
import { scenarios } from './scenarios';
import { guards, rules } from './presentation/rules';
import { registerServerLayer } from './protocol/server';
import { registerUserLayer } from './protocol/userClient';

export const workload: Workload = {
  id: 'register',
  version: 1,
  idea: 'Users read and write one replicated value. A partition forces a choice between consistency and availability.',
  params: registerParamSpecs,
  app: registerServerLayer,
  kinds: { user: { parts: { app: registerUserLayer }, order: ['app'] } },
  otherNodes: createRegisterUserNodes,
  resolveParams: resolveRegisterParams,
  metrics: computeRegisterMetrics,
  levels: ['waitMs'],
  ongoing: listStillGrowingMetrics,
  rules,
  presentation,
  presets: scenarios,
  guards,
};
