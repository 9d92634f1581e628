/**
 * Chubby: replicas elect at most one master at a time and renew its lease. Clients hold sessions
 * and elect a primary by acquiring a lock. Start reading at the protocol layers, then the voting
 * and client handlers. README.md lists the guarantees and their limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { findActiveMaster } from './protocol/findActiveMaster';
import { presentation } from './presentation/visuals';
import { CHUBBY_ELECTION_MESSAGES } from './protocol/messages';
import { createChubbyClientNodes, chubbyParamSpecs, resolveChubbyParams } from './protocol/params';
import { chubbyClientLayer, chubbyReplicaLayer } from './protocol/handlerTables';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { chubbyPseudocodeRules, chubbyRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'chubby',
  version: 2,
  idea: 'Replicas elect a master that holds a lease. Clients elect a primary by acquiring a lock.',
  leadershipRule: 'granted',
  quorum: true,
  variantNames: [],
  params: chubbyParamSpecs,
  kinds: {
    replica: { parts: { chubby: chubbyReplicaLayer }, order: ['chubby'] },
    client: { parts: { client: chubbyClientLayer }, order: ['client'] },
  },
  candidates: 'replica',
  otherNodes: createChubbyClientNodes,
  resolveParams: resolveChubbyParams,
  authority: findActiveMaster,
  electionMessages: CHUBBY_ELECTION_MESSAGES,
  rules: chubbyPseudocodeRules,
  presentation,
  guards: buildRuleConditionEvaluators(chubbyRuleTable),
};
