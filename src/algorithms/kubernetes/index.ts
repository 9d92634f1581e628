/**
 * Kubernetes leader election as implemented in client-go: one Lease object updated by
 * compare-and-swap, and candidates that rely only on their own clocks. Start reading at the
 * protocol layers, then the candidate's handlers. README.md lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { authority } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { doubts, otherNodes, params, resolveParams } from './protocol/params';
import { candidatePart, serverPart } from './protocol/layers';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'kubernetes',
  version: 4,
  idea: 'The leader keeps renewing a Lease object, and another candidate takes over if the renewals stop. Based on Kubernetes 1.27 and later.',
  mandate: 'granted',
  variantNames: [],
  params,
  kinds: {
    candidate: { parts: { kubernetes: candidatePart }, order: ['kubernetes'] },
    replica: { parts: { store: serverPart }, order: ['store'] },
  },
  candidates: 'candidate',
  otherNodes,
  resolveParams,
  doubts,
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: guardsOf(table),
};
