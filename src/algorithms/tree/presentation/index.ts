/** How the election in a tree is described and drawn. */
import { INITIATE_TIMER } from '../../../sdk/initiators';
import type { About, PresentationOptions } from '../../../sdk/types';
import type { Params, State } from '../protocol/types';

export const about: About = {
  assumptions: [
    'The network is a tree. Every node has a unique ID and knows only its neighbors. Message delays need no bound.',
    'No node crashes and no message is lost. The election runs once.',
  ],
  differences: [
    'Fokkink’s parent and information messages are both called TOKEN.',
    'Tel’s version of this algorithm elects the lowest ID.',
  ],
};

export const presentation: PresentationOptions<State, Params> = {
  roles: {
    candidate: { label: 'initiator' },
    asleep: {},
    awake: {},
    reported: { label: 'waiting for its parent' },
  },
  messages: {
    WAKEUP: { label: 'Wake up' },
    TOKEN: ({ id }) => ({ carries: Number(id), shape: 'answer', color: 'quiet' }),
  },
  timers: { initiate: INITIATE_TIMER },
  keyVariables: ['highest', 'parent'],
  treeParent: ({ parent }) => parent,
  decorations: ({ role, highest }) =>
    role === 'asleep' ? [] : [{ kind: 'token', value: highest, label: 'token.highest' }],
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
    'word.TOKEN': 'Token',
    'token.highest': 'highest ID seen',
    'token.highest.name': 'max',
    'column.highest': 'Highest ID',
    'column.parent': 'Parent',
    'elected.default': 'it has the highest ID in the tree',
    toWin: 'The highest ID wins, whichever nodes start the election.',
    'row.quiet.wait.initiate': '[is|are] already awake',
    'quiet.wait.initiate': '{{node, Node}} is already awake, so it cannot start the election.',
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
    'round.sends_one': 'sends TOKEN({{highest}}) to {{parent, node}}',
    'round.sends_other': 'send TOKEN({{highest}}) to {{parent, node}}',
    'round.follows_one': 'decides on {{leader, node}}',
    'round.follows_other': 'decide on {{leader, node}}',
    'round.leads_one': 'becomes the leader',
    'round.leads_other': 'become leaders',
  },
};
