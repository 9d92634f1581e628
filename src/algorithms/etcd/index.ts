/**
 * etcd: a Raft-replicated store with leases, whose clients elect a leader by the creation order of
 * their keys. Start with the protocol layers, then the server and client handlers. The README lists
 * the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { embeddedGuards, embeddedRaft } from '../raft/embedded';
import { RAFT, authority, storeLeader } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { otherNodes, params, resolveParams } from './protocol/params';
import { clientPart, storePart } from './protocol/layers';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'etcd',
  version: 2,
  idea: 'Each candidate creates a key with a lease and watches its predecessor. The oldest key wins. Based on etcd 3.5 and later.',
  mandate: 'granted',
  // An application that does not watch `session.Done()` gets a new session only by restarting.
  rejoinsBy: ({ careful }) => (careful === true ? null : 'restart'),
  variantNames: [],
  params,
  kinds: {
    candidate: { parts: { client: clientPart }, order: ['client'] },
    replica: { parts: { store: storePart, raft: embeddedRaft }, order: ['store', 'raft'] },
  },
  candidates: 'candidate',
  otherNodes,
  resolveParams,
  authority,
  storeLeader,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: { ...guardsOf(table), ...embeddedGuards(RAFT) },
};
