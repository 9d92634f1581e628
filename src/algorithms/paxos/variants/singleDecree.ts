/** The single-decree Paxos variant: one final decision on which node is the leader. */
import type { VariantOverrides } from '../../../engine/protocol';
import { findLeaderWithMostFollowers } from '../../../sdk/findLeaderWithMostFollowers';
import { resolveSingleDecreeParams, singleDecreeParamSpecs } from '../protocol/params';
import { singleDecreePresentation } from '../presentation/single/visuals';
import { SINGLE_DECREE_ELECTION_MESSAGES } from '../protocol/messages';
import { singleDecreeLayer } from '../protocol/single/handlerTable';
import { singleDecreeRules } from '../presentation/single/rules';

export const singleDecreeVariant = {
  leadershipRule: 'component',
  // The chosen leader is never replaced, even if it crashes, and a node that missed the decision
  // may never learn it.
  recovers: false,
  kinds: { replica: { parts: { paxos: singleDecreeLayer }, order: ['paxos'] } },
  params: singleDecreeParamSpecs,
  resolveParams: resolveSingleDecreeParams,
  authority: findLeaderWithMostFollowers,
  electionMessages: SINGLE_DECREE_ELECTION_MESSAGES,
  rules: singleDecreeRules,
  presentation: singleDecreePresentation,
  // A nonzero `proposeAtMs` makes each proposer wait for its `propose` timer, which does not start.
  textbookTiming: {
    params: { proposeAtMs: [1] },
    backgroundTimers: ['propose', 'retry'],
    timerParams: { proposeAtMs: { starts: ['propose'] }, retryMs: { starts: ['retry'] } },
  },
} as const satisfies VariantOverrides;
