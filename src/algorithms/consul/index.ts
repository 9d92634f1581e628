/**
 * Consul: a Raft-replicated store with sessions that have a TTL, and a lock whose holder is the
 * leader. Start with the protocol layers, then the server and client handlers. The README lists the
 * guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { getEmbeddedRaftRuleConditions, embeddedRaftLayer } from '../raft/embedded';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import {
  CONSUL_RAFT_EMBEDDING,
  findLockHolder,
  findConsulRaftLeader,
} from './protocol/effectiveLeader';
import { presentation } from './presentation/visuals';
import { CONSUL_ELECTION_MESSAGES } from './protocol/messages';
import {
  getConsulParamWarnings,
  createConsulServerNodes,
  consulParamSpecs,
  resolveConsulParams,
} from './protocol/params';
import { consulClientLayer, consulServerLayer } from './protocol/handlerTables';
import { consulPseudocodeRules, consulRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'consul',
  version: 4,
  idea: 'The candidate whose session holds the lock is the leader. If that session expires, its successor must wait out a lock-delay. Based on Consul 1.20 and later, with raft_multiplier 5 and hashicorp/raft 1.7.',
  leadershipRule: 'granted',
  variantNames: [],
  params: consulParamSpecs,
  kinds: {
    candidate: { parts: { client: consulClientLayer }, order: ['client'] },
    replica: {
      parts: { store: consulServerLayer, raft: embeddedRaftLayer },
      order: ['store', 'raft'],
    },
  },
  candidates: 'candidate',
  otherNodes: createConsulServerNodes,
  resolveParams: resolveConsulParams,
  getParamWarnings: getConsulParamWarnings,
  authority: findLockHolder,
  storeLeader: findConsulRaftLeader,
  electionMessages: CONSUL_ELECTION_MESSAGES,
  rules: consulPseudocodeRules,
  presentation,
  guards: {
    ...buildRuleConditionEvaluators(consulRuleTable),
    ...getEmbeddedRaftRuleConditions(CONSUL_RAFT_EMBEDDING),
  },
};
