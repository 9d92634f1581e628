/**
 * ZooKeeper's own Fast Leader Election, the activation that makes an elected server a leader, and a
 * plain broadcast (Apache ZooKeeper: FastLeaderElection.java, Leader.java, Learner.java; the page
 * "Internals"). Start reading at `part.ts`, then `election.ts`; what it promises is in README.md.
 */
import type { Algorithm } from '../../engine/protocol';
import { authority } from './protocol/authority';
import { face } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { params, resolveParams } from './protocol/params';
import { fle } from './protocol/layer';
import { guardsOf } from '../../sdk/ruleTable';
import { rules, table } from './presentation/rules';
import { written } from './protocol/zxid';

export const algorithm: Algorithm = {
  id: 'zookeeper-fle',
  version: 3,
  idea: 'Servers exchange votes until a quorum agrees on the server with the most recent log. Based on ZooKeeper 3.9.3 and later.',
  mandate: 'majority',
  variantNames: [],
  params,
  kinds: { replica: { parts: { fle }, order: ['fle'] } },
  candidates: 'replica',
  resolveParams,
  // Who accepted an epoch that nobody came to lead is outside until the next election.
  rejoinsBy: () => 'suspicion',
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: guardsOf(table, written),
};
