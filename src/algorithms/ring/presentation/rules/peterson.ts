/** The rule table of Peterson’s election. */
import { createEqualsCondition } from '../../../shared/ruleConditionFormatters';
import { didStepApplyRule } from '../../../shared/stepPredicates';
import type { Rules } from './shared';
import {
  COMPLETES,
  LEARNS,
  ON_ELECTED,
  ON_ELECTION,
  RELAYS,
  SENDS_ID,
  START_ELECTION,
  UNEXPECTED,
  createStartRules,
  pingRules,
  withIds,
} from './shared';

const PETERSON = 'Peterson 1982; Dolev, Klawe, Rodeh 1982';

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
    row: 'note[s|] and forward[s|] <ID {{id}}|IDs>',
    action: 'noteForward(id)',
    caption:
      '{{node, Node}}, whose temporary ID is {{tid}}, receives ELECTION({{id}}) from the previous candidate and forwards it to {{next, node}}.',
  },
  PD3: {
    ...ON_PETERSON_ELECTION,
    else: { of: 'PD8', if: 'the first message of this phase has arrived' },
    if: 'ntid outranks both tid and x',
    lines: [
      'on ELECTION(x, second), if ntid outranks both tid and x:',
      '  tid := ntid; send ELECTION(tid, first)',
    ],
    row: 'adopt[s|] <ID {{ntid}}|new IDs>',
    action: 'adoptId(ntid)',
    caption:
      'ID {{ntid}} is {{better}} than both {{tid}} and {{id}}, so {{node, node}} adopts it as its temporary ID and sends ELECTION({{ntid}}) to {{next, node}}.',
  },
  PD4: {
    ...ON_PETERSON_ELECTION,
    else: { of: 'PD3', if: 'ntid does not outrank both tid and x' },
    lines: ['  else: become a relay'],
    row: 'drop[s|] out',
    reason: 'and only relay[s|] messages from now on',
    caption:
      'ID {{ntid}} is not {{better}} than both {{tid}} and {{id}}, so {{node, node}} drops out. From now on, it only relays messages.',
  },
  PD5: {
    ...ON_PETERSON_ELECTION,
    if: createEqualsCondition('status', 'outbid'),
    lines: ['if i is a relay: forward the message'],
    row: 'relay[s|] <a message|messages>',
    reason: 'with <ID {{id}}|another ID>, because [it has|they have] dropped out',
    caption: RELAYS,
  },
  PD6: {
    ...ON_PETERSON_ELECTION,
    if: withIds('x = tid', 'tid'),
    lines: ['on ELECTION(x, first), x = tid: x has won; send ELECTED(x)'],
    row: 'announce[s|] {{holder, node}}',
    caption:
      '{{node, Node}} receives its temporary ID back in ELECTION({{id}}), so {{holder, node}} has won. It sends ELECTED({{id}}) to {{next, node}}.',
  },
  PD8: {
    ...ON_PETERSON_ELECTION,
    if: 'the first message of this phase has not arrived',
    lines: ['on ELECTION(x, second) with no preceding first: ignore it'],
    // Even an unexpected message makes a non-participant join the election.
    row: { true: 'join[s|] the election', other: 'ignore[s|] <a message|messages>' },
    caption: {
      by: 'joins',
      true: `{{node, Node}} joins the election. It ${SENDS_ID}`,
      false: UNEXPECTED,
    },
    getValues: ({ step }) => ({ joins: didStepApplyRule(step, 'PD1') }),
  },
  PD7: {
    group: ON_ELECTED,
    source: PETERSON,
    else: { of: 'PD9', if: 'another node announced the result' },
    lines: ['on ELECTED(x) announced by another node: leader := x; forward the message'],
    row: 'learn[s|] that {{holder, node}} won',
    caption: LEARNS,
  },
  PD9: {
    group: ON_ELECTED,
    source: PETERSON,
    if: 'i announced the result',
    lines: ['on ELECTED(x) announced by i: the election is complete'],
    row: 'get[s|] [its|their] announcement[|s] back',
    caption: COMPLETES,
  },
  ...pingRules,
};
