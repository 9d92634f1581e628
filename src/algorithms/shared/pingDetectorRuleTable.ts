/**
 * The rule table of the ping-based failure detector. Each algorithm supplies its own pseudocode and
 * caption for the rule that sends a ping (PI1).
 */
import { formatPseudocodeValue } from '../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleDefinition } from '../../sdk/ruleTable';
import { createRuleCondition } from './ruleConditionFormatters';

const DETECTOR = {
  group: 'Failure detection',
  source: 'Failure detector (not part of the algorithm)',
};

const withLeader = (text: string): RuleCondition =>
  createRuleCondition(text, ({ leader }) => `leader ${formatPseudocodeValue(leader)}`);

const withWait = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ awaitingPong, leader }) =>
      `${awaitingPong ? 'waiting' : 'not waiting'}; leader ${formatPseudocodeValue(leader)}`,
  );

export function createPingRules(
  onPingDue: Pick<RuleDefinition, 'lines' | 'importance' | 'row' | 'caption'>,
): {
  readonly [id: string]: RuleDefinition;
} {
  return {
    PI1: { ...DETECTOR, if: withLeader('i follows another node'), ...onPingDue },
    PI2: {
      ...DETECTOR,
      else: { of: 'PI3', if: withLeader('i does not follow another node') },
      lines: ['on PING, unless i follows another node: reply PONG'],
      row: 'answer[s|] <a ping|pings>',
      caption: '{{node, Node}} replies to {{from, node}} with PONG to show that it is alive.',
    },
    PI3: {
      ...DETECTOR,
      if: withLeader('i follows another node'),
      lines: ['on PING, if i follows another node: do not reply'],
      row: 'ignore[s|] <a ping|pings>',
      caption:
        '{{node, Node}} ignores the PING from {{from, node}}, because it now follows {{leader, node}} and is not the coordinator.',
    },
    PO1: {
      ...DETECTOR,
      if: withWait('i is waiting for a PONG from the leader'),
      lines: ['on PONG from leader: cancel pingWait'],
      row: 'hear[s|] from {{peers}}',
      action: 'hear',
      caption:
        '{{node, Node}} receives PONG from its coordinator, {{from, node}}, and remains a follower.',
    },
    PO2: {
      ...DETECTOR,
      else: { of: 'PO1', if: withWait('i is not waiting for a PONG from this node') },
      lines: ['on any other PONG: ignore it'],
      row: 'ignore[s|] <a late PONG|late PONGs>',
      caption: '{{node, Node}} ignores a late PONG from {{from, node}}.',
    },
  };
}
