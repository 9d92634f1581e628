/**
 * ZooKeeper's leader election recipe. Candidates are clients of a standalone server or of an
 * ensemble that runs its own election (the embedded `zookeeper-fle`). Start reading at
 * `zooKeeperClientLayer` and `zooKeeperServerLayer`, then `joinZooKeeperElection`. README.md lists
 * the guarantees and their limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { embeddedFleLayer, createEmbeddedFleRuleConditions } from '../zookeeper-fle/embedded';
import { findLowestZnodeOwner, findEnsembleLeader } from './protocol/effectiveLeader';
import { FLE_EMBEDDING, presentation } from './presentation/visuals';
import { ZOOKEEPER_ELECTION_MESSAGES } from './protocol/messages';
import {
  createZooKeeperServerNodes,
  zooKeeperParamSpecs,
  resolveZooKeeperParams,
} from './protocol/params';
import { zooKeeperClientLayer, zooKeeperServerLayer } from './protocol/handlerTables';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import {
  UNREACHABLE_FLE_RULES,
  zooKeeperPseudocodeRules,
  zooKeeperRuleTable,
} from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'zookeeper',
  version: 3,
  idea: 'Each candidate creates a sequential znode and watches its predecessor. The znode with the lowest sequence number wins. Based on ZooKeeper 3.9.3 and later.',
  leadershipRule: 'granted',
  variantNames: ['successor', 'herd'],
  params: zooKeeperParamSpecs,
  kinds: {
    client: { parts: { client: zooKeeperClientLayer }, order: ['client'] },
    server: { parts: { zookeeper: zooKeeperServerLayer }, order: ['zookeeper'] },
    replica: {
      parts: { zookeeper: zooKeeperServerLayer, fle: embeddedFleLayer },
      order: ['zookeeper', 'fle'],
    },
  },
  candidates: 'client',
  otherNodes: createZooKeeperServerNodes,
  resolveParams: resolveZooKeeperParams,
  authority: findLowestZnodeOwner,
  storeLeader: findEnsembleLeader,
  electionMessages: ZOOKEEPER_ELECTION_MESSAGES,
  rules: zooKeeperPseudocodeRules,
  presentation,
  guards: {
    ...buildRuleConditionEvaluators(zooKeeperRuleTable),
    ...createEmbeddedFleRuleConditions(FLE_EMBEDDING, UNREACHABLE_FLE_RULES),
  },
};
