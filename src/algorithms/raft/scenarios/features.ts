/** Scenarios for PreVote, CheckQuorum, the read modes and leadership transfer. */
import { defineScenarios } from '../../../sdk/defineScenarios';
import type { ScenarioFields } from '../../../sdk/defineScenarios';
import { get, LED_BY_N1, put } from './builders';

/** n5 is partitioned for a while and misses an entry. */
const ISOLATE_AND_REJOIN: readonly ScenarioFields[] = [
  { atMs: 300, do: 'partition', groups: [['n5'], ['rest']] },
  put(600, 'leader', 'one'),
  { atMs: 1500, do: 'heal' },
  // n5's election timer fires before the next heartbeat arrives.
  { atMs: 1501, do: 'timeout', node: 'n5' },
];

const UPGRADED = { preVote: true, checkQuorum: false };

/**
 * etcd issue 8501. The old version uses CheckQuorum, and the new one PreVote. Only n3 still runs
 * the old version, so its term rises while it is partitioned.
 */
function createUpgradeScenario(ignoreStalePreVote: boolean): ScenarioFields {
  return {
    nodes: [{ id: 'n1', params: UPGRADED }, { id: 'n2', params: UPGRADED }, { id: 'n3' }],
    params: { checkQuorum: true, preVoteReading: 'etcd', ignoreStalePreVote },
    commands: [
      { atMs: 200, do: 'partition', groups: [['n3'], ['rest']] },
      put(300, 'leader', 'one'),
      { atMs: 1000, do: 'crash', node: 'n3' },
      { atMs: 1100, do: 'set', node: 'n3', params: UPGRADED },
      { atMs: 1200, do: 'restart', node: 'n3' },
      { atMs: 1300, do: 'crash', node: 'n1' },
      { atMs: 1400, do: 'heal' },
    ],
  };
}

/** n2 can send messages but cannot receive any. */
const CUT_FOLLOWER_INBOUND: readonly ScenarioFields[] = [
  { atMs: 300, do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true },
  { atMs: 3000, do: 'heal' },
];

/**
 * The old leader is partitioned with one follower. The majority writes a new value, and then the
 * old leader receives a read.
 */
