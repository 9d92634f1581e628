/** The Multi-Paxos variant: a distinguished leader replicates a log of commands. */
import type { Variant } from '../../../engine/protocol';
import { multiParams, resolveMulti } from '../protocol/params';
import { authority } from '../protocol/multi/authority';
import { multiFace } from '../presentation/multi/visuals';
import { MULTI_ELECTION_MESSAGES } from '../protocol/messages';
import { multiPart } from '../protocol/multi/layer';
import { multiRules } from '../presentation/multi/rules';

export const multiVariant = {
  mandate: 'majority',
  kinds: { replica: { parts: { paxos: multiPart }, order: ['paxos'] } },
  params: multiParams,
  resolveParams: resolveMulti,
  authority,
  electionMessages: MULTI_ELECTION_MESSAGES,
  rules: multiRules,
  face: multiFace,
} as const satisfies Variant;
