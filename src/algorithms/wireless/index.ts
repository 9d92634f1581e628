/** The election in wireless networks, in which the node with the highest capacity wins. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { isInitiator } from '../../sdk/initiators';
import {
  initialState,
  initiate,
  messages,
  params,
  receiveAck,
  receiveElection,
  receiveLeader,
} from './protocol/handlers';
import type { State } from './protocol/types';
import { rules } from './rules';

export const algorithm = defineAlgorithm({
  id: 'wireless',
  version: 2,
  description:
    'A source floods the network to build a spanning tree. Each node reports the best node in its subtree, and the source announces the node with the highest capacity.',
  about: {
    assumptions: [
      'Every node has a unique ID and a capacity, and knows only its neighbors. Message delays need no bound.',
      'The network is connected and does not change, no node crashes and no message is lost. The election runs once.',
    ],
    differences: [
      'A radio broadcast reaches all neighbors at once. Here it counts as one message per neighbor.',
      'The book leaves some details open. Here, an election is identified by its source’s ID, the higher ID wins between equal capacities, and the result travels down the spanning tree.',
      'The full protocol by Vasudevan, Kurose and Towsley also handles nodes that move, and networks that split and merge. This version does not.',
    ],
  },
  topology: { requires: 'any', default: { kind: 'random' } },
  recovers: false,
  ranksNodes: true,
  textbookTiming: { params: {}, backgroundTimers: [] },
  checks: { properties: [] },
  electionMessages: { ELECTION: 'always', ACK: 'always', LEADER: 'always' },
  params,
  messages,
  initialState,
  rules,

  onStart(state, ctx) {
    if (isInitiator(ctx)) initiate(state, ctx);
  },
  onMessage: {
    ELECTION: (state, { election }, ctx) => receiveElection(state, election, ctx),
    ACK: receiveAck,
    LEADER: (state, { leader }, ctx) => receiveLeader(state, leader, ctx),
  },
  // This timer is never set. The `timeout` command fires it to make a node a late source.
  onTimer: { initiate },

  presentation: {
    roles: { idle: {}, collecting: {}, reported: {} },
    messages: {
      ELECTION: ({ election }) => ({ carries: Number(election) }),
      ACK: ({ best, capacity }) =>
        best === undefined
          ? { shape: 'answer', color: 'quiet' }
          : {
              word: 'word.report',
              shape: 'grant',
              color: 'yes',
              carries: Number(capacity),
              contents: `${String(best)}: ${String(capacity)}`,
            },
      LEADER: ({ leader }) => ({ carries: String(leader), shape: 'announce', color: 'lead' }),
    },
    timers: { initiate: { arc: false } },
    stopsAtEveryMessage: true,
    keyVariables: ['capacity', 'parent', 'best'],
    treeParent: ({ parent }) => parent,
    decorations: (state) => [
      { kind: 'token', value: (state as unknown as State).capacity, label: 'token.capacity' },
    ],
    roundClauses: {
      WE1: 'round.starts',
      'WE2.joinsAsLeaf': 'round.joinsAndReports',
      'WE2.switchesAsLeaf': 'round.joinsAndReports',
      'WE2.switches': 'round.switches',
      WE2: 'round.joins',
      WE3: { text: 'round.discards', isMinor: true },
      WE4: 'round.acknowledges',
      WE5: { text: 'round.discards', isMinor: true },
      WE6: { text: 'round.counts', isMinor: true },
      WE7: 'round.reports',
      WE8: 'round.announces',
      'WE9.winner': 'round.leads',
      WE9: 'round.learns',
    },
    texts: {
      'role.idle': 'in no election',
      'role.candidate': 'source',
      'role.collecting': 'waiting for ACKs',
      'role.reported': 'has reported',
      'word.ELECTION': 'Election',
      'word.ACK': 'Empty ACK',
      'word.report': 'Best capacity',
      'word.LEADER': 'Leader is',
      'wait.initiate': 'election start',
      'token.capacity': 'capacity, such as battery life',
      'column.capacity': 'Capacity',
      'column.parent': 'Parent',
      'column.best': 'Best node',
      'param.initiators.all': 'all nodes',
      'param.initiators.first': 'the first node',
      'elected.default': 'no node has a higher capacity',
      toWin: 'The node with the highest capacity wins, whichever node is the source.',
      'quiet.wait.initiate': '{{node}} is already in an election, so it cannot start its own.',
      'round.starts_one': 'starts an election',
      'round.starts_other': 'start their own elections',
      'round.joins_one': 'joins election {{election}}',
      'round.joins_other': 'join election {{election}}',
      'round.switches_one': 'switches to election {{election}}',
      'round.switches_other': 'switch to election {{election}}',
      'round.joinsAndReports_one': 'joins election {{election}} and reports its capacity',
      'round.joinsAndReports_other': 'join election {{election}} and report their capacities',
      'round.discards_one': 'discards a message of election {{election}}',
      'round.discards_other': 'discard messages of election {{election}}',
      'round.acknowledges_one': 'sends an empty ACK to {{peers}}',
      'round.acknowledges_other': 'send an empty ACK to {{peers}}',
      'round.counts_one': 'counts the ACK from {{peers}}',
      'round.counts_other': 'count the ACK from {{peers}}',
      'round.reports_one': 'reports {{best}} (capacity {{capacity}}) to {{parent}}',
      'round.reports_other': 'report {{best}} (capacity {{capacity}}) to {{parent}}',
      'round.announces_one': 'announces {{best}} as the leader',
      'round.announces_other': 'announce {{best}} as the leader',
      'round.learns_one': 'receives LEADER({{leader}})',
      'round.learns_other': 'receive LEADER({{leader}})',
      'round.leads_one': 'becomes the leader',
      'round.leads_other': 'become leaders',
    },
  },
});
