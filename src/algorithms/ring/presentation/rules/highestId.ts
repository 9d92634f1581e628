/** The rule table of the variant `highest-id`. */
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition } from '../../../../sdk/ruleTable';
import { createRuleCondition } from '../../../shared/ruleConditionFormatters';
import { createPingRules } from '../../../shared/pingDetectorRuleTable';
import {
  CONCLAVE_SOURCE,
  PING_LINES,
  START,
  START_ELECTION,
  createStartRules,
  forwardingRules,
  rateSharedRules,
  withInitiator,
} from './shared';

const HIGHEST_ID = 'The ring election of Tanenbaum and van Steen, with only the list’s highest ID';

const withBothIds = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ id, own }) => `id ${formatPseudocodeValue(own)}, x ${formatPseudocodeValue(id)}`,
  );

const ON_HIGHEST_SO_FAR = { group: 'On ELECTION(x, initiator, attempt)', source: HIGHEST_ID };
const ON_WINNER = { group: 'On ELECTED(x, initiator, attempt)', source: HIGHEST_ID };
const SENDS_OWN_ID = 'sends its own ID to {{next, node}}.';

export const highestIdRules = rateSharedRules({
  ...createStartRules(SENDS_OWN_ID),
  HI7: {
    group: START,
    source: CONCLAVE_SOURCE,
    if: 'i knows no leader',
    lines: ['when the restart timer expires with no leader: start an election'],
    importance: 'main',
    row: 'start[s|] <an election|elections>',
    action: 'startElection',
    reason: 'because no announcement came in time',
    caption: `{{node, Node}} gets no announcement in time and initiates an election. It ${SENDS_OWN_ID}`,
  },
  HI1: {
    group: START_ELECTION,
    source: HIGHEST_ID,
    lines: ['attempt := attempt + 1', 'send ELECTION(id, i, attempt) to successor'],
  },
  HI4: {
    ...ON_HIGHEST_SO_FAR,
    if: withInitiator('i is the initiator'),
    lines: ['if i is the initiator: leader := x; send ELECTED(x) to successor'],
    importance: 'main',
    row: 'announce[s|] {{holder, node}} as leader',
    action: 'followAndAnnounce',
    reason: 'because [its|their] ELECTION has come back with that ID',
    caption:
      'The message returns with ID {{id}}, so its initiator, {{node, node}}, announces {{holder, node}} as the leader.',
  },
  HI2: {
    ...ON_HIGHEST_SO_FAR,
    else: { of: 'HI4', if: withInitiator('i is not the initiator') },
    if: withBothIds('id outranks x'),
    lines: ['else if id outranks x: forward ELECTION(id)'],
    importance: 'main',
    row: 'replace[s|] <ID {{id}}|IDs> with [its|their] own',
    action: 'replaceId(id)',
    reason: 'which is <{{better}}|better>',
    caption:
      '{{node, Node}} replaces ID {{id}} with its own {{better}} ID, {{own}}, and passes it on.',
  },
  HI3: {
    ...ON_HIGHEST_SO_FAR,
    else: { of: 'HI2', if: withBothIds('id does not outrank x') },
    lines: ['else: forward ELECTION(x)'],
    importance: 'main',
    row: 'forward[s|] <ID {{id}}|IDs>',
    action: 'forwardId(id)',
    reason: 'because [its own ID is|their own IDs are] not <{{better}}|better>',
    caption: '{{node, Node}} passes ID {{id}} on unchanged, because its own is not {{better}}.',
  },
  HI6: {
    ...ON_WINNER,
    if: withInitiator('i is the initiator'),
    lines: ['if i is the initiator: the election is complete'],
    row: 'get[s|] [its|their] announcement[|s] back',
    reason: 'so [it goes|they go] no further',
    caption: 'The announcement returns to its initiator, {{node, node}}, and stops there.',
  },
  HI5: {
    ...ON_WINNER,
    else: { of: 'HI6', if: withInitiator('i is not the initiator') },
    lines: ['else: leader := x; forward the message'],
    row: { true: 'learn[s|] that [it leads|they lead]', other: 'follow[s|] {{holder, node}}' },
    action: { other: 'follow' },
    reason: 'and pass[es|] the announcement on',
    caption: {
      by: 'isWinner',
      true: '{{node, Node}} learns that it is the leader, and passes the announcement on.',
      false:
        '{{node, Node}} learns that {{holder, node}} is the leader, and passes the announcement on.',
    },
    getValues: ({ after, step }) => ({ isWinner: after.leader === step.node }),
  },
  ...forwardingRules,
  PA3: {
    ...forwardingRules.PA3,
    caption:
      '{{node, Node}} gets no ACK from {{silent, node}}, so it skips that node and tries {{next, node}}.',
  },
  PA6: {
    ...forwardingRules.PA6,
    lines: ['on a message whose type, initiator and attempt i has seen: discard it'],
    importance: 'main',
    row: 'discard[s|] <a duplicate|duplicates>',
    caption:
      '{{node, Node}} has already seen this {{type}} message, started by {{origin, node}}, and discards it.',
  },
  ...createPingRules({
    lines: PING_LINES,
    row: 'ping[s|] {{leader, node}}',
    caption:
      '{{node, Node}} sends PING to its leader, {{leader, node}}, to check that it is alive.',
  }),
});
