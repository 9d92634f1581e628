/**
 * Chubby: replicas elect at most one master at a time and renew its lease. Clients hold sessions
 * and elect a primary by acquiring a lock. Start reading at the protocol layers, then the voting
 * and client handlers. README.md lists the guarantees and their limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { authority } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { otherNodes, params, resolveParams } from './protocol/params';
import { clientPart, replicaPart } from './protocol/layers';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'chubby',
  version: 2,
  idea: 'Replicas elect a master that holds a lease. Clients elect a primary by acquiring a lock.',
  mandate: 'granted',
  quorum: true,
  variantNames: [],
  params,
  kinds: {
    replica: { parts: { chubby: replicaPart }, order: ['chubby'] },
    client: { parts: { client: clientPart }, order: ['client'] },
  },
  candidates: 'replica',
  otherNodes,
  resolveParams,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: guardsOf(table),
};
