/** The Multi-Paxos variant: a distinguished leader replicates a log of commands. */
import type { VariantOverrides } from '../../../engine/protocol';
import { multiPaxosParamSpecs, resolveMultiPaxosParams } from '../protocol/params';
import { findMultiPaxosLeaderWithQuorum } from '../protocol/multi/effectiveLeader';
import { multiPaxosPresentation } from '../presentation/multi/visuals';
import { MULTI_PAXOS_ELECTION_MESSAGES } from '../protocol/messages';
import { multiPaxosLayer } from '../protocol/multi/handlerTable';
import { multiPaxosRules } from '../presentation/multi/rules';

export const multiPaxosVariant = {
  leadershipRule: 'majority',
  kinds: { replica: { parts: { paxos: multiPaxosLayer }, order: ['paxos'] } },
  params: multiPaxosParamSpecs,
  resolveParams: resolveMultiPaxosParams,
  authority: findMultiPaxosLeaderWithQuorum,
  electionMessages: MULTI_PAXOS_ELECTION_MESSAGES,
  rules: multiPaxosRules,
  presentation: multiPaxosPresentation,
  textbookTiming: {
    params: {},
    backgroundTimers: ['retry', 'heartbeat'],
    timerParams: {
      retryMs: { starts: ['retry'], implies: { heartbeatMs: 2 } },
      heartbeatMs: { starts: ['heartbeat'] },
    },
  },
} as const satisfies VariantOverrides;
