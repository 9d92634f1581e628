/** Built-in register scenarios, which compare read modes under a partition and under load. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['key-value store'],
  aliases: { 'raft-split': ['CAP theorem', 'CP'], 'bully-split': ['AP'] },
};

const base = {
  name: null,
  algorithm: 'raft',
  nodes: 3,
  seed: '2',
  initial: { leader: 'n1' },
  network: { delayMs: [5, 10] },
  workload: { kind: 'register' },
  commands: [],
  untilMs: 5000,
};

/** Isolates the leader and one user from all other nodes. */
const ISOLATE_LEADER = [
  { atMs: 1000, do: 'partition', groups: [['leader', 'u1'], ['rest']] },
  { atMs: 3000, do: 'heal' },
];

/** A read-heavy load that exceeds one server's capacity. */
const HEAVY_READ_LOAD = { clients: 4, readRatio: 0.9, workMs: 45 };

export const scenarios = defineScenarios(base, {
  calm: {
    title: 'Linearizable register',
    description:
      'Users read and write through the leader, which contacts a majority before each response. No read is stale.',
    highlight: {
      when: 'applies',
      rule: 'app:RL6',
      node: 'n1',
      say: 'A majority has just confirmed that n1 is the leader, so the value it returns is current.',
    },
    scenario: { workload: { reads: 'readIndex' } },
  },
  'raft-split': {
    title: 'Partition with Raft: consistency',
    description:
      'From 1 s to 3 s, a partition isolates the leader together with one user. That user’s requests time out, but no read is stale.',
    highlight: {
      when: 'applies',
      rule: 'RU5',
      node: 'u1',
      afterMs: 1000,
      say: 'u1’s request times out. n1 cannot reach a majority, so it does not respond.',
    },
    scenario: { workload: { reads: 'readIndex' }, commands: ISOLATE_LEADER },
  },
  'bully-split': {
    title: 'Partition with Bully: availability',
    description:
      'Requests time out only until each side of the partition has its own leader. Then both sides are served, but many reads are stale.',
    highlight: {
      when: 'applies',
      rule: 'RU3',
      node: 'u1',
      afterMs: 1440,
      say: 'u1 reads a stale value. n2 and n3 both believe they are the leader, and both serve requests.',
    },
    scenario: {
      algorithm: 'bully',
      initial: { leader: 'n3' },
      params: { pingEveryMs: 200 },
      workload: { reads: 'readIndex' },
      commands: ISOLATE_LEADER,
    },
  },
  'leader-reads': {
    title: 'Reads from a stale leader',
    description:
      'The Raft leader answers reads without contacting a majority. After a partition isolates it, it keeps returning an outdated value.',
    highlight: {
      when: 'applies',
      rule: 'RU3',
      node: 'u1',
      afterMs: 1740,
      say: 'u1 reads a stale value, because n1 answered without contacting a majority.',
    },
    scenario: { workload: { reads: 'leader' }, commands: ISOLATE_LEADER },
  },
  lease: {
    title: 'Lease-based reads',
    description:
      'The leader answers reads on its own while its lease is valid. After a partition, the lease soon expires, so requests time out and no read is stale.',
    highlight: {
      when: 'applies',
      rule: 'app:RL5',
      node: 'n1',
      afterMs: 1700,
      say: 'n1’s lease has expired, so it must contact a majority while u1 waits.',
    },
    scenario: { workload: { reads: 'lease' }, commands: ISOLATE_LEADER },
  },
  'lease-drift': {
    title: 'Lease-based reads with clock drift',
    description:
      'The old leader’s clock runs at half speed. It keeps using its lease after the followers consider it expired, and it returns stale values.',
    highlight: {
      when: 'applies',
      rule: 'RU3',
      node: 'u4',
      afterMs: 2480,
      say: 'According to n1’s slow clock, its lease is still valid. As a result, u4 reads a stale value.',
    },
    scenario: {
      seed: '4',
      clocks: { n1: { ppm: -500_000 } },
      workload: { reads: 'lease', clients: 12, everyMs: 200, readRatio: 0.75 },
      commands: [
        // This fault is timed to occur just after n1 has renewed its lease.
        {
          atMs: 1620,
          do: 'partition',
          groups: [['n1', 'u1', 'u2', 'u3', 'u4', 'u5', 'u6'], ['rest']],
        },
        { atMs: 4000, do: 'heal' },
      ],
    },
  },
  bottleneck: {
    title: 'Leader bottleneck',
    description:
      'Four users send all of their requests to the leader, n1, which takes 45 ms to process each one. Its queue grows while the other four servers are idle, so adding servers would not help.',
    highlight: {
      when: 'applies',
      rule: 'app:RL8',
      node: 'n1',
      afterMs: 800,
      say: 'Requests are queuing at n1, which processes them one at a time. The other four servers are idle.',
    },
    scenario: { nodes: 5, workload: { reads: 'leader', ...HEAVY_READ_LOAD } },
  },
  relieved: {
    title: 'Load-balanced reads',
    description:
      'Four users can read from any server, and only their writes go to the leader. The queue at the leader disappears, but reads may be stale.',
    highlight: {
      when: 'applies',
      rule: 'app:RL8',
      node: 'n2',
      afterMs: 800,
      say: 'n2 also answers reads, so few requests have to wait at n1.',
    },
    scenario: { nodes: 5, workload: { reads: 'local', ...HEAVY_READ_LOAD } },
  },
  local: {
    title: 'Stale reads from a replica',
    description:
      'Each user reads from a different server. Messages from n1 to n3 take 120 ms, so u3 sometimes reads a stale value.',
    highlight: {
      when: 'applies',
      rule: 'RU3',
      node: 'u3',
      say: 'n3 answered from its outdated local copy, so u3 reads a stale value.',
    },
    scenario: {
      network: { delayMs: [5, 10], links: { 'n1>n3': { delayMs: 120 } } },
      workload: { reads: 'local' },
    },
  },
});
