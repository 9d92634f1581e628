/**
 * The leader election of Kubernetes as its client library has it: one record, written by compare-and-swap,
 * and candidates that look only at their own clocks. Start reading at `parts.ts`, then `electing.ts`; what
 * it promises and what not is in README.md.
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
