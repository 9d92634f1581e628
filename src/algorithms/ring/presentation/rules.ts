/**
 * The rule table of each ring election: pseudocode, conditions and captions. `i` is the node itself
 * and `id` is its ID. "Outranks" means higher or lower, depending on `winner`. The handlers decide
 * which rule applies.
 */
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition, TypedRuleTable } from '../../../sdk/ruleTable';
import {
  createRuleCondition,
  createEqualsCondition,
  HAS_INITIAL_LEADER_TEXT,
  NO_INITIAL_LEADER_TEXT,
} from '../../shared/ruleConditionFormatters';
import { didStepApplyRule } from '../../shared/stepPredicates';
import { createPingRules } from '../../shared/pingDetectorRuleTable';
import type { Params, State } from '../protocol/types';
import {
  describeAcknowledgedMessage,
  describeSuspicion,
  findFirstSent,
  formatList,
  getCaptionValues,
} from './captionValues';

type Rules = TypedRuleTable<State, Params>;

const CHANG = 'Chang, Roberts 1979; Coulouris et al., ring-based election';
const MERZ = 'S. Merz, TLA+ specification ChangRoberts';
const LIST = 'Tanenbaum, van Steen, ring election; Le Lann 1977';
const HIGHEST_ID = 'The ring election of Tanenbaum and van Steen, with only the list’s highest ID';
const HIRSCHBERG = 'Hirschberg, Sinclair 1980; Lynch, chapter 3';
const PETERSON = 'Peterson 1982; Dolev, Klawe, Rodeh 1982';
const CONCLAVE_SOURCE = 'Conclave’s choice (not specified in the sources)';

const START = 'On start, restart or suspected failure';
const START_ELECTION = 'Starting an election';
const ON_ELECTION = 'On ELECTION';
const ON_ELECTED = 'On ELECTED';

/** Builds a displayed condition that shows the received ID next to the node's own or temporary ID. */
const withIds = (text: string, name = 'own'): RuleCondition =>
  createRuleCondition(
    text,
    ({ id, [name]: other }) =>
      `${formatPseudocodeValue(id)} ${id === other ? '=' : '≠'} ${formatPseudocodeValue(other)}`,
  );

const IS_OWN = withIds('x = id');
const IS_NOT_OWN = withIds('x ≠ id');

/**
 * Builds a displayed condition that compares the received ID with the node's own. The operator
 * depends on whether the highest or the lowest ID wins.
 */
const compareIds =
  (operators: { max: string; min: string }): RuleCondition =>
  ({ id, own }, { params }) => ({
    text: `x ${operators[(params as Params).winner]} id`,
    value: `${formatPseudocodeValue(id)} ${Number(id) < Number(own) ? '<' : '>'} ${formatPseudocodeValue(own)}`,
  });

const OUTRANKS = compareIds({ max: '>', min: '<' });
const IS_OUTRANKED = compareIds({ max: '<=', min: '>=' });

const withBothIds = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ id, own }) => `id ${formatPseudocodeValue(own)}, x ${formatPseudocodeValue(id)}`,
  );

const withInitiator = (text: string): RuleCondition =>
  createRuleCondition(text, ({ initiator }) => `initiator ${formatPseudocodeValue(initiator)}`);

const withUnacked =
  (text: string): RuleCondition =>
  (_, { before }) => ({
    text,
    value: formatPseudocodeValue((before as State).unacked.map(({ to }) => to)),
  });

const withPhase = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ phase, currentPhase, status }) =>
      `phase ${formatPseudocodeValue(phase)}, now ${formatPseudocodeValue(currentPhase)}; ${formatPseudocodeValue(status)}`,
  );

// Caption fragments that several ring variants share.

const SENDS_ID = 'sends ELECTION({{own}}) to its successor, {{next}}.';
const DISCARDS = '{{node}} discards ID {{id}}, because its own ID is {{better}}.';
const RELAYS = '{{node}} is not a candidate, so it forwards ELECTION({{id}}) to {{next}}.';
const WINS =
  '{{node}} receives its own ID back in {{type}}({{own}}), so it becomes the coordinator. It sends ELECTED({{own}}) to {{next}}.';
