/** The single-decree Paxos variant: one final decision on which node is the leader. */
import type { Variant } from '../../../engine/protocol';
import { authority } from '../../../sdk/authority';
import { resolveSingle, singleParams } from '../protocol/params';
import { singleFace } from '../presentation/single/visuals';
import { SINGLE_ELECTION_MESSAGES } from '../protocol/messages';
import { singlePart } from '../protocol/single/layer';
import { singleRules } from '../presentation/single/rules';

export const singleVariant = {
  mandate: 'component',
  // The chosen leader is never replaced, even if it crashes, and a node that missed the decision
  // may never learn it.
  recovers: false,
  kinds: { replica: { parts: { paxos: singlePart }, order: ['paxos'] } },
  params: singleParams,
  resolveParams: resolveSingle,
  authority,
  electionMessages: SINGLE_ELECTION_MESSAGES,
  rules: singleRules,
  face: singleFace,
} as const satisfies Variant;
