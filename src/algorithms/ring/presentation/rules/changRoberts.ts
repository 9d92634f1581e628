/** The rule tables of both Chang-Roberts variants. */
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { State } from '../../protocol/types';
import type { Rules } from './shared';
import {
  CHANG,
  COMPLETES,
  CONCLAVE_SOURCE,
  DISCARDS,
  IS_NOT_OWN,
  IS_OUTRANKED,
  IS_OWN,
  LEARNS,
  ON_ELECTED,
  ON_ELECTION,
  OUTRANKS,
  RELAYS,
  SENDS_ID,
  START_ELECTION,
  WINS,
  addRecoveryRules,
  rateSharedRules,
} from './shared';

const MERZ = 'S. Merz, TLA+ specification ChangRoberts';

// Rules that both Chang-Roberts variants share.

export const commonRules = {
  CR2: {
    group: ON_ELECTION,
    source: CHANG,
    else: { of: 'CR5', if: IS_NOT_OWN },
    if: OUTRANKS,
    lines: ['if x outranks id: become a relay; forward ELECTION(x)'],
    importance: 'main each',
    row: 'forward[s|] <ID {{id}}|IDs>',
    action: 'forwardId(id)',
    reason: 'because [its own ID is|their own IDs are] not <{{better}}|better>',
    caption:
      '{{node, Node}} forwards ID {{id}} to {{next, node}}, because that ID is {{better}} than its own.',
  },
  CR4: {
    group: ON_ELECTION,
    source: CHANG,
    else: { of: 'CR2', if: IS_OUTRANKED },
    if: 'i is a participant',
    lines: ['if id outranks x and i is a participant: discard x'],
    importance: 'main each',
    row: 'discard[s|] <ID {{id}}|IDs>',
    action: 'discardId(id)',
    reason: 'because [its own ID is|their own IDs are] <{{better}}|better>',
    caption: DISCARDS,
  },
  CR5: {
    group: ON_ELECTION,
    source: CHANG,
    if: IS_OWN,
    lines: ['if x = id: leader := i; send ELECTED(id) to successor'],
    importance: 'main each',
    row: 'get[s|] [its|their] own ID and win[s|]',
    caption: WINS,
  },
  CR7: {
    group: ON_ELECTED,
    source: CHANG,
    else: { of: 'CR8', if: IS_NOT_OWN },
    lines: ['on ELECTED(x), x ≠ id: leader := x; forward the message'],
    row: 'follow[s|] {{holder, node}}',
    action: 'follow',
    reason: 'and pass[es|] the announcement on',
    caption: LEARNS,
  },
  CR8: {
    group: ON_ELECTED,
    source: CHANG,
    if: IS_OWN,
    lines: ['on ELECTED(id): the election is complete'],
    row: 'get[s|] [its|their] announcement[|s] back',
    caption: COMPLETES,
  },
} satisfies Rules;
const { CR2, CR4, CR5 } = commonRules;
const CR7 = { ...commonRules.CR7, importance: 'main each' } as const;
const CR8 = { ...commonRules.CR8, importance: 'detail each' } as const;

export const changRobertsRules = rateSharedRules(
  addRecoveryRules(SENDS_ID, {
    CR1: {
      group: START_ELECTION,
      source: CHANG,
      lines: ['send ELECTION(id) to successor; become a participant'],
    },
    CR2,
    CR3: {
      group: ON_ELECTION,
      source: CHANG,
      else: { of: 'CR4', if: 'i is not a participant' },
      lines: ['if id outranks x and i is not a participant: send ELECTION(id)'],
      importance: 'main each',
      row: 'replace[s|] <ID {{id}}|IDs> with [its|their] own',
      action: 'replaceId(id)',
      reason: 'which is <{{better}}|better>',
      caption:
        '{{node, Node}} replaces ID {{id}} with its own, which is {{better}}, and sends ELECTION({{own}}) to {{next, node}}.',
    },
    CR4,
    CR5,
    CR7,
    CR8,
  }),
);

export const passiveRules = rateSharedRules(
  addRecoveryRules(SENDS_ID, {
    CR1: {
      group: START_ELECTION,
      source: MERZ,
      lines: ['send ELECTION(id) to successor; become a candidate'],
    },
    CR2: { ...CR2, source: MERZ },
    CR4: { ...CR4, source: MERZ, lines: ['if id outranks x and i is a candidate: discard x'] },
    CR5,
    CR9: {
      group: ON_ELECTION,
      source: CONCLAVE_SOURCE,
      // This branch is reached only by a candidate or the leader, because rule CR6 handles all other
      // nodes.
      else: {
        of: 'CR4',
        if: (_, { before }) => ({
          text: 'i is the leader',
          value: `leader ${formatPseudocodeValue((before as State).leader)}`,
        }),
      },
      lines: ['if id outranks x and i is the leader: discard x; send ELECTED(id)'],
      importance: 'detail each',
      row: 'announce[s|] [itself|themselves] again',
      caption:
        '{{node, Node}} discards ID {{id}}, because its own ID is {{better}}. It is already the coordinator, so it resends ELECTED.',
    },
    CR6: {
      group: ON_ELECTION,
      source: MERZ,
      else: { of: 'CR5', if: IS_NOT_OWN },
      if: 'i is neither a candidate nor the leader',
      lines: ['if i is not a candidate: always forward ELECTION(x)'],
      importance: 'detail each',
      row: 'relay[s|] <a message|messages>',
      reason: 'with <ID {{id}}|another ID>, because [it is|they are] not competing',
      caption: RELAYS,
    },
    CR7,
    CR8,
  }),
);
