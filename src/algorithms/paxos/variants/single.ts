/** Single-decree Paxos as a variant: one decision for ever, on which node leads. */
import type { Variant } from '../../../engine/protocol';
import { authority } from '../../../sdk/authority';
import { resolveSingle, singleParams } from '../protocol/params';
import { singleFace } from '../presentation/single/visuals';
import { SINGLE_ELECTION_MESSAGES } from '../protocol/messages';
import { singlePart } from '../protocol/single/layer';
import { singleRules } from '../presentation/single/rules';

export const singleVariant = {
  mandate: 'component',
  // Who was chosen stays chosen, dead or alive; a node that missed it need not find out.
  recovers: false,
  kinds: { replica: { parts: { paxos: singlePart }, order: ['paxos'] } },
  params: singleParams,
  resolveParams: resolveSingle,
  authority,
  electionMessages: SINGLE_ELECTION_MESSAGES,
  rules: singleRules,
  face: singleFace,
} as const satisfies Variant;
