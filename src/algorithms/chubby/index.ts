/**
 * Chubby: replicas elect at most one master at a time and renew its lease. Clients hold sessions
 * and elect a primary by acquiring a lock. Start reading at the protocol layers, then the voting
 * and client handlers. README.md lists the guarantees and their limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { findActiveMaster } from './protocol/activeMaster';
import { presentation } from './presentation/visuals';
import { ELECTION_MESSAGES } from './protocol/messages';
import { createClientNodes, paramSpecs, resolveParams } from './protocol/params';
import { clientLayer, replicaLayer } from './protocol/layers';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { rules, chubbyRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'chubby',
  version: 2,
  idea: 'Replicas elect a master that holds a lease. Clients elect a primary by acquiring a lock.',
  leadershipRule: 'granted',
  quorum: true,
  variantNames: [],
  params: paramSpecs,
  kinds: {
    replica: { parts: { chubby: replicaLayer }, order: ['chubby'] },
    client: { parts: { client: clientLayer }, order: ['client'] },
  },
  candidates: 'replica',
  otherNodes: createClientNodes,
  resolveParams,
  authority: findActiveMaster,
  electionMessages: ELECTION_MESSAGES,
  rules,
  presentation,
  guards: buildRuleConditionEvaluators(chubbyRuleTable),
};
