/**
 * Consul: a Raft-replicated store with sessions that have a TTL, and a lock whose holder is the
 * leader. Start with the protocol layers, then the server and client handlers. The README lists the
 * guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { embeddedGuards, embeddedRaft } from '../raft/embedded';
import { guardsOf } from '../../sdk/ruleTable';
import { RAFT, authority, storeLeader } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { doubts, otherNodes, params, resolveParams } from './protocol/params';
import { clientPart, serverPart } from './protocol/layers';
import { rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'consul',
  version: 3,
  idea: 'The candidate whose session holds the lock is the leader. If that session expires, its successor must wait out a lock-delay. Based on Consul 1.20 and later, with raft_multiplier 5 and hashicorp/raft 1.7.',
  mandate: 'granted',
  variantNames: [],
  params,
  kinds: {
    candidate: { parts: { client: clientPart }, order: ['client'] },
    replica: { parts: { store: serverPart, raft: embeddedRaft }, order: ['store', 'raft'] },
  },
  candidates: 'candidate',
  otherNodes,
  resolveParams,
  doubts,
  authority,
  storeLeader,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: { ...guardsOf(table), ...embeddedGuards(RAFT) },
};
