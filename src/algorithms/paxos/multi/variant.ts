/** Multi-Paxos as a variant: a distinguished leader, and a log of commands. */
import type { Variant } from '../../../engine/protocol';
import { multiParams, resolveMulti } from '../params';
import { authority } from './authority';
import { multiFace } from './face';
import { MULTI_ELECTION_MESSAGES } from '../messages';
import { multiPart } from './part';
import { multiRules } from './rules';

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
