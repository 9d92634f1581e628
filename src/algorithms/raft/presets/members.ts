/** Examples of changes of membership, and of the accidents that have happened with them. */
import type { Json } from '../../../engine/protocol';
import type { Examples } from '../../shared/presetTable';
import { put } from './parts';
import type { Commands } from './parts';

const act = (atMs: number, node: string, action: string, args: Json): Commands[number] => ({
  atMs,
  do: 'act',
  node,
  action,
  args,
});

/** The leader n1 and a few more; the others stand outside until they are added. */
function cluster(nodes: number, members: number, params: { [name: string]: Json }) {
  return {
    algorithm: 'raft',
    nodes,
    seed: '1',
    params: { members, ...params },
    initial: { leader: 'n1' },
  };
}

export const membersExamples: Examples = {
  'learner-joins': {
    title: 'A node joins the cluster',
    watch:
      'Three nodes are the cluster, and n4 stands outside. It joins as a learner: it is sent the whole log, but has no vote, so nobody depends on it. n1 refuses to give it one while it is out of reach. When n4 has caught up it gets its vote: now four decide, and three are a majority.',
    scenario: {
      ...cluster(4, 3, {}),
      commands: [
        put(100, 'n1', 'one'),
        put(150, 'n1', 'two'),
        { atMs: 200, do: 'cut', from: 'n4', to: 'rest' },
        act(300, 'n1', 'addLearner', 'n4'),
        act(500, 'n1', 'promote', 'n4'),
        { atMs: 600, do: 'heal' },
        act(900, 'n1', 'promote', 'n4'),
        put(1100, 'n1', 'three'),
      ],
    },
  },
  'leader-removed': {
    title: 'The leader is removed',
    watch:
      'Nobody but the leader can change who belongs to the cluster, so n2 cannot remove n1. n1 can: it goes on leading, without counting itself, until three of the other four have agreed. Then it steps down, and they elect a leader without it.',
    scenario: {
      ...cluster(5, 5, {}),
      commands: [
        act(300, 'n2', 'remove', 'n1'),
        act(400, 'n1', 'remove', 'n1'),
        put(1200, 'leader', 'kept'),
      ],
    },
  },
  'both-majorities': {
    title: 'Two nodes are replaced at once',
    watch:
      'n4 and n5 take the places of n2 and n3. For a while both must agree: two of the three old voters and two of the three new ones. Another change must wait. Only then do the new ones decide alone, so at no time could two leaders have been elected. Then n2 and n3 can be switched off.',
    scenario: {
      ...cluster(5, 3, {}),
      commands: [
        put(100, 'n1', 'one'),
        act(400, 'n1', 'change', { add: ['n4', 'n5'], remove: ['n2', 'n3'] }),
        act(405, 'n1', 'remove', 'n4'),
        { atMs: 500, do: 'crash', node: ['n2', 'n3'] },
        put(800, 'n1', 'two'),
      ],
    },
  },
  'removed-returns': {
    title: 'A removed node comes back',
    watch:
      'n5 is cut off, and removed while it is away. Nobody tells it. When the network heals it still believes that it belongs to the cluster, hears from no leader, and asks for votes in ever newer terms: each time a healthy leader steps down. Consul and Vault had this in 2022.',
    scenario: {
      ...cluster(5, 5, {}),
      commands: [
        { atMs: 300, do: 'partition', groups: [['n5'], ['rest']] },
        act(500, 'n1', 'remove', 'n5'),
        { atMs: 1500, do: 'heal' },
      ],
      untilMs: 4000,
    },
  },
  'removed-ignored': {
    title: 'A removed node, with PreVote',
    watch:
      'The same again, but whoever has just heard from its leader does not answer others that want to lead, and n5 asks before it begins a term. It asks for ever, and n1 leads on.',
    scenario: {
      ...cluster(5, 5, { preVote: true, checkQuorum: true }),
      commands: [
        { atMs: 300, do: 'partition', groups: [['n5'], ['rest']] },
        act(500, 'n1', 'remove', 'n5'),
        { atMs: 1500, do: 'heal' },
      ],
      untilMs: 4000,
    },
  },
  'added-empty': {
    title: 'A node is added too soon',
    watch:
      'n4 gets a vote at once, though it is out of reach and its log is empty. Four decide now, and three are a majority. Then n3 crashes: two are left that have the log, and the cluster, which could do without any one of its three nodes before, stands still. Had n4 first been a learner, n1 would have refused.',
    scenario: {
      ...cluster(4, 3, {}),
      commands: [
        put(100, 'n1', 'one'),
        { atMs: 200, do: 'cut', from: 'n4', to: 'rest' },
        act(400, 'n1', 'add', 'n4'),
        { atMs: 600, do: 'crash', node: 'n3' },
        put(700, 'n1', 'two'),
        { atMs: 2500, do: 'heal' },
      ],
    },
  },
  'snapshot-sent': {
    title: 'Forty entries behind',
    watch:
      'n5 is away while forty requests are decided. Each of the others has long written down what they come to, and dropped them. So when n5 is back and lacks them, n1 cannot send them any more: it sends the snapshot, and then only what came after it.',
    scenario: {
      ...cluster(5, 5, { snapshotAfter: 10 }),
      commands: [
        { atMs: 100, do: 'crash', node: 'n5' },
        ...Array.from({ length: 44 }, (_, at) => put(200 + 20 * at, 'n1', `${at + 1}`)),
        { atMs: 1500, do: 'restart', node: 'n5' },
      ],
    },
  },
  'two-at-once': {
    title: 'Two nodes are added at once',
    watch:
      'Three nodes are the cluster. n3 leads and adds n4 and n5 in one careless step, just as it loses n1 and n2. For n1 and n2 three nodes still decide, and two are a majority. For the others five do, and three are one. So both sides elect a leader, in the same term. Raft forbids it: one at a time, or by way of both majorities.',
    scenario: {
      ...cluster(5, 3, {}),
      initial: { leader: 'n3' },
      network: { delayMs: 5 },
      commands: [
        put(100, 'n3', 'one'),
        { atMs: 200, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
        act(220, 'n3', 'change', { add: ['n4', 'n5'], careless: true }),
        { atMs: 300, do: 'timeout', node: ['n1', 'n4'] },
      ],
    },
  },
  'changed-too-early': {
    title: 'Members changed too early',
    watch:
      'Four decide. n1 adds n5, which only n5 hears of. n2 is elected by the others and at once, carelessly, removes n1, before it has committed anything of its own. Each change is of one node only, yet the two do not fit together: two of three (n2, n3) commit “paid”, and three of five (n1, n4, n5) elect n1, which has never heard of it. Diego Ongaro found this in 2015, a year after he had published the method. Since then a new leader commits an entry of its own first.',
    scenario: {
      ...cluster(5, 4, {}),
      network: { delayMs: 5 },
      commands: [
        put(100, 'n1', 'one'),
        { atMs: 200, do: 'partition', groups: [['n1', 'n5'], ['rest']] },
        act(250, 'n1', 'add', 'n5'),
        { atMs: 300, do: 'timeout', node: 'n2' },
        { atMs: 330, do: 'partition', groups: [['n1', 'n5'], ['n2', 'n3'], ['n4']] },
        act(350, 'n2', 'change', { remove: 'n1', careless: true }),
        put(400, 'n2', 'paid'),
        { atMs: 450, do: 'partition', groups: [['n2', 'n3'], ['rest']] },
        { atMs: 480, do: 'timeout', node: 'n1' },
        { atMs: 1000, do: 'heal' },
      ],
    },
  },
};
