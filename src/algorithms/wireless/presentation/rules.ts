/** The pseudocode and captions of the wireless election. */
import { formatNameList } from '../../../lib/formatNameList';
import type { TypedRuleTable } from '../../../sdk/ruleTable';
import type { Params, State } from '../protocol/types';

const source = 'van Steen and Tanenbaum, Distributed Systems, “Elections in wireless environments”';
const onElection = 'On ELECTION(id)';
const onAck = 'On ACK(id, best node)';

export const rules: TypedRuleTable<State, Params> = {
  WE1: {
    group: 'To start an election as its source',
    source,
    if: 'the node is in no election',
    do: ['election := own ID; best := this node', 'send ELECTION(election) to all neighbors'],
    row: 'start[s|] <election {{election}}|elections>',
    action: 'startElection(election)',
    reason: 'by sending ELECTION to all neighbors',
    caption:
      '{{node, Node}} is the source of election {{election}}, and sends ELECTION to all its neighbors.',
    getValues: ({ after }) => ({ election: after.election }),
  },
  WE2: {
    group: onElection,
    source,
    if: 'id > election',
    lines: [
      'if the node is in no election, or id > election:',
      '  election := id; parent := sender; best := this node',
      '  send ELECTION(election) to all other neighbors',
    ],
    priority: 1,
    row: {
      joinsAsLeaf: 'join[s|] and report[s|] <capacity {{capacity}}|capacities>',
      switchesAsLeaf: 'join[s|] and report[s|] <capacity {{capacity}}|capacities>',
      other: 'join[s|] <election {{election}}|elections>',
    },
    action: {
      joinsAsLeaf: 'joinReport(capacity)',
      switchesAsLeaf: 'joinReport(capacity)',
      other: 'joinElection(election)',
    },
    reason: {
      joins: 'and pass[es|] it on',
      switches: 'which is higher than [its|their] old one',
      other: 'because [it has|they have] no other neighbor',
    },
    caption: {
      by: 'how',
      joins:
        '{{node, Node}} joins election {{election}} with {{from, node}} as its parent, and passes the ELECTION on. It delays its ACK until its other neighbors have answered.',
      switches:
        '{{node, Node}} leaves election {{current}} for the higher election {{election}}. It takes {{from, node}} as its parent and passes the ELECTION on.',
      joinsAsLeaf:
        '{{node, Node}} joins election {{election}} with {{from, node}} as its parent. It has no other neighbor, so it reports its own capacity, {{capacity}}, at once.',
      switchesAsLeaf:
        '{{node, Node}} leaves election {{current}} for the higher election {{election}}. It has no neighbor besides its parent, {{from, node}}, so it reports its own capacity, {{capacity}}, at once.',
    },
    getValues: ({ before, after }) => ({
      how: `${before.election === null ? 'joins' : 'switches'}${after.waitingFor.length === 0 ? 'AsLeaf' : ''}`,
      capacity: after.capacity,
    }),
  },
  WE3: {
    group: onElection,
    source,
    if: 'id < election',
    do: 'discard the message',
    importance: 'minor',
    row: 'ignore[s|] <election {{election}}|lower elections>',
    action: 'ignoreElection(election)',
    caption:
      '{{node, Node}} is in the higher election {{current}}, so it does not answer {{from, node}}. Election {{election}} can never finish.',
  },
  WE4: {
    group: onElection,
    source,
    if: 'the sender is not the parent',
    lines: ['if id = election and the sender is not the parent:', '  reply with an empty ACK'],
    row: 'already [has|have] a parent',
    reason: 'and send[s|] an empty ACK to {{peers}}',
    caption:
      '{{node, Node}} is already in election {{election}}, so it answers {{from, node}} at once with an empty ACK. Their edge is not in this election’s tree.',
    getValues: ({ after }) => ({ election: after.election }),
  },
  WE5: {
    group: onAck,
    source,
    if: 'id ≠ election',
    do: 'discard the message',
    importance: 'minor',
    row: 'discard[s|] <an old ACK|old ACKs>',
    caption:
      '{{node, Node}} is no longer in election {{election}}, so it discards the ACK from {{from, node}}.',
  },
  WE6: {
    group: onAck,
    source,
    if: 'the sender’s ACK is missing',
    do: [
      'count it',
      'if it names a node: the sender is a child',
      'if that node has a higher (capacity, ID) than best: best := that node',
    ],
    importance: 'minor',
    row: 'count[s|] <an ACK|ACKs>< from {{peers}}|>',
    caption: {
      by: 'content',
      empty:
        '{{node, Node}} receives an empty ACK from {{from, node}}. It still waits for {{missing, node}}.',
      report:
        'After the report from its child {{from, node}}, the best node that {{node, node}} knows is {{best, node}}, with capacity {{capacity}}. It still waits for {{missing, node}}.',
    },
    getValues: ({ message, after }) => ({
      content: message['best'] === undefined ? 'empty' : 'report',
      best: after.best,
      capacity: after.bestCapacity,
      missing: formatNameList(after.waitingFor),
    }),
  },
  WE7: {
    group: 'Then, at a node with a parent',
    source,
    if: 'no ACK is missing',
    do: 'send ACK(election, best) to the parent',
    row: 'report[s|] {{best, node}} as best',
    reason: 'to <{{parent, node}}|the parent>< (capacity {{capacity}})|>',
    caption:
      '{{node, Node}} has all its ACKs. It tells its parent, {{parent, node}}, that the best node in its subtree is {{best, node}}, with capacity {{capacity}}.',
    getValues: ({ after: { parent, best, bestCapacity } }) => ({
      parent,
      best,
      capacity: bestCapacity,
    }),
  },
  WE8: {
    group: 'Then, at the source',
    source,
    if: 'no ACK is missing',
    do: ['leader := best', 'send LEADER(best) to the children'],
    row: 'pick[s|] {{best, node}}< (capacity {{capacity}})|>',
    action: 'pickCapacity(capacity)',
    reason: 'and announce[s|] it as the leader',
    caption:
      '{{node, Node}} has all its ACKs, so it knows that the best node in the network is {{best, node}}, with capacity {{capacity}}. It announces {{best, node}} as the leader.',
    getValues: ({ after: { best, bestCapacity } }) => ({ best, capacity: bestCapacity }),
  },
  WE9: {
    group: 'On LEADER',
    source,
    if: 'the node knows no leader',
    do: ['leader := the announced node', 'send LEADER to the children'],
    row: { winner: 'learn[s|] that [it leads|they lead]', other: 'follow[s|] {{leader, node}}' },
    action: { other: 'follow' },
    reason: {
      winner: 'from the announcement',
      inner: 'and pass[es|] the result down the tree',
      other: 'and [has|have] no children to tell',
    },
    caption: {
      by: 'position',
      winner: '{{node, Node}} learns that it has won, and becomes the leader.',
      inner:
        '{{node, Node}} learns that {{leader, node}} is the leader, and passes the result down the tree.',
      leaf: '{{node, Node}} learns that {{leader, node}} is the leader. It has no children to tell.',
    },
    getValues: ({ after: { leader, role, children } }) => ({
      leader,
      position: role === 'leader' ? 'winner' : children.length === 0 ? 'leaf' : 'inner',
    }),
  },
};
