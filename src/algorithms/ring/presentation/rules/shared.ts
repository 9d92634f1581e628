/**
 * What the rings’ rule tables share: pseudocode, conditions and captions. `i` is the node itself
 * and `id` is its ID. "Outranks" means higher or lower, depending on `winner`. The handlers decide
 * which rule applies.
 */
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition, TypedRuleTable } from '../../../../sdk/ruleTable';
import {
  HAS_INITIAL_LEADER_TEXT,
  NO_INITIAL_LEADER_TEXT,
  createRuleCondition,
} from '../../../shared/ruleConditionFormatters';
import { createPingRules } from '../../../shared/pingDetectorRuleTable';
import type { Params, State } from '../../protocol/types';
import { describeAcknowledgedMessage, describeSuspicion } from '../captionValues';

export type Rules = TypedRuleTable<State, Params>;

export const CHANG = 'Chang, Roberts 1979; Coulouris et al., ring-based election';

export const LIST = 'Tanenbaum, van Steen, ring election; Le Lann 1977';

export const CONCLAVE_SOURCE = 'Conclave’s choice (not specified in the sources)';

export const START = 'On start, restart or suspected failure';
export const START_ELECTION = 'Starting an election';
export const ON_ELECTION = 'On ELECTION';
export const ON_ELECTED = 'On ELECTED';

/** Builds a displayed condition that shows the received ID next to the node's own or temporary ID. */
export const withIds = (text: string, name = 'own'): RuleCondition =>
  createRuleCondition(
    text,
    ({ id, [name]: other }) =>
      `${formatPseudocodeValue(id)} ${id === other ? '=' : '≠'} ${formatPseudocodeValue(other)}`,
  );

export const IS_OWN = withIds('x = id');
export const IS_NOT_OWN = withIds('x ≠ id');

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

export const OUTRANKS = compareIds({ max: '>', min: '<' });
export const IS_OUTRANKED = compareIds({ max: '<=', min: '>=' });

export const withInitiator = (text: string): RuleCondition =>
  createRuleCondition(text, ({ initiator }) => `initiator ${formatPseudocodeValue(initiator)}`);

const withUnacked =
  (text: string): RuleCondition =>
  (_, { before }) => ({
    text,
    value: formatPseudocodeValue((before as State).unacked.map(({ to }) => to)),
  });

// Caption fragments that several ring variants share.

export const SENDS_ID = 'sends ELECTION({{own}}) to its successor, {{next, node}}.';
export const DISCARDS = '{{node, Node}} discards ID {{id}}, because its own ID is {{better}}.';
export const RELAYS =
  '{{node, Node}} is not a candidate, so it forwards ELECTION({{id}}) to {{next, node}}.';
export const WINS =
  '{{node, Node}} receives its own ID back in {{type}}({{own}}), so it becomes the coordinator. It sends ELECTED({{own}}) to {{next, node}}.';
export const LEARNS =
  '{{node, Node}} learns that {{holder, node}} is the coordinator and forwards ELECTED({{id}}) to {{next, node}}.';
export const COMPLETES =
  'The {{type}} message returns to {{node, node}}, which completes the announcement.';
export const UNEXPECTED =
  '{{node, Node}} ignores the {{type}} message, which it was not expecting.';

/** Builds the rules that start an election. The text `action` is appended to each rule's caption. */
export function createStartRules(action: string): Rules {
  return {
    ST1: {
      group: START,
      source: CHANG,
      else: { of: 'ST4', if: NO_INITIAL_LEADER_TEXT },
      if: 'i is an initiator',
      lines: ['on start, if i is an initiator: start an election'],
      row: 'start[s|] <an election|elections>',
      action: 'startElection',
      caption: `{{node, Node}} starts up as an initiator. It ${action}`,
    },
    ST2: {
      group: START,
      source: CHANG,
      else: { of: 'ST1', if: 'i is not an initiator' },
      lines: ['otherwise: wait for a message'],
      row: 'start[s|] and wait[s|]',
      caption: '{{node, Node}} starts up. It is not an initiator, so it waits for a message.',
    },
    ST3: {
      group: START,
      source: CONCLAVE_SOURCE,
      lines: ['on restart: start an election (no state is kept)'],
      row: 'start[s|] <an election|elections>',
      action: 'startElection',
      caption: `{{node, Node}} {{restarts}} and initiates an election. It ${action}`,
    },
    ST4: {
      group: START,
      source: 'Scenario setup',
      if: HAS_INITIAL_LEADER_TEXT,
      lines: ['if the scenario sets an initial leader: adopt it and send nothing'],
      row: { true: 'start[s|] as coordinator', other: 'start[s|] as [a follower|followers]' },
      action: { other: 'startAsFollower' },
      caption: {
        by: 'leads',
        true: '{{node, Node}} is already the coordinator when the run starts.',
        false: '{{node, Node}} is already following {{leader, node}} when the run starts.',
      },
      getValues: ({ step, after }) => ({ leads: after.leader === step.node, leader: after.leader }),
    },
    SU1: {
      group: START,
      source: CONCLAVE_SOURCE,
      else: { of: 'SU2', if: 'i is not a participant' },
      lines: ['when pingWait expires: start an election'],
      row: {
        silent: 'suspect[s|] the leader and start[s|] [an election|elections]',
        other: 'start[s|] <an election|elections>',
      },
      action: 'startElection',
      reason: {
        silent: 'because no PONG came in time',
        suspects: 'because [it|they] suspect[s|] that the leader has crashed',
      },
      caption: {
        by: 'cause',
        silent: `{{node, Node}} gets no PONG in time and initiates an election. It ${action}`,
        suspects: `{{node, Node}} suspects that {{leader, node}} has crashed and initiates an election. It ${action}`,
        forced: `{{node, Node}} initiates an election. It ${action}`,
      },
      getValues: describeSuspicion,
    },
    SU2: {
      group: START,
      source: CONCLAVE_SOURCE,
      if: 'i is a participant',
      lines: ['  unless i is already a participant'],
      row: '[is|are] already in an election',
      caption: '{{node, Node}} is already a participant in an election.',
    },
  };
}

