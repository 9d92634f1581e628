/**
 * Chubby: replicas elect at most one master at a time and renew its lease. Clients hold sessions
 * and elect a primary by acquiring a lock. Start reading at `protocol/layer.ts`, then `election.ts`
 * and `client.ts`. README.md lists the guarantees and their limits.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { numberNodes } from '../../sdk/nodeKinds';
import { about } from './presentation/about';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { voting } from './presentation/voting/index';
import { client } from './protocol/client';
import { findActiveMaster, holdsLease } from './protocol/election';
import { replica } from './protocol/layer';
import { listLockClaims } from './protocol/lockClaims';
import { electionMessages } from './protocol/messages';
import { MAX_CLIENTS, deriveParams, params } from './protocol/params';

export const algorithm = defineAlgorithm({
  id: 'chubby',
  version: 4,
  description:
    'Replicas elect a master that holds a lease. Clients elect a primary by acquiring a lock.',
  about,
  leadershipRule: 'granted',
  quorum: true,
  authority: findActiveMaster,
  holdsLease,
  listLockClaims,
  matchDetection: ({ silenceMs, heartbeatMs }) => ({
    leaseMs: silenceMs,
    renewEveryMs: heartbeatMs,
    backoffMs: [silenceMs / 30, silenceMs / 2],
  }),
  params,
  deriveParams,
  nodeKinds: {
    replica: { layers: { chubby: replica } },
    client: { layers: { client }, nodes: ({ clients }) => numberNodes('c', clients, MAX_CLIENTS) },
  },
  heartbeats: ['RENEW', 'RENEW_ACK'],
  electionMessages,
  rules,
  presentation,
  specialCase: voting,
});
