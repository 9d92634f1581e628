/** Election in a tree: a wake-up phase, then tokens that travel inward and back out. See README.md. */
import { defineAlgorithm } from '../../sdk/defineAlgorithm';
import { isInitiator } from '../../sdk/initiators';
import {
  initialState,
  initiate,
  messages,
  params,
  receiveToken,
  receiveWakeup,
} from './protocol/handlers';
import type { State } from './protocol/types';
import { rules } from './rules';

export const algorithm = defineAlgorithm({
  id: 'tree',
  description:
    'After a wake-up phase, tokens carry the highest ID from the leaves inward until two of them cross. The result then travels back out to the leaves.',
  about: {
    assumptions: [
      'The network is a tree. Every node has a unique ID and knows only its neighbors. Message delays need no bound.',
      'No node crashes and no message is lost. The election runs once.',
    ],
    differences: [
      'Fokkink’s parent and information messages are both called TOKEN.',
      'Tel’s version of this algorithm elects the lowest ID.',
    ],
  },
  topology: { requires: 'tree' },
  recovers: false,
  ranksNodes: true,
  textbookTiming: { params: {}, backgroundTimers: [] },
  checks: { properties: [] },
  electionMessages: { WAKEUP: 'always', TOKEN: 'always' },
  params,
  messages,
  initialState,
  rules,

  onStart(state, ctx) {
    if (isInitiator(ctx)) initiate(state, ctx);
  },
  onMessage: {
    WAKEUP: (state, _message, ctx) => receiveWakeup(state, ctx.from, ctx),
    TOKEN: (state, { id }, ctx) => receiveToken(state, ctx.from, id, ctx),
  },
  // This timer is never set. The `timeout` command fires it to make a node a late initiator.
  onTimer: { initiate },

  presentation: {
    roles: { asleep: {}, awake: {}, reported: {} },
    messages: {
      WAKEUP: {},
      TOKEN: ({ id }) => ({ carries: Number(id), shape: 'answer', color: 'quiet' }),
    },
    timers: { initiate: { arc: false } },
    stopsAtEveryMessage: true,
    keyVariables: ['highest', 'parent'],
    treeParent: ({ parent }) => parent,
    decorations: (state) => {
      const { role, highest } = state as unknown as State;
      return role === 'asleep' ? [] : [{ kind: 'token', value: highest, label: 'token.highest' }];
    },
    roundClauses: {
      TE1: 'round.starts',
      TE2: 'round.wakes',
      TE3: { text: 'round.countsWakeup', isMinor: true },
      TE4: { text: 'round.queues', isMinor: true },
      TE5: { text: 'round.countsToken', isMinor: true },
      'TE6.wokenLeaf': 'round.wakesAndSends',
      TE6: 'round.sends',
      'TE7.leader': 'round.leads',
      TE7: 'round.follows',
    },
    texts: {
      'role.candidate': 'initiator',
      'role.reported': 'waiting for its parent',
      'word.WAKEUP': 'Wake up',
      'word.TOKEN': 'Token',
      'wait.initiate': 'election start',
      'token.highest': 'highest ID seen',
      'column.highest': 'Highest ID',
      'column.parent': 'Parent',
      'param.initiators.all': 'all nodes',
      'param.initiators.first': 'the first node',
      'elected.default': 'it has the highest ID in the tree',
      toWin: 'The highest ID wins, whichever nodes start the election.',
      'quiet.wait.initiate': '{{node}} is already awake, so it cannot start the election.',
      'round.starts_one': 'sends WAKEUP',
      'round.starts_other': 'send WAKEUP',
      'round.wakes_one': 'wakes up',
      'round.wakes_other': 'wake up',
      'round.countsWakeup_one': 'receives WAKEUP from {{peers}}',
      'round.countsWakeup_other': 'receive WAKEUP from {{peers}}',
      'round.queues_one': 'queues a token',
      'round.queues_other': 'queue a token',
      'round.countsToken_one': 'counts a token',
      'round.countsToken_other': 'count a token',
      'round.wakesAndSends_one': 'wakes up and, as a leaf, sends its ID',
      'round.wakesAndSends_other': 'wake up and, as leaves, send their IDs',
      'round.sends_one': 'sends TOKEN({{highest}}) to {{parent}}',
      'round.sends_other': 'send TOKEN({{highest}}) to {{parent}}',
      'round.follows_one': 'decides on {{leader}}',
      'round.follows_other': 'decide on {{leader}}',
      'round.leads_one': 'becomes the leader',
      'round.leads_other': 'become leaders',
    },
  },
});