const LEARNS =
  '{{node}} learns that {{holder}} is the coordinator and forwards ELECTED({{id}}) to {{next}}.';
const COMPLETES = 'The {{type}} message returns to {{node}}, which completes the announcement.';
const UNEXPECTED = '{{node}} ignores the {{type}} message, which it was not expecting.';

/** Builds the rules that start an election. The text `action` is appended to each rule's caption. */
function createStartRules(action: string): Rules {
  return {
    ST1: {
      group: START,
      source: CHANG,
      else: { of: 'ST4', if: NO_INITIAL_LEADER_TEXT },
      if: 'i is an initiator',
      lines: ['on start, if i is an initiator: start an election'],
      caption: `{{node}} starts up as an initiator. It ${action}`,
    },
    ST2: {
      group: START,
      source: CHANG,
      else: { of: 'ST1', if: 'i is not an initiator' },
      lines: ['otherwise: wait for a message'],
      caption: '{{node}} starts up. It is not an initiator, so it waits for a message.',
    },
    ST3: {
      group: START,
      source: CONCLAVE_SOURCE,
      lines: ['on restart: start an election (no state is kept)'],
      caption: `{{node}} restarts and initiates an election. It ${action}`,
    },
    ST4: {
      group: START,
      source: 'Scenario setup',
      if: HAS_INITIAL_LEADER_TEXT,
      lines: ['if the scenario sets an initial leader: adopt it and send nothing'],
      caption: {
        by: 'leads',
        true: '{{node}} is already the coordinator when the run starts.',
        false: '{{node}} is already following {{leader}} when the run starts.',
      },
      getValues: ({ step, after }) => ({ leads: after.leader === step.node, leader: after.leader }),
    },
    SU1: {
      group: START,
      source: CONCLAVE_SOURCE,
      else: { of: 'SU2', if: 'i is not a participant' },
      lines: ['when pingWait expires: start an election'],
      caption: {
        by: 'cause',
        silent: `{{node}} gets no PONG from {{leader}} in time and initiates an election. It ${action}`,
        suspects: `{{node}} suspects that {{leader}} has crashed and initiates an election. It ${action}`,
        forced: `{{node}} initiates an election. It ${action}`,
      },
      getValues: describeSuspicion,
    },
    SU2: {
      group: START,
      source: CONCLAVE_SOURCE,
      if: 'i is a participant',
      lines: ['  unless i is already a participant'],
      caption: '{{node}} is already a participant in an election.',
    },
  };
}

const PING_LINES = ['every pingEvery, if i is a follower: send PING to leader'];

const pingRules = createPingRules({
  lines: PING_LINES,
  caption:
    '{{node}} sends PING to its coordinator, {{leader}}. If no PONG arrives, it will start an election.',
});

const FORWARDING = { group: 'Forwarding and acknowledgments', source: LIST };

const forwardingRules = {
  PA1: {
    ...FORWARDING,
    if: 'acknowledgments are enabled',
    lines: ['on any ring message, if acknowledgments are enabled: reply ACK'],
  },
  PA2: {
    ...FORWARDING,
    if: withUnacked('i is waiting for this ACK'),
    lines: ['on the expected ACK: cancel ackWait'],
    caption:
      '{{node}} receives an ACK from {{from}} for {{what}}. Without the ACK, it would have skipped {{from}}.',
    getValues: describeAcknowledgedMessage,
  },
  PA3: {
    ...FORWARDING,
    else: { of: 'PA5', if: 'the skipped node’s successor is not i' },
    lines: ['when ackWait expires: skip that node and resend to its successor'],
    caption:
      '{{node}} gets no ACK from {{silent}} within {{ackMs}} ms and suspects a crash. It skips {{silent}} and sends the message to {{next}}.',
    getValues: ({ params }) => ({ ackMs: (params.ackWaitUs ?? 0) / 1000 }),
  },
  PA4: {
    ...FORWARDING,
    else: { of: 'PA2', if: withUnacked('i is not waiting for this ACK') },
    lines: ['on any other ACK: ignore it'],
    caption: '{{node}} ignores an ACK from {{from}} that it is no longer waiting for.',
  },
  PA6: {
    ...FORWARDING,
    source: CONCLAVE_SOURCE,
    if: createRuleCondition('the message is a duplicate', ({ origin }) =>
      origin === null ? '' : `created by ${formatPseudocodeValue(origin)}`,
    ),
    lines: ['on a duplicate message: discard it'],
    caption: '{{node}} discards a duplicate message from {{from}}.',
  },
  PA5: {
    ...FORWARDING,
    if: 'the skipped node’s successor is i',
    lines: ['  if every other node has been skipped: leader := i'],
    caption:
      '{{node}} gets no ACK from any other node. It assumes that it is alone on the ring and becomes the coordinator.',
  },
} satisfies Rules;

