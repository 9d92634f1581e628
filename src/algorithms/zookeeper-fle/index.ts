/**
 * ZooKeeper's Fast Leader Election (FLE), with leader activation and a simple broadcast (Apache
 * ZooKeeper: FastLeaderElection.java, Leader.java, Learner.java, and the "Internals" page). Start
 * reading at the `fle` layer, then `onVoteNotification`. README.md lists the guarantees.
 */
import type { Algorithm } from '../../engine/protocol';
import { findEffectiveFleLeader } from './protocol/effectiveLeader';
import { presentation } from './presentation/visuals';
import { FLE_ELECTION_MESSAGES } from './protocol/messages';
import { fleParamSpecs, resolveFleParams } from './protocol/params';
import { fleLayer } from './protocol/handlerTableAndStartup';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { flePseudocodeRules, fleRuleTable } from './presentation/rules';
import { formatFleRuleValue } from './protocol/zxid';

export const algorithm: Algorithm = {
  id: 'zookeeper-fle',
  version: 4,
  idea: 'Servers exchange votes until a quorum agrees on the server with the most recent log. Based on ZooKeeper 3.9.3 and later.',
  leadershipRule: 'majority',
  ranksNodes: true,
  variantNames: [],
  params: fleParamSpecs,
  kinds: { replica: { parts: { fle: fleLayer }, order: ['fle'] } },
  candidates: 'replica',
  resolveParams: resolveFleParams,
  // A server that accepted an epoch in which no leader was established cannot rejoin until the next
  // election.
  rejoinsBy: () => 'suspicion',
  authority: findEffectiveFleLeader,
  electionMessages: FLE_ELECTION_MESSAGES,
  rules: flePseudocodeRules,
  presentation,
  textbookTiming: {
    params: { finalizeWaitMs: 2, connectMs: 2 },
    backgroundTimers: ['resend', 'ping', 'initLimit', 'syncLimit'],
    timerParams: {
      resendMs: { starts: ['resend'] },
      pingEveryMs: { starts: ['ping'] },
      initLimitMs: { starts: ['initLimit'] },
      syncLimitMs: { starts: ['syncLimit'], implies: { pingEveryMs: 2 } },
    },
  },
  guards: buildRuleConditionEvaluators(fleRuleTable, formatFleRuleValue),
};