export const PING_LINES = ['every pingEvery, if i is a follower: send PING to leader'];

export const pingRules = createPingRules({
  lines: PING_LINES,
  row: 'ping[s|] {{leader, node}}',
  caption:
    '{{node, Node}} sends PING to its coordinator, {{leader, node}}. If no PONG arrives, it will start an election.',
});

const FORWARDING = { group: 'Forwarding and acknowledgments', source: LIST };

export const forwardingRules = {
  PA1: {
    ...FORWARDING,
    if: 'acknowledgments are enabled',
    lines: ['on any ring message, if acknowledgments are enabled: reply ACK'],
  },
  PA2: {
    ...FORWARDING,
    if: withUnacked('i is waiting for this ACK'),
    lines: ['on the expected ACK: cancel ackWait'],
    importance: 'minor',
    row: 'get[s|] <an ACK|ACKs>< from {{peers}}|>',
    unlisted: 'always',
    caption:
      '{{node, Node}} receives an ACK from {{from, node}} for {{what}}. Without the ACK, it would have skipped {{from, node}}.',
    getValues: describeAcknowledgedMessage,
  },
  PA3: {
    ...FORWARDING,
    else: { of: 'PA5', if: 'the skipped node’s successor is not i' },
    lines: ['when ackWait expires: skip that node and resend to its successor'],
    row: 'skip[s|] {{silent, node}}: no ACK',
    reason: 'which sent no ACK, and tr[ies|y] <{{next, node}}|the next node>',
    caption:
      '{{node, Node}} gets no ACK from {{silent, node}} within {{ackMs, duration}} and suspects a crash. It skips {{silent, node}} and sends the message to {{next, node}}.',
    getValues: ({ params }) => ({ ackMs: (params.ackWaitUs ?? 0) / 1000 }),
  },
  PA4: {
    ...FORWARDING,
    else: { of: 'PA2', if: withUnacked('i is not waiting for this ACK') },
    lines: ['on any other ACK: ignore it'],
    row: 'ignore[s|] <a late ACK|late ACKs>',
    caption: '{{node, Node}} ignores an ACK from {{from, node}} that it is no longer waiting for.',
  },
  PA6: {
    ...FORWARDING,
    source: CONCLAVE_SOURCE,
    if: createRuleCondition('the message is a duplicate', ({ origin }) =>
      origin === null ? '' : `created by ${formatPseudocodeValue(origin)}`,
    ),
    lines: ['on a duplicate message: discard it'],
    row: 'discard[s|] <a duplicate|duplicates>',
    caption: '{{node, Node}} discards a duplicate message from {{from, node}}.',
  },
  PA5: {
    ...FORWARDING,
    if: 'the skipped node’s successor is i',
    lines: ['  if every other node has been skipped: leader := i'],
    row: 'reach[es|] no one and take[s|] over',
    caption:
      '{{node, Node}} gets no ACK from any other node. It assumes that it is alone on the ring and becomes the coordinator.',
  },
} satisfies Rules;

/** Builds the rule table of a variant that can skip crashed nodes and retry an election. */
export function addRecoveryRules(action: string, own: Rules): Rules {
  return {
    ...createStartRules(action),
    SU3: {
      group: START,
      source: CONCLAVE_SOURCE,
      if: 'i is a participant',
      lines: ['when the restart timer expires with no leader: start a new election'],
      row: 'get[s|] no result and [retries|retry]',
      reason: 'with a new election',
      caption: `{{node, Node}} times out waiting for a result and initiates a new election. It ${action}`,
    },
    ...own,
    ...forwardingRules,
    ...pingRules,
  };
}

/** For a variant that rates its own rules. The others rate none, and so stop at every message. */
export const rateSharedRules = (rules: Rules): Rules => ({
  ...rules,
  ST1: { ...rules['ST1']!, importance: 'main if told' },
  SU1: { ...rules['SU1']!, importance: 'main' },
  PA3: { ...rules['PA3']!, importance: 'main' },
  PI1: { ...rules['PI1']!, importance: 'routine' },
});