/** Builds the rule table of a variant that can skip crashed nodes and retry an election. */
function addRecoveryRules(action: string, own: Rules): Rules {
  return {
    ...createStartRules(action),
    SU3: {
      group: START,
      source: CONCLAVE_SOURCE,
      if: 'i is a participant',
      lines: ['when the restart timer expires with no leader: start a new election'],
      caption: `{{node}} times out waiting for a result and initiates a new election. It ${action}`,
    },
    ...own,
    ...forwardingRules,
    ...pingRules,
  };
}

// Rules that both Chang-Roberts variants share.

const { CR2, CR4, CR5, CR7, CR8 } = {
  CR2: {
    group: ON_ELECTION,
    source: CHANG,
    else: { of: 'CR5', if: IS_NOT_OWN },
    if: OUTRANKS,
    lines: ['if x outranks id: become a relay; forward ELECTION(x)'],
    caption: '{{node}} forwards ID {{id}} to {{next}}, because that ID is {{better}} than its own.',
  },
  CR4: {
    group: ON_ELECTION,
    source: CHANG,
    else: { of: 'CR2', if: IS_OUTRANKED },
    if: 'i is a participant',
    lines: ['if id outranks x and i is a participant: discard x'],
    caption: DISCARDS,
  },
  CR5: {
    group: ON_ELECTION,
    source: CHANG,
    if: IS_OWN,
    lines: ['if x = id: leader := i; send ELECTED(id) to successor'],
    caption: WINS,
  },
  CR7: {
    group: ON_ELECTED,
    source: CHANG,
    else: { of: 'CR8', if: IS_NOT_OWN },
    lines: ['on ELECTED(x), x ≠ id: leader := x; forward the message'],
    caption: LEARNS,
  },
  CR8: {
    group: ON_ELECTED,
    source: CHANG,
    if: IS_OWN,
    lines: ['on ELECTED(id): the election is complete'],
    caption: COMPLETES,
  },
} satisfies Rules;

export const changRobertsRules = addRecoveryRules(SENDS_ID, {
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
    caption:
      '{{node}} replaces ID {{id}} with its own, which is {{better}}, and sends ELECTION({{own}}) to {{next}}.',
  },
  CR4,
  CR5,
  CR7,
  CR8,
});

export const passiveRules = addRecoveryRules(SENDS_ID, {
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
    caption:
      '{{node}} discards ID {{id}}, because its own ID is {{better}}. It is already the coordinator, so it resends ELECTED.',
  },
  CR6: {
    group: ON_ELECTION,
    source: MERZ,
    else: { of: 'CR5', if: IS_NOT_OWN },
    if: 'i is neither a candidate nor the leader',
    lines: ['if i is not a candidate: always forward ELECTION(x)'],
    caption: RELAYS,
  },
  CR7,
  CR8,
});