const READ_FROM_STALE_LEADER: readonly ScenarioFields[] = [
  put(200, 'n1', 'old'),
  { atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
  put(1300, 'leader', 'new'),
  get(1500, 'n1'),
  { atMs: 2000, do: 'heal' },
];

const base = { ...LED_BY_N1, params: {} };

export const featureScenarios = defineScenarios(base, {
  'returning-server': {
    title: 'Rejoining server without PreVote',
    description:
      'While n5 is partitioned from the cluster, it keeps starting elections and its term rises. When it rejoins, its high term forces the healthy leader to step down, even though n5 is missing an entry and cannot win.',
    highlight: {
      when: 'unseated',
      node: 'n1',
      afterMs: 1500,
      say: 'n5 rejoins with a higher term, which forces the healthy leader n1 to step down.',
    },
    scenario: { commands: ISOLATE_AND_REJOIN },
  },
  'returning-pre-vote': {
    title: 'Rejoining server with PreVote',
    description:
      'With PreVote, n5 checks whether it could win before starting a new term. It gets no replies during the partition, so it stays in term 1. When it rejoins, the leader is not disrupted.',
    highlight: {
      when: 'applies',
      rule: 'AE2',
      node: 'n5',
      afterMs: 1500,
      say: 'n5 rejoins as a follower, and n1 remains the leader without interruption.',
    },
    scenario: { params: { preVote: true }, commands: ISOLATE_AND_REJOIN },
  },
  'pre-vote-upgrade': {
    title: 'Deadlock after enabling PreVote',
    description:
      'A rolling restart enables PreVote, as in etcd issue 8501. n3 is upgraded last, with a higher term and a shorter log than n2. When the leader crashes, n2 rejects n3 for its log and n3 ignores n2 for its term, so neither is elected.',
    highlight: {
      when: 'applies',
      rule: 'PV7',
      node: 'n3',
      afterMs: 1400,
      say: "n3 ignores n2's PreVote, so n2 never learns the higher term. n3's log is too short to win.",
    },
    scenario: createUpgradeScenario(true),
  },
  'pre-vote-upgrade-fixed': {
    title: 'Enabling PreVote without deadlock',
    description:
      "The same rolling restart, with etcd's fix. n3 rejects n2's PreVote instead of ignoring it. The rejection carries n3's term, so n2 catches up and wins the next election.",
    highlight: {
      when: 'applies',
      rule: 'T1',
      node: 'n2',
      afterMs: 1400,
      say: "n2 learns the higher term from n3's rejection, so its next PreVote can succeed.",
    },
    scenario: createUpgradeScenario(false),
  },
  'one-way-link': {
    title: 'One-way link failure',
    description:
      'n2 can send messages but cannot receive any. It keeps starting elections with higher terms, and each one forces the current leader to step down. The cluster has no stable leader until the links are restored.',
    highlight: {
      when: 'unseated',
      node: 'n1',
      afterMs: 300,
      say: 'n2 requests votes in a higher term, so n1 steps down. The same will happen to every later leader.',
    },
    scenario: { commands: CUT_FOLLOWER_INBOUND },
  },
  'one-way-link-checked': {
    title: 'One-way link failure with CheckQuorum',
    description:
      "n2 can send messages but cannot receive any. With CheckQuorum, nodes that have recently heard from the leader ignore n2's vote requests, so n1 remains the leader. When the links are restored, n2's high term causes a single election.",
    highlight: {
      when: 'applies',
      rule: 'CQ3',
      node: 'n4',
      say: "n4 has recently heard from the leader, so it ignores n2's vote request. n1 remains the leader.",
    },
    scenario: { params: { checkQuorum: true }, commands: CUT_FOLLOWER_INBOUND },
  },
  'deaf-leader': {
    title: 'Leader that cannot receive messages',
    description:
      "n1's heartbeats arrive, but the replies do not. Without CheckQuorum, the other nodes would follow n1 forever and nothing would be committed. With CheckQuorum, n1 notices that it has lost contact with the majority and steps down, and the others elect a working leader.",
    highlight: {
      when: 'applies',
      rule: 'CQ2',
      node: 'n1',
      say: 'n1 is not receiving replies from a majority, so it steps down.',
    },
    scenario: {
      params: { checkQuorum: true },
      commands: [
        { atMs: 300, do: 'cut', from: ['n2', 'n3', 'n4', 'n5'], to: 'n1', oneWay: true },
        put(320, 'n1', 'one'),
        { atMs: 2000, do: 'heal' },
      ],
    },
  },
  'stale-read': {
    title: 'Stale read from a former leader',
    description:
      'The majority side has elected a new leader and written x = new. n1 still believes it is the leader, so it serves a read of x from its local state and returns “old”. The log is correct, but the client has received a stale value.',
    highlight: {
      when: 'applies',
      rule: 'RD1',
      node: 'n1',
      afterMs: 1500,
      say: 'n1 still believes it is the leader and returns “old”, although the majority has already written “new”.',
    },
    scenario: { params: { reads: 'leader' }, commands: READ_FROM_STALE_LEADER },
  },
  'read-index': {
    title: 'Preventing stale reads with ReadIndex',
    description:
      'With ReadIndex, n1 sends a round of heartbeats and waits for a majority to reply before it serves a read. It cannot reach a majority, so it never responds, and it steps down when the partition heals. The new leader passes the same check and returns “new”.',
    highlight: {
      when: 'applies',
      rule: 'CR4',
      node: 'n1',
      afterMs: 2000,
      say: 'n1 could not confirm its leadership, so it never returned a stale value. Now it steps down.',
    },
    scenario: {
      params: { reads: 'readIndex' },
      commands: [
        ...READ_FROM_STALE_LEADER.slice(0, -1),
        get(1600, 'leader'),
        { atMs: 2000, do: 'heal' },
      ],
    },
  },
  'lease-read': {
    title: 'Lease-based reads',
    description:
      'The ring around n1 shows its lease, which is renewed whenever a majority acknowledges a round of heartbeats. While the lease is valid, n1 serves reads immediately. After the partition, the lease expires and n1 steps down before another node can be elected, so it rejects the next read.',
    highlight: {
      when: 'applies',
      rule: 'LL2',
      node: 'n1',
      say: "n1's lease has expired, so n1 steps down before any other node can be elected.",
    },
    scenario: {
      params: { reads: 'lease', leaderLease: true },
      commands: [
        put(200, 'n1', 'old'),
        get(300, 'n1'),
        ...READ_FROM_STALE_LEADER.slice(1),
        get(2500, 'leader'),
      ],
    },
  },
  'hand-over': {
    title: 'Leadership transfer',
    description:
      'n1 is asked to transfer leadership to n3, which is missing an entry. n1 stops accepting requests, sends the missing entry and then sends TimeoutNow, so n3 starts an election immediately. The other nodes have recently heard from n1 and would normally ignore a candidate, but they make an exception for a transfer. Later, leadership is transferred back to n1.',
    highlight: {
      when: 'seated',
      node: 'n3',
      say: 'n1 has transferred leadership to n3. No node had to wait for an election timeout.',
    },
    scenario: {
      params: { checkQuorum: true },
      commands: [
        { atMs: 150, do: 'cut', from: 'n1', to: 'n3' },
        put(210, 'n1', 'one'),
        { atMs: 300, do: 'join', from: 'n1', to: 'n3' },
        { atMs: 305, do: 'act', node: 'n2', action: 'transfer' },
        { atMs: 305, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
        put(310, 'n1', 'refused'),
        { atMs: 1005, do: 'act', node: 'leader', action: 'transfer', args: { to: 'n1' } },
      ],
      network: { delayMs: 10 },
    },
  },
  'hand-over-fails': {
    title: 'Failed leadership transfer',
    description:
      'n1 tries to transfer leadership to n3, which is unreachable, and rejects requests in the meantime. After the minimum election timeout, n1 aborts the transfer and accepts requests again.',
    highlight: {
      when: 'applies',
      rule: 'TL4',
      node: 'n1',
      say: 'n3 has not taken over, so n1 remains the leader and accepts requests again.',
    },
    scenario: {
      commands: [
        { atMs: 300, do: 'partition', groups: [['n3'], ['rest']] },
        { atMs: 400, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
        put(450, 'n1', 'refused'),
        put(700, 'n1', 'kept'),
        { atMs: 800, do: 'heal' },
      ],
    },
  },
});
