/** The pseudocode and captions of the Itai-Rodeh election. */
import type { RuleCaptionContext, TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'Itai and Rodeh 1990, as presented by Fokkink and Pang';

function getValues({ message, before, after }: RuleCaptionContext<State, Params>) {
  const { phase = 0, number = 0 } = message as Partial<State>;
  return { phase, number, own: after.number, next: after.phase, samePhase: phase === before.phase };
}

const ELECTION = { group: 'On ELECTION(phase, number, hops, dirty)', source, getValues };
const ELECTED = { group: 'On ELECTED', source: 'Added so that every node learns the result' };

export const rules: TypedRuleTable<State, Params> = {
  IR1: {
    group: 'On start',
    source,
    getValues,
    do: 'become active; draw a number; send ELECTION(1, number, 1, false)',
    row: 'draw[s|] <number {{own}}|numbers>',
    action: 'drawNumber(own)',
    reason: 'at random',
    caption:
      '{{node, Node}} has no ID: its name is only a label for you. It draws a number ({{own}}) and sends it clockwise.',
  },
  IR2: {
    ...ELECTION,
    if: ['this node is passive', 'hops < n'],
    do: 'forward it with hops + 1',
    row: 'forward[s|] <number {{number}}|numbers>',
    action: 'forwardNumber(number)',
    reason: 'because [it is|they are] passive',
    caption: '{{node, Node}} is passive, so it forwards number {{number}}.',
  },
  IR3: {
    ...ELECTION,
    if: 'this node is not active',
    lines: ['else if this node is not active: discard it'],
    row: 'discard[s|] <number {{number}}|numbers>',
    action: 'discardNumber(number)',
    caption: '{{node, Node}} no longer competes, and discards number {{number}}.',
  },
  IR4: {
    ...ELECTION,
    if: '(phase, number) > own (phase, number)',
    lines: [
      'else if (phase, number) > own (phase, number):',
      '  become passive; forward it with hops + 1',
    ],
    row: { true: 'drop[s|] out< for number {{number}}|>', other: 'drop[s|] out for a later phase' },
    action: { true: 'dropOut(number)' },
    reason: 'and forward[s|] the message',
    caption: {
      by: 'samePhase',
      true: '{{node, Node}} drew {{own}} and receives {{number}}, which is higher. It becomes passive and forwards the message.',
      false:
        '{{node, Node}} receives a message from a later phase. It becomes passive and forwards the message.',
    },
  },
  IR5: {
    ...ELECTION,
    if: '(phase, number) < own (phase, number)',
    lines: ['else if (phase, number) < own (phase, number): discard it'],
    row: 'discard[s|] <number {{number}}|numbers>',
    action: 'discardNumber(number)',
    reason: { true: 'because [it|they] drew a higher one', other: 'from an earlier phase' },
    caption: {
      by: 'samePhase',
      true: '{{node, Node}} discards number {{number}}, because it drew a higher one ({{own}}).',
      false: '{{node, Node}} discards number {{number}}, which belongs to an earlier phase.',
    },
  },
  IR6: {
    ...ELECTION,
    if: 'hops < n',
    lines: ['else if hops < n: set dirty; forward it with hops + 1'],
    row: 'mark[s|] <a tie|ties>',
    reason: 'because another node drew <number {{number}}|the same number> too',
    caption:
      '{{node, Node}} receives its own number ({{number}}) after only {{hops}} of {{n}} hops, so it assumes a tie with another node and sets the dirty bit.',
  },
  IR7: {
    ...ELECTION,
    if: 'the message is dirty',
    lines: ['else if the message is dirty:', '  start the next phase: draw again; send ELECTION'],
    row: 'tie[s|] and draw[s|] <number {{own}}|again>',
    action: 'drawAgain(own)',
    reason: 'for <phase {{next}}|the next phase>',
    caption:
      '{{node, Node}} receives its own number with the dirty bit set, which means a tie. It draws {{own}} for phase {{next}}.',
  },
  IR8: {
    ...ELECTION,
    else: { of: 'IR7', if: 'the message is not dirty' },
    do: 'else: become the leader; send ELECTED',
    row: 'get[s|] [its|their] number back and win[s|]',
    caption:
      '{{node, Node}} receives its own number after {{hops}} hops, and no node has marked a tie. It becomes the leader.',
  },
  IR9: {
    ...ELECTED,
    if: 'this node does not know the result',
    do: 'become a follower; forward it',
    row: 'learn[s|] that another node won',
    reason: 'and forward[s|] the announcement',
    caption: '{{node, Node}} learns that another node has won, and forwards the announcement.',
  },
  IR10: {
    ...ELECTED,
    else: { of: 'IR9', if: 'this node knows the result' },
    do: 'else: discard it',
    row: 'discard[s|] the announcement',
    caption:
      '{{node, Node}} already knows that the election is over, and discards the announcement.',
  },
};
