/**
 * Membership change scenarios, including failures reported in real systems. The first `members` nodes
 * form the cluster. The rest are non-members until they are added.
 */
import { defineScenarios } from '../../../sdk/defineScenarios';
import type { ScenarioFields } from '../../../sdk/defineScenarios';
import { act, LED_BY_N1, put } from './builders';

/** n5 is removed while it is partitioned, so it never finds out. */
const REMOVE_WHILE_PARTITIONED: readonly ScenarioFields[] = [
  { atMs: 300, do: 'partition', groups: [['n5'], ['rest']] },
  act(500, 'n1', 'remove', 'n5'),
  { atMs: 1500, do: 'heal' },
];

export const membershipScenarios = defineScenarios(LED_BY_N1, {
  'learner-joins': {
    title: 'Adding a node as a learner',
    description:
      'The cluster has three members, and n4 joins as a learner. It receives the log but does not vote, so it does not count toward a majority. n1 refuses to promote n4 while it is unreachable. Once n4 has caught up, it becomes a voter, and a majority is three of four.',
    highlight: {
      when: 'applies',
      rule: 'MC5',
      node: 'n1',
      nth: 2,
      say: 'n4 has caught up and is promoted to voter. A majority is now three of four voters.',
    },
    scenario: {
      nodes: 4,
      params: { members: 3 },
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
    title: 'Removing the leader',
    description:
      'Only the leader can change the membership, so n2 cannot remove n1. When n1 removes itself, it remains the leader, without counting its own copy, until three of the other four nodes have stored the change. Then it steps down, and they elect a new leader.',
    highlight: {
      when: 'applies',
      rule: 'MC7',
      node: 'n1',
      say: "The other four nodes have committed n1's removal, so n1 steps down.",
    },
    scenario: {
      params: { members: 5 },
      commands: [
        act(300, 'n2', 'remove', 'n1'),
        act(400, 'n1', 'remove', 'n1'),
        put(1200, 'leader', 'kept'),
      ],
    },
  },
  'both-majorities': {
    title: 'Replacing two nodes with joint consensus',
    description:
      'n4 and n5 replace n2 and n3. During joint consensus, every decision needs two of the three old voters and two of the three new voters, and further changes are rejected. Only then does the new configuration take over, so two leaders can never be elected in the same term. After that, n2 and n3 can be shut down.',
    highlight: {
      when: 'applies',
      rule: 'MC6',
      node: 'n1',
      say: 'Both majorities have stored the joint configuration. From now on, the voters are n1, n4 and n5.',
    },
    scenario: {
      params: { members: 3 },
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
    title: 'Disruption by a removed node',
    description:
      'n5 is removed while it is partitioned from the cluster, so it never finds out. After the partition heals, it still believes it is a member. It receives no heartbeats and keeps starting elections with higher terms, each of which forces a healthy leader to step down. Consul and Vault had this problem in 2022.',
    highlight: {
      when: 'unseated',
      node: 'n1',
      afterMs: 1500,
      say: 'n5 does not know that it was removed. Its higher term forces the healthy leader n1 to step down.',
    },
    scenario: {
      params: { members: 5 },
      commands: REMOVE_WHILE_PARTITIONED,
      untilMs: 4000,
    },
  },
  'removed-ignored': {
    title: 'Removed node with PreVote',
    description:
      'n5 is removed without its knowledge, but this time PreVote and CheckQuorum are on. n5 must win a pre-vote before starting a new term, and nodes that have recently heard from the leader ignore its requests. n5 keeps trying, and n1 remains the leader.',
    highlight: {
      when: 'applies',
      rule: 'CQ3',
      afterMs: 1500,
      say: 'n5 tries again, but the other nodes have recently heard from n1 and ignore it. n1 remains the leader.',
    },
    scenario: {
      params: { members: 5, preVote: true, checkQuorum: true },
      commands: REMOVE_WHILE_PARTITIONED,
      untilMs: 4000,
    },
  },
  'added-empty': {
    title: 'Adding a voter too soon',
    description:
      'n4 is added as a voter even though it is unreachable and its log is empty. A majority is now three of four. Then n3 crashes, leaving only two working nodes. The original three-node cluster would have tolerated that crash, but this one cannot commit anything. If n4 had joined as a learner, n1 would have refused to promote it.',
    highlight: {
      when: 'acts',
      node: 'n1',
      afterMs: 700,
      say: 'With n4 added, a majority is three of four. But n3 is down and n4 is unreachable, so n1 cannot commit anything.',
    },
    scenario: {
      nodes: 4,
      params: { members: 3 },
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
    title: 'Catching up from a snapshot',
    description:
      'n5 is down while more than forty requests are committed. The other nodes take snapshots and discard those entries. When n5 restarts, n1 no longer has the entries it needs, so n1 sends its snapshot, followed by the entries that came after it.',
    highlight: {
      when: 'applies',
      rule: 'SN3',
      node: 'n5',
      say: "n5 missed forty entries that n1 has already compacted, so it receives n1's snapshot instead.",
    },
    scenario: {
      params: { members: 5, snapshotAfter: 10 },
      commands: [
        { atMs: 100, do: 'crash', node: 'n5' },
        ...Array.from({ length: 44 }, (_, at) => put(200 + 20 * at, 'n1', `${at + 1}`)),
        { atMs: 1500, do: 'restart', node: 'n5' },
      ],
    },
  },
  'two-at-once': {
    title: 'Adding two nodes without joint consensus',
    description:
      'The cluster has three members. The leader, n3, adds n4 and n5 in a single unsafe step just after it is partitioned from n1 and n2. For n1 and n2, a majority is still two of three. For the others, it is three of five. Both sides elect a leader in the same term. To prevent this, Raft either changes one voter at a time or uses joint consensus.',
    highlight: {
      when: 'seated',
      node: 'n4',
      say: 'n1 and n2 never learned that n4 and n5 were added, so they still count two votes as a majority.',
    },
    scenario: {
      params: { members: 3 },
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
    title: 'Premature membership change',
    description:
      'The cluster has four voters. n1 adds n5, but only n5 receives the change. The others elect n2, which removes n1 before committing any entry from its own term. Each change affects only one node, yet the two majorities no longer overlap: two of three voters (n2, n3) commit “paid”, while three of five (n1, n4, n5) elect n1, which does not have that entry. Diego Ongaro reported this bug in 2015, a year after publishing the method. The fix is to require a new leader to commit an entry from its own term first.',
    highlight: {
      when: 'seated',
      node: 'n1',
      afterMs: 480,
      say: 'n1 is elected by three of five voters. Its log is missing “paid”, which two of three voters had committed.',
    },
    scenario: {
      params: { members: 4 },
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
});
