/**
 * etcd: a Raft-replicated store with leases, whose clients elect a leader by the creation order of
 * their keys. Start with the protocol layers, then the server and client handlers. The README lists
 * the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { getEmbeddedRaftRuleConditions, embeddedRaftLayer } from '../raft/embedded';
import {
  ETCD_RAFT_EMBEDDING,
  findEtcdElectionLeader,
  findEtcdRaftLeader,
} from './protocol/effectiveLeader';
import { presentation } from './presentation/visuals';
import { ETCD_ELECTION_MESSAGES } from './protocol/messages';
import { createEtcdServerNodes, etcdParamSpecs, resolveEtcdParams } from './protocol/params';
import { etcdClientLayer, etcdServerLayer } from './protocol/handlerTables';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { etcdPseudocodeRules, etcdRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'etcd',
  version: 3,
  idea: 'Each candidate creates a key with a lease and watches its predecessor. The oldest key wins. Based on etcd 3.5 and later.',
  leadershipRule: 'granted',
  // An application that does not watch `session.Done()` gets a new session only by restarting.
  rejoinsBy: ({ careful }) => (careful === true ? null : 'restart'),
  variantNames: [],
  params: etcdParamSpecs,
  kinds: {
    candidate: { parts: { client: etcdClientLayer }, order: ['client'] },
    replica: {
      parts: { store: etcdServerLayer, raft: embeddedRaftLayer },
      order: ['store', 'raft'],
    },
  },
  candidates: 'candidate',
  otherNodes: createEtcdServerNodes,
  resolveParams: resolveEtcdParams,
  authority: findEtcdElectionLeader,
  storeLeader: findEtcdRaftLeader,
  electionMessages: ETCD_ELECTION_MESSAGES,
  rules: etcdPseudocodeRules,
  presentation,
  guards: {
    ...buildRuleConditionEvaluators(etcdRuleTable),
    ...getEmbeddedRaftRuleConditions(ETCD_RAFT_EMBEDDING),
  },
};
