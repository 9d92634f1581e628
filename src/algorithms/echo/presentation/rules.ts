/** The pseudocode and captions of the echo algorithm with extinction. */
import { formatNameList } from '../../../lib/formatNameList';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'Fokkink, Distributed Algorithms, section 9.3';
const group = 'On WAVE(id) or ECHO(id)';

export const rules: TypedRuleTable<State, Params> = {
  EE1: {
    group: 'To initiate',
    source,
    if: 'the node is in no wave',
    do: ['wave := own ID', 'send WAVE(wave) to all neighbors'],
    row: 'start[s|] <wave {{wave}}|waves>',
    action: 'startWave(wave)',
    reason: 'by sending [its|their] ID to all neighbors',
    caption: '{{node, Node}} starts wave {{wave}} by sending its ID to all its neighbors.',
    getValues: ({ after }) => ({ wave: after.wave }),
  },
  EE2: {
    group,
    source,
    if: 'id > wave',
    lines: [
      'if the node is in no wave, or id > wave:',
      '  wave := id; parent := sender; forget the old wave',
      '  send WAVE(wave) to all other neighbors',
    ],
    priority: 1,
    row: {
      joinsAndEchoes: 'join[s|] and echo[es|] <wave {{wave}}|waves>',
      switchesAndEchoes: 'join[s|] and echo[es|] <wave {{wave}}|waves>',
      other: 'join[s|] <wave {{wave}}|waves>',
    },
    action: {
      joinsAndEchoes: 'joinEcho(wave)',
      switchesAndEchoes: 'joinEcho(wave)',
      other: 'joinWave(wave)',
    },
    reason: {
      joins: 'and pass[es|] it on',
      switches: 'which is higher than [its|their] old one',
      other: 'because [it has|they have] no other neighbor',
    },
    caption: {
      by: 'how',
      joins:
        '{{node, Node}} joins wave {{wave}} with {{from, node}} as its parent, and passes the wave on.',
      switches:
        '{{node, Node}} abandons wave {{current}} for the higher wave {{wave}}. It takes {{from, node}} as its parent and passes the wave on.',
      joinsAndEchoes:
        '{{node, Node}} joins wave {{wave}}. It has no neighbor besides its parent, {{from, node}}, so it sends its ECHO at once.',
      switchesAndEchoes:
        '{{node, Node}} abandons wave {{current}} for the higher wave {{wave}}. It has no neighbor besides its parent, {{from, node}}, so it sends its ECHO at once.',
    },
    getValues: ({ before, after }) => ({
      how: `${before.wave === null ? 'joins' : 'switches'}${after.waitingFor.length === 0 ? 'AndEchoes' : ''}`,
    }),
  },
  EE3: {
    group,
    source,
    if: 'id < wave',
    do: 'discard the message',
    importance: 'minor',
    row: 'discard[s|] <wave {{wave}}|lower waves>',
    action: 'discardWave(wave)',
    reason: 'because [it is|they are] in a higher wave',
    caption:
      '{{node, Node}} is in the higher wave {{current}}, so it discards the message from {{from, node}}. Wave {{wave}} can never complete.',
  },
  EE4: {
    group,
    source,
    if: 'the sender has not answered in this wave',
    lines: [
      'if id = wave and the sender has not answered yet:',
      '  count the message as its answer',
      '  if it is an ECHO: the sender is a child',
    ],
    importance: 'minor',
    row: 'count[s|] <an answer|answers>< from {{peers}}|>',
    reason: 'and wait[s|] for the other neighbors',
    caption: {
      by: 'type',
      WAVE: '{{node, Node}} is already in wave {{wave}}, so the WAVE from {{from, node}} counts as an answer. It still waits for {{missing, node}}.',
      ECHO: '{{node, Node}} receives the ECHO of wave {{wave}} from its child {{from, node}}. It still waits for {{missing, node}}.',
    },
    getValues: ({ step, after }) => ({
      type: step.message?.type ?? '',
      missing: formatNameList(after.waitingFor),
    }),
  },
  EE5: {
    group: 'Then, at a node with a parent',
    source,
    if: 'no other neighbor’s answer is missing',
    do: 'send ECHO(wave) to the parent',
    row: 'echo[es|] <wave {{wave}}|waves>< to {{parent, node}}|>',
    action: 'echoWave(wave)',
    reason: 'because all [its|their] other neighbors have answered',
    caption:
      'All other neighbors of {{node, node}} have answered in wave {{wave}}, so it sends an ECHO to its parent, {{parent, node}}.',
    getValues: ({ after }) => ({ parent: after.parent }),
  },
  EE6: {
    group: 'Then, at the wave’s initiator',
    source,
    if: 'no neighbor’s answer is missing',
    do: ['become the leader', 'send LEADER to the children'],
    row: '[has|have] all answers and win[s|]',
    reason: 'because every node has joined the wave',
    caption:
      'All neighbors of {{node, node}} have answered, so every node has joined its wave. It becomes the leader.',
  },
  EE7: {
    group: 'On LEADER',
    source: 'Conclave’s addition: the source ends when the winner decides',
    if: 'the node knows no leader',
    do: ['follow the leader', 'send LEADER to the children'],
    row: 'follow[s|] {{leader, node}}',
    action: 'follow',
    reason: {
      inner: 'and pass[es|] the result down the tree',
      other: 'and [has|have] no children to tell',
    },
    caption: {
      by: 'position',
      inner:
        '{{node, Node}} learns that {{leader, node}} is the leader, and passes the result down the tree.',
      leaf: '{{node, Node}} learns that {{leader, node}} is the leader. It has no children to tell.',
    },
    getValues: ({ after: { leader, children } }) => ({
      leader,
      position: children.length === 0 ? 'leaf' : 'inner',
    }),
  },
};