export const listRules = addRecoveryRules(
  'sends ELECTION to {{next}}, with only itself on the list.',
  {
    LI1: { group: START_ELECTION, source: LIST, lines: ['send ELECTION(i, [i]) to successor'] },
    LI2: {
      group: ON_ELECTION,
      source: LIST,
      else: { of: 'LI4', if: 'i is not on the list' },
      lines: ['if i is not on the list: append i; forward the message'],
      caption: {
        by: 'isNextUp',
        true: '{{node}} adds itself to the list started by {{initiator}} and forwards ELECTION to {{next}}.',
        false:
          '{{node}} adds itself to the list started by {{initiator}} and forwards ELECTION to {{next}}. It does not yet know that {{next}} is down.',
      },
      getValues: (ruleStep) => ({
        isNextUp: ruleStep.step.world.node(findFirstSent(ruleStep)?.to ?? '').up,
      }),
    },
    LI3: {
      group: ON_ELECTION,
      source: LIST,
      if: withInitiator('i is the initiator'),
      lines: [
        'if i is the initiator: leader := top-ranked node on the list',
        '  send COORDINATOR(i, leader, list) to successor',
      ],
      caption:
        'The list ({{list}}) returns to {{node}}, and {{leader}} has the {{best}} ID on it. Now {{node}} sends COORDINATOR to {{next}}.',
      getValues: (ruleStep) => ({
        list: formatList(ruleStep),
        leader: ruleStep.after.leader,
      }),
    },
    LI4: {
      group: ON_ELECTION,
      source: CONCLAVE_SOURCE,
      if: [withInitiator('i is not the initiator'), 'i is on the list'],
      lines: ['if i is on the list but is not the initiator: discard the message'],
      caption:
        '{{node}} is already on the list, so the message must have skipped its initiator, {{initiator}}. The message is discarded.',
    },
    LI5: {
      group: 'On COORDINATOR',
      source: LIST,
      else: { of: 'LI6', if: withInitiator('i is not the initiator') },
      lines: ['leader := announced leader; members := list; forward the message'],
      caption: {
        by: 'isWinner',
        true: '{{node}} learns that it is the coordinator and forwards COORDINATOR to {{next}}.',
        other:
          '{{node}} learns that {{leader}} is the coordinator and forwards COORDINATOR to {{next}}.',
      },
      getValues: ({ after: { leader }, step }) => ({ leader, isWinner: leader === step.node }),
    },
    LI6: {
      group: 'On COORDINATOR',
      source: LIST,
      if: withInitiator('i is the initiator'),
      lines: ['if i is the initiator: the election is complete; discard the message'],
      caption: COMPLETES,
    },
  },
);

const ON_HIGHEST_SO_FAR = { group: 'On ELECTION(x, initiator, attempt)', source: HIGHEST_ID };
const ON_WINNER = { group: 'On ELECTED(x, initiator, attempt)', source: HIGHEST_ID };
const SENDS_OWN_ID = 'sends its own ID to {{next}}.';

