/** The rule table of Hirschberg-Sinclair. */
import { formatPseudocodeValue } from '../../../../sdk/ruleConditionHelpers';
import type { RuleCondition } from '../../../../sdk/ruleTable';
import { createRuleCondition } from '../../../shared/ruleConditionFormatters';
import { findFirstSent, getCaptionValues } from '../captionValues';
import { commonRules } from './changRoberts';
import type { Rules } from './shared';
import {
  DISCARDS,
  IS_NOT_OWN,
  IS_OUTRANKED,
  IS_OWN,
  OUTRANKS,
  START_ELECTION,
  UNEXPECTED,
  WINS,
  createStartRules,
  pingRules,
} from './shared';

const HIRSCHBERG = 'Hirschberg, Sinclair 1980; Lynch, chapter 3';

const withPhase = (text: string): RuleCondition =>
  createRuleCondition(
    text,
    ({ phase, currentPhase, status }) =>
      `phase ${formatPseudocodeValue(phase)}, now ${formatPseudocodeValue(currentPhase)}; ${formatPseudocodeValue(status)}`,
  );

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
    row: 'forward[s|] <probe {{id}}|probes>',
    action: 'forwardProbe(id)',
    reason: 'because [its own ID is|their own IDs are] not <{{better}}|better>',
    caption:
      '{{node, Node}} forwards PROBE({{id}}) to {{next, node}}, because ID {{id}} is {{better}} than its own ID, {{own}}.',
  },
  HS3: {
    ...ON_PROBE,
    else: { of: 'HS2', if: 'hops <= 1' },
    lines: ['if x outranks id and hops = 1: send REPLY back'],
    row: 'answer[s|] <probe {{id}}|probes>',
    action: 'answerProbe(id)',
    reason: 'at the hop limit',
    caption:
      'PROBE({{id}}) reaches its hop limit at {{node, node}}. Since ID {{id}} is {{better}} than ID {{own}}, a REPLY is sent back toward {{holder, node}}.',
  },
  HS4: {
    ...ON_PROBE,
    if: [IS_NOT_OWN, IS_OUTRANKED],
    lines: ['if id outranks x: discard x; start an election if not a participant'],
    row: 'discard[s|] <probe {{id}}|probes>',
    action: 'discardProbe(id)',
    reason: 'because [its own ID is|their own IDs are] <{{better}}|better>',
    caption: DISCARDS,
  },
  HS7: {
    ...ON_PROBE,
    if: [IS_OWN, 'i is a candidate'],
    lines: ['if x = id: leader := i; send ELECTED(id)'],
    row: 'get[s|] [its|their] own probe and win[s|]',
    caption: WINS,
  },
  HS5: {
    ...ON_REPLY,
    if: IS_NOT_OWN,
    lines: ['if x ≠ id: forward the REPLY'],
    row: 'forward[s|] <a reply|replies>',
    reason: 'to <{{next, node}}|the next node>',
    caption: {
      by: 'isLastHop',
      true: '{{node, Node}} forwards the REPLY to {{next, node}}, which sent the PROBE.',
      other: '{{node, Node}} forwards the REPLY for {{holder, node}} to {{next, node}}.',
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
    row: { true: 'probe[s|] <{{hops}} hops|farther>', other: '[has|have] one of two replies' },
    action: { true: 'probeHops(hops)' },
    caption: {
      by: 'advances',
      true: '{{node, Node}} has received a REPLY from each direction. It doubles the distance and sends PROBE {{hops}} hops each way.',
      false: '{{node, Node}} has received a REPLY from one direction and is waiting for the other.',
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
    row: 'ignore[s|] <a message|messages>',
    caption: UNEXPECTED,
  },
  HS9: { ...commonRules.CR7, source: HIRSCHBERG, else: { of: 'HS10', if: IS_NOT_OWN } },
  HS10: { ...commonRules.CR8, source: HIRSCHBERG },
  ...pingRules,
};
