/**
 * etcd: a Raft-replicated store with leases, whose clients elect a leader by the creation order of
 * their keys. Start reading at `protocol/server.ts` and `protocol/layer.ts`. The README lists
 * the guarantees and limits.
 */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { findEmbeddedRaftLeader } from '../raft/embedded';
import { listServers } from '../shared/raftStore/params';
import { about } from './presentation/about';
import { presentation } from './presentation/index';
import { rules } from './presentation/rules';
import { findLeader } from './protocol/database';
import { client } from './protocol/layer';
import { electionMessages } from './protocol/messages';
import { deriveParams, params } from './protocol/params';
import { raft, server } from './protocol/server';

export const algorithm = defineAlgorithm({
  id: 'etcd',
  version: 3,
  description:
    'Each candidate creates a key with a lease and watches its predecessor. The oldest key wins. Based on etcd 3.5 and later.',
  about,
  leadershipRule: 'granted',
  // An application that does not watch `session.Done()` gets a new session only by restarting.
  rejoinsBy: ({ careful }) => (careful === true ? null : 'restart'),
  authority: findLeader,
  storeLeader: (world) => findEmbeddedRaftLeader(world, raft.spec),
  // A TTL is whole seconds, and at least 2 s.
  matchDetection: ({ silenceMs, heartbeatMs }) =>
    silenceMs < 2000 ? null : { ttlMs: silenceMs, keepAliveMs: heartbeatMs },
  params,
  deriveParams,
  nodeKinds: {
    candidate: { layers: { client } },
    replica: { layers: { store: server }, embeds: raft, nodes: listServers },
  },
  electionMessages,
  rules,
  presentation,
});
