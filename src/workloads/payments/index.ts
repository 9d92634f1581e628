/**
 * The payments workload: several servers sit between customers and a bank, and only the leader may
 * charge. It shows why leader election is needed, and why it is not enough. Start reading at the
 * server's handlers; see README.md.
 */
import type { Workload } from '../types';
import { customerPart } from './protocol/customer';
import { face } from './presentation/visuals';
import { figures } from './metrics';
import { otherNodes, params, resolveParams } from './protocol/params';
import { presets } from './scenarios';
import { bankPart, databasePart } from './protocol/resources';
import { guards, rules } from './presentation/rules';
import { serverPart } from './protocol/server';

export const workload: Workload = {
  id: 'payments',
  version: 2,
  idea: 'Several servers process payments through one bank, and each invoice must be charged exactly once.',
  params,
  app: serverPart,
  kinds: {
    customer: { parts: { app: customerPart }, order: ['app'] },
    bank: { parts: { app: bankPart }, order: ['app'] },
    database: { parts: { app: databasePart }, order: ['app'] },
  },
  otherNodes,
  resolveParams,
  figures,
  rules,
  face,
  presets,
  guards,
};
