/**
 * The register workload: users read and write one value through the leader during faults. A
 * partition costs either availability or consistency. Start reading at the server's handlers; see
 * README.md.
 */
import type { Workload } from '../types';
import { face } from './presentation/visuals';
import { figures, listOngoing } from './metrics';
import { otherNodes, params, resolveParams } from './protocol/params';
import { presets } from './scenarios';
import { guards, rules } from './presentation/rules';
import { serverPart } from './protocol/server';
import { userPart } from './protocol/user';

export const workload: Workload = {
  id: 'register',
  version: 1,
  idea: 'Users read and write one replicated value. A partition forces a choice between consistency and availability.',
  params,
  app: serverPart,
  kinds: { user: { parts: { app: userPart }, order: ['app'] } },
  otherNodes,
  resolveParams,
  figures,
  levels: ['waitMs'],
  ongoing: listOngoing,
  rules,
  face,
  presets,
  guards,
};
