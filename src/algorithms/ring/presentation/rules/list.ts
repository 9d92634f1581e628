/** The rule table of the circulating list. */
import { findFirstSent, formatList } from '../captionValues';
import {
  COMPLETES,
  CONCLAVE_SOURCE,
  LIST,
  ON_ELECTION,
  START_ELECTION,
  addRecoveryRules,
  withInitiator,
} from './shared';

export const listRules = addRecoveryRules(
  'sends ELECTION to {{next, node}}, with only itself on the list.',
  {
    LI1: { group: START_ELECTION, source: LIST, lines: ['send ELECTION(i, [i]) to successor'] },
    LI2: {
      group: ON_ELECTION,
      source: LIST,
      else: { of: 'LI4', if: 'i is not on the list' },
      lines: ['if i is not on the list: append i; forward the message'],
      row: 'join[s|] the list',
      reason:
        'that <{{initiator, node}}|an initiator> started and send[s|] it <to {{next, node}}|on>',
      caption: {
        by: 'isNextUp',
        true: '{{node, Node}} adds itself to the list started by {{initiator, node}} and forwards ELECTION to {{next, node}}.',
        false:
          '{{node, Node}} adds itself to the list started by {{initiator, node}} and forwards ELECTION to {{next, node}}, which is down. Each message tries the successor first.',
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
      row: 'announce[s|] {{leader, node}} as leader',
      action: 'followAndAnnounce',
      reason: 'because that is the <{{best}}|best> ID on the returned list',
      caption:
        'The list ({{list}}) returns to {{node, node}}, and {{leader, node}} has the {{best}} ID on it. Now {{node, node}} sends COORDINATOR to {{next, node}}.',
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
      row: 'discard[s|] <a list|lists>',
      caption:
        '{{node, Node}} is already on the list, so the message must have skipped its initiator, {{initiator, node}}. The message is discarded.',
    },
    LI5: {
      group: 'On COORDINATOR',
      source: LIST,
      else: { of: 'LI6', if: withInitiator('i is not the initiator') },
      lines: ['leader := announced leader; members := list; forward the message'],
      row: { true: 'learn[s|] that [it leads|they lead]', other: 'follow[s|] {{leader, node}}' },
      action: { other: 'follow' },
      reason: 'and forward[s|] COORDINATOR< to {{next, node}}|>',
      caption: {
        by: 'isWinner',
        true: '{{node, Node}} learns that it is the coordinator and forwards COORDINATOR to {{next, node}}.',
        other:
          '{{node, Node}} learns that {{leader, node}} is the coordinator and forwards COORDINATOR to {{next, node}}.',
      },
      getValues: ({ after: { leader }, step }) => ({ leader, isWinner: leader === step.node }),
    },
    LI6: {
      group: 'On COORDINATOR',
      source: LIST,
      if: withInitiator('i is the initiator'),
      lines: ['if i is the initiator: the election is complete; discard the message'],
      row: 'get[s|] [its|their] announcement[|s] back',
      reason: 'so [it goes|they go] no further',
      caption: COMPLETES,
    },
  },
);