export const highestIdRules: Rules = {
  ...createStartRules(SENDS_OWN_ID),
  HI7: {
    group: START,
    source: CONCLAVE_SOURCE,
    if: 'i knows no leader',
    lines: ['when the restart timer expires with no leader: start an election'],
    caption: `{{node}} gets no announcement in time and initiates an election. It ${SENDS_OWN_ID}`,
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
    caption:
      'The message returns with ID {{id}}, so its initiator, {{node}}, announces {{holder}} as the leader.',
  },
  HI2: {
    ...ON_HIGHEST_SO_FAR,
    else: { of: 'HI4', if: withInitiator('i is not the initiator') },
    if: withBothIds('id outranks x'),
    lines: ['else if id outranks x: forward ELECTION(id)'],
    caption: '{{node}} replaces ID {{id}} with its own {{better}} ID, {{own}}, and passes it on.',
  },
  HI3: {
    ...ON_HIGHEST_SO_FAR,
    else: { of: 'HI2', if: withBothIds('id does not outrank x') },
    lines: ['else: forward ELECTION(x)'],
    caption:
      '{{node}} passes ID {{id}} on unchanged. A node replaces the ID only if its own is {{better}}.',
  },
  HI6: {
    ...ON_WINNER,
    if: withInitiator('i is the initiator'),
    lines: ['if i is the initiator: the election is complete'],
    caption: 'The announcement returns to its initiator, {{node}}, and stops there.',
  },
  HI5: {
    ...ON_WINNER,
    else: { of: 'HI6', if: withInitiator('i is not the initiator') },
    lines: ['else: leader := x; forward the message'],
    caption: {
      by: 'isWinner',
      true: '{{node}} learns that it is the leader, and passes the announcement on.',
      false: '{{node}} learns that {{holder}} is the leader, and passes the announcement on.',
    },
    getValues: ({ after, step }) => ({ isWinner: after.leader === step.node }),
  },
  ...forwardingRules,
  PA3: {
    ...forwardingRules.PA3,
    caption: '{{node}} gets no ACK from {{silent}}, so it skips that node and tries {{next}}.',
  },
  PA6: {
    ...forwardingRules.PA6,
    lines: ['on a message whose type, initiator and attempt i has seen: discard it'],
    caption:
      '{{node}} has already seen this {{type}} message, started by {{origin}}, and discards it.',
  },
  ...createPingRules({
    lines: PING_LINES,
    caption: '{{node}} sends PING to its leader, {{leader}}, to check that it is alive.',
  }),
};

const ON_PROBE = { group: 'On PROBE(x, phase, hops)', source: HIRSCHBERG };
const ON_REPLY = { group: 'On REPLY(x, phase)', source: HIRSCHBERG };

export const hirschbergSinclairRules: Rules = {
  ...createStartRules('sends PROBE({{own}}) to both of its neighbors.'),
  HS1: {
    group: START_ELECTION,
    source: HIRSCHBERG,
    lines: ['phase := 0', 'send PROBE(id, phase, 2^phase) in both directions'],
  },
  HS2: {
    ...ON_PROBE,
    else: { of: 'HS4', if: OUTRANKS },
    if: 'hops > 1',
    lines: ['if x outranks id and hops > 1: forward the PROBE with hops - 1'],
    caption:
      '{{node}} forwards PROBE({{id}}) to {{next}}, because ID {{id}} is {{better}} than its own ID, {{own}}.',
  },
  HS3: {
    ...ON_PROBE,
    else: { of: 'HS2', if: 'hops <= 1' },
    lines: ['if x outranks id and hops = 1: send REPLY back'],
    caption:
      'PROBE({{id}}) reaches its hop limit at {{node}}. Since ID {{id}} is {{better}} than ID {{own}}, a REPLY is sent back toward {{holder}}.',
  },
  HS4: {
    ...ON_PROBE,
    if: [IS_NOT_OWN, IS_OUTRANKED],
    lines: ['if id outranks x: discard x; start an election if not a participant'],
    caption: DISCARDS,
  },
  HS7: {
    ...ON_PROBE,
    if: [IS_OWN, 'i is a candidate'],
    lines: ['if x = id: leader := i; send ELECTED(id)'],
    caption: WINS,
  },
  HS5: {
    ...ON_REPLY,
    if: IS_NOT_OWN,
    lines: ['if x ≠ id: forward the REPLY'],
    caption: {
      by: 'isLastHop',
      true: '{{node}} forwards the REPLY to {{next}}, which sent the PROBE.',
      other: '{{node}} forwards the REPLY for {{holder}} to {{next}}.',
    },
    getValues: (ruleStep) => {
      const { holder, next } = getCaptionValues(ruleStep);
      return { isLastHop: holder === next };
    },
  },
  HS6: {
    ...ON_REPLY,
    else: { of: 'HS5', if: IS_OWN },
    if: withPhase('i is waiting for this REPLY'),
    lines: [
      'if x = id and both directions have replied:',
      '  phase := phase + 1; send PROBE in both directions',
    ],
    caption: {
      by: 'advances',
      true: '{{node}} has received a REPLY from each direction. It doubles the distance and sends PROBE {{hops}} hops each way.',
      false: '{{node}} has received a REPLY from one direction and is waiting for the other.',
    },
    getValues: (ruleStep) => ({
      advances: ruleStep.after.phase > ruleStep.before.phase,
      hops: Number(findFirstSent(ruleStep)?.message['hopsLeft'] ?? 0),
    }),
  },
  HS8: {
    ...ON_REPLY,
    else: { of: 'HS6', if: withPhase('i is no longer waiting for this REPLY') },
    lines: ['if the message is from an earlier phase or election: ignore it'],
    caption: UNEXPECTED,
  },
  HS9: { ...CR7, source: HIRSCHBERG, else: { of: 'HS10', if: IS_NOT_OWN } },
  HS10: { ...CR8, source: HIRSCHBERG },
  ...pingRules,
};

