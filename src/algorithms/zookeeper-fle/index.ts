/**
 * ZooKeeper's Fast Leader Election (FLE), with leader activation and a simple broadcast (Apache
 * ZooKeeper: FastLeaderElection.java, Leader.java, Learner.java, and the "Internals" page). Start
 * reading at the `fle` layer, then `onNotification`. README.md lists the guarantees.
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
  // A server that accepted an epoch in which no leader was established cannot rejoin until the next
  // election.
  rejoinsBy: () => 'suspicion',
  authority,
  electionMessages: ELECTION_MESSAGES,
  rules,
  face,
  guards: guardsOf(table, written),
};
