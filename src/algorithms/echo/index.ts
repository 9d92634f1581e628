/** The echo algorithm with extinction: asynchronous election on any connected graph. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { isInitiator } from '../../sdk/initiators';
import {
  initialState,
  initiate,
  messages,
  params,
  receiveLeader,
  receiveWaveMessage,
} from './protocol/handlers';
import type { State } from './protocol/types';
import { rules } from './rules';

export const algorithm = defineAlgorithm({
  id: 'echo',
  version: 2,
  description:
    'Each initiator floods the network with a wave that carries its ID. Higher waves extinguish lower ones, so only the highest wave echoes back to its initiator.',
  about: {
    assumptions: [
      'Every node has a unique ID and knows only its neighbors. Message delays need no bound.',
      'The network is connected, no node crashes and no message is lost. The election runs once.',
    ],
    differences: [
      'The source has one kind of message. Here, the one that a node sends to its parent is called ECHO, which also tells the parent who its children are.',
      'The source ends when the winner decides. Here, the winner also sends LEADER down the spanning tree, which takes n − 1 more messages.',
      'In Tel’s version, the lowest ID wins. Here, as in Fokkink’s, the highest ID wins.',
      'Tel’s version floods the announcement over every edge in both directions, which takes 2m messages instead of n − 1.',
    ],
  },
  topology: { requires: 'any', default: { kind: 'random' } },
  recovers: false,
  ranksNodes: true,
  textbookTiming: { params: {}, backgroundTimers: [] },
  checks: { properties: [] },
  electionMessages: { WAVE: 'always', ECHO: 'always', LEADER: 'always' },
  params,
  messages,
  initialState,
  rules,

  onStart(state, ctx) {
    if (isInitiator(ctx)) initiate(state, ctx);
  },
  onMessage: {
    WAVE: (state, { wave }, ctx) => receiveWaveMessage(state, 'WAVE', wave, ctx),
    ECHO: (state, { wave }, ctx) => receiveWaveMessage(state, 'ECHO', wave, ctx),
    LEADER: (state, { leader }, ctx) => receiveLeader(state, leader, ctx),
  },
  // This timer is never set. The `timeout` command fires it to make a node a late initiator.
  onTimer: { initiate },

  presentation: {
    roles: { idle: {}, relay: {} },
    messages: {
      WAVE: ({ wave }) => ({ carries: Number(wave) }),
      ECHO: ({ wave }) => ({ carries: Number(wave), shape: 'answer', color: 'quiet' }),
      LEADER: ({ leader }) => ({ carries: String(leader), shape: 'announce', color: 'lead' }),
    },
    timers: { initiate: { arc: false } },
    stopsAtEveryMessage: true,
    keyVariables: ['wave', 'parent'],
    treeParent: ({ parent }) => parent,
    decorations: (state) => {
      const { wave } = state as unknown as State;
      return wave === null ? [] : [{ kind: 'token', value: wave, label: 'token.wave' }];
    },
    roundClauses: {
      EE1: 'round.starts',
      'EE2.joinsAndEchoes': 'round.joinsAndEchoes',
      'EE2.switchesAndEchoes': 'round.joinsAndEchoes',
      'EE2.switches': 'round.switches',
      EE2: 'round.joins',
      EE3: { text: 'round.discards', isMinor: true },
      EE4: { text: 'round.counts', isMinor: true },
      EE5: 'round.echoes',
      EE6: 'round.leads',
      'EE7.inner': 'round.announces',
      'EE7.leaf': 'round.learns',
    },
    texts: {
      'role.idle': 'in no wave',
      'role.candidate': 'initiator',
      'role.relay': 'in another node’s wave',
      'word.WAVE': 'Join wave',
      'word.ECHO': 'Echo',
      'word.LEADER': 'Leader is',
      'wait.initiate': 'election start',
      'token.wave': 'current wave',
      'column.wave': 'Wave',
      'column.parent': 'Parent',
      'param.initiators.all': 'all nodes',
      'param.initiators.first': 'the first node',
      'elected.default': 'its wave completed',
      toWin: 'An initiator wins when all its neighbors have answered its wave.',
      'quiet.wait.initiate': '{{node}} is already in a wave, so it cannot start one of its own.',
      'round.starts_one': 'starts a wave',
      'round.starts_other': 'start their own waves',
      'round.joins_one': 'joins wave {{wave}}',
      'round.joins_other': 'join wave {{wave}}',
      'round.switches_one': 'switches to wave {{wave}}',
      'round.switches_other': 'switch to wave {{wave}}',
      'round.joinsAndEchoes_one': 'joins wave {{wave}} and echoes it',
      'round.joinsAndEchoes_other': 'join wave {{wave}} and echo it',
      'round.discards_one': 'discards wave {{wave}}',
      'round.discards_other': 'discard wave {{wave}}',
      'round.counts_one': 'hears from {{peers}}',
      'round.counts_other': 'hear from {{peers}}',
      'round.echoes_one': 'echoes wave {{wave}} to {{parent}}',
      'round.echoes_other': 'echo wave {{wave}} to {{parent}}',
      'round.announces_one': 'passes LEADER({{leader}}) down the tree',
      'round.announces_other': 'pass LEADER({{leader}}) down the tree',
      'round.learns_one': 'receives LEADER({{leader}})',
      'round.learns_other': 'receive LEADER({{leader}})',
      'round.leads_one': 'completes its wave and becomes the leader',
      'round.leads_other': 'complete their waves and become leaders',
    },
  },
});