const ON_PETERSON_ELECTION = { group: ON_ELECTION, source: PETERSON };

export const petersonRules: Rules = {
  ...createStartRules(SENDS_ID),
  PD1: {
    group: START_ELECTION,
    source: PETERSON,
    lines: ['tid := id; send ELECTION(tid, first) to successor'],
  },
  PD2: {
    ...ON_PETERSON_ELECTION,
    else: { of: 'PD6', if: withIds('x ≠ tid', 'tid') },
    lines: ['on ELECTION(x, first), x ≠ tid: ntid := x; send ELECTION(x, second)'],
    caption:
      '{{node}}, whose temporary ID is {{tid}}, receives ELECTION({{id}}) from the previous candidate and forwards it to {{next}}.',
  },
  PD3: {
    ...ON_PETERSON_ELECTION,
    else: { of: 'PD8', if: 'the first message of this phase has arrived' },
    if: 'ntid outranks both tid and x',
    lines: [
      'on ELECTION(x, second), if ntid outranks both tid and x:',
      '  tid := ntid; send ELECTION(tid, first)',
    ],
    caption:
      'ID {{ntid}} is {{better}} than both {{tid}} and {{id}}, so {{node}} adopts it as its temporary ID and sends ELECTION({{ntid}}) to {{next}}.',
  },
  PD4: {
    ...ON_PETERSON_ELECTION,
    else: { of: 'PD3', if: 'ntid does not outrank both tid and x' },
    lines: ['  else: become a relay'],
    caption:
      'ID {{ntid}} is not {{better}} than both {{tid}} and {{id}}, so {{node}} drops out. From now on, it only relays messages.',
  },
  PD5: {
    ...ON_PETERSON_ELECTION,
    if: createEqualsCondition('status', 'outbid'),
    lines: ['if i is a relay: forward the message'],
    caption: RELAYS,
  },
  PD6: {
    ...ON_PETERSON_ELECTION,
    if: withIds('x = tid', 'tid'),
    lines: ['on ELECTION(x, first), x = tid: x has won; send ELECTED(x)'],
    caption:
      '{{node}} receives its temporary ID back in ELECTION({{id}}), so {{holder}} has won. It sends ELECTED({{id}}) to {{next}}.',
  },
  PD8: {
    ...ON_PETERSON_ELECTION,
    if: 'the first message of this phase has not arrived',
    lines: ['on ELECTION(x, second) with no preceding first: ignore it'],
    // Even an unexpected message makes a non-participant join the election.
    caption: {
      by: 'joins',
      true: `{{node}} joins the election. It ${SENDS_ID}`,
      false: UNEXPECTED,
    },
    getValues: ({ step }) => ({ joins: didStepApplyRule(step, 'PD1') }),
  },
  PD7: {
    group: ON_ELECTED,
    source: PETERSON,
    else: { of: 'PD9', if: 'another node announced the result' },
    lines: ['on ELECTED(x) announced by another node: leader := x; forward the message'],
    caption: LEARNS,
  },
  PD9: {
    group: ON_ELECTED,
    source: PETERSON,
    if: 'i announced the result',
    lines: ['on ELECTED(x) announced by i: the election is complete'],
    caption: COMPLETES,
  },
  ...pingRules,
};
