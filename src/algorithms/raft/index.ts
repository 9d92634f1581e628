/**
 * Raft (D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC
 * 2014): leader election, log replication and the commit rule of Figure 2. Start reading at the
 * protocol layer, then the election handlers. README.md lists the guarantees and omissions.
 */
import type { Algorithm } from '../../engine/protocol';
import { findRaftLeaderWithQuorum, getVoterGroups } from './protocol/effectiveLeader';
import { raftPresentation } from './presentation/visuals';
import { RAFT_ELECTION_MESSAGES } from './protocol/messages';
import { raftParamSpecs, resolveRaftScenarioParams } from './protocol/params';
import { raftLayer } from './protocol/handlerTableAndStartup';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { raftPseudocodeRules, raftRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'raft',
  version: 4,
  idea: 'A majority elects at most one leader per term, and only a candidate with an up-to-date log can win.',
  leadershipRule: 'majority',
  variantNames: [],
  params: raftParamSpecs,
  kinds: { replica: { parts: { raft: raftLayer }, order: ['raft'] } },
  candidates: 'replica',
  resolveParams: resolveRaftScenarioParams,
  authority: findRaftLeaderWithQuorum,
  voters: getVoterGroups,
  electionMessages: RAFT_ELECTION_MESSAGES,
  rules: raftPseudocodeRules,
  presentation: raftPresentation,
  textbookTiming: {
    params: {},
    backgroundTimers: ['election', 'heartbeat', 'quorum', 'lease'],
    timerParams: {
      // Without heartbeats, the followers would depose every leader.
      electionTimeoutMs: { starts: ['election', 'quorum', 'lease'], implies: { heartbeatMs: 2 } },
      heartbeatMs: { starts: ['heartbeat'] },
      tickMs: { needs: 'electionTimeoutMs' },
    },
  },
  guards: buildRuleConditionEvaluators(raftRuleTable),
};
