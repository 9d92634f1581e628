/**
 * Raft (D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC
 * 2014): leader election, log replication and the commit rule of Figure 2. Start reading at the
 * protocol layer, then the election handlers. README.md lists the guarantees and omissions.
 */
import type { Algorithm } from '../../engine/protocol';
import { authority, voters } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { params, resolveParams } from './protocol/params';
import { raft } from './protocol/layer';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'raft',
  version: 3,
  idea: 'A majority elects at most one leader per term, and only a candidate with an up-to-date log can win.',
  mandate: 'majority',
  variantNames: [],
  params,
  kinds: { replica: { parts: { raft }, order: ['raft'] } },
  candidates: 'replica',
  resolveParams,
  authority,
  voters,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: guardsOf(table),
};
