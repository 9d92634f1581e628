/**
 * The library scenarios. Those for Figure 2 of the paper are defined here, and the others in
 * `scenarios/`. Tests check that each scenario behaves as its description says.
 */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';
import { BASE } from './scenarios/builders';
import { featureScenarios } from './scenarios/features';
import { createFigure7Logs } from './scenarios/figure7Logs';
import { figure8Scenarios } from './scenarios/figure8';
import { membershipScenarios } from './scenarios/membership';
import { textbookScenarios } from './scenarios/textbook';
import { timerAndDiskScenarios } from './scenarios/timersAndDisks';

export const listing: LibraryListing = {
  names: ['Ongaro', 'Ousterhout'],
  aliases: {
    'log-repair': ['nextIndex', 'matchIndex', 'log matching', 'consistency check'],
    'figure-8-steps-d': ['commitIndex', 'commit rule', 'leader completeness'],
    'returning-server': ['disruptive server'],
    'snapshot-sent': ['InstallSnapshot'],
  },
  essentials: ['leader-crashes', 'split-vote', 'old-leader', 'majority-lost', 'returning-pre-vote'],
};

const ALL_NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** n1's requests reach n3 before n4, and n2's requests reach n4 before n3. */
const CROSSED_LINK_DELAYS = {
  'n1>n3': { delayMs: 5 },
  'n1>n4': { delayMs: 15 },
  'n2>n3': { delayMs: 15 },
  'n2>n4': { delayMs: 5 },
};

/**
 * Five logs of different lengths. Once n1 crashes, only the two longest remaining logs can win a
 * majority.
 */
const STAGGERED_LOGS = {
  n1: [1, 1, 1, 1, 1],
  n2: [1, 1, 1, 1],
  n3: [1, 1, 1],
  n4: [1, 1],
  n5: [1],
};

const coreScenarios = defineScenarios(BASE, {
  'leader-crashes': {
    title: 'Leader crash',
    description:
      'The leader crashes and its heartbeats stop. The first follower to time out starts an election for the next term and needs three of the five votes to win. The old leader later rejoins as a follower.',
    highlight: {
      when: 'seated',
      node: 'n1',
      afterMs: 1000,
      say: 'With three of the five votes, n1 has a majority and becomes the new leader.',
    },
    scenario: {
      commands: [
        { atMs: 1000, do: 'crash', node: 'leader' },
        { atMs: 2500, do: 'restart', node: 'crashed' },
      ],
    },
  },
  'old-leader': {
    title: 'Stale leader after a partition',
    description:
      'n1 still believes it is the leader of term 1, but it can reach only n2, so its new entry stays uncommitted. The majority side elects a leader in a higher term. When the partition heals, n1 steps down and its entry is overwritten.',
    highlight: {
      when: 'applies',
      rule: 'T1',
      node: 'n1',
      afterMs: 2000,
      say: 'n1 sees the higher term and steps down, leaving n5 as the only leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        {
          atMs: 400,
          do: 'partition',
          groups: [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
        },
        { atMs: 600, do: 'request', node: 'n1', op: { put: ['x', 'lost'] } },
        { atMs: 1300, do: 'request', node: 'leader', op: { put: ['x', 'kept'] } },
        { atMs: 2000, do: 'heal' },
      ],
    },
  },
  'split-vote': {
    title: 'Split vote',
    description:
      'n1 and n2 become candidates at the same moment, and each gets two of the three votes it needs. Term 2 ends without a leader. Randomized timeouts break the tie: the next node to time out starts a new election and wins.',
    highlight: {
      when: 'applies',
      rule: 'RVR2',
      nth: 6,
      afterMs: 430,
      say: 'The vote is split. n1 and n2 each have two of the three votes they need, so there is no leader.',
    },
    scenario: {
      network: { delayMs: 10, links: CROSSED_LINK_DELAYS },
      initial: { leader: 'n5' },
      commands: [
        { atMs: 400, do: 'crash', node: 'n5' },
        { atMs: 430, do: 'timeout', node: 'n1' },
        { atMs: 430, do: 'timeout', node: 'n2' },
      ],
    },
  },
  'majority-lost': {
    title: 'Loss of quorum',
    description:
      'Only two of the five nodes are still up. They start one election after another and the term keeps rising, but neither can win. Once a third node restarts, a leader is elected.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 2400,
      say: 'A third node is back, which restores the majority. n3 is elected leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 400, do: 'crash', node: ['n1', 'n2', 'n3'] },
        { atMs: 2400, do: 'restart', node: 'n3' },
      ],
    },
  },
  'restart-all': {
    title: 'Full cluster restart',
    description:
      'All five nodes crash and restart. Each recovers its term, vote and log from disk, but not the identity of the leader or the commit index. The new leader commits the old entries together with the first entry of its own term.',
    highlight: {
      when: 'applies',
      rule: 'C1',
      node: 'n5',
      afterMs: 2200,
      say: 'n5, the new leader, commits the old entries together with the first entry of its own term.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 200, do: 'request', node: 'leader', op: { put: ['x', '1'] } },
        { atMs: 300, do: 'request', node: 'leader', op: { put: ['y', '2'] } },
        { atMs: 800, do: 'crash', node: ALL_NODES },
        { atMs: 1200, do: 'restart', node: ALL_NODES },
        { atMs: 2200, do: 'request', node: 'leader', op: { put: ['z', '3'] } },
      ],
    },
  },
  'log-repair': {
    title: 'Log repair',
    description:
      'The nodes start with the seven logs from Figure 7 of the Raft paper. n1 is elected for term 8 even though n4 and n5 vote against it. For each follower, n1 backs up to the last matching entry and replaces everything after it with its own entries.',
    highlight: {
      when: 'applies',
      rule: 'AE5',
      node: 'n7',
      say: 'n7 replaces its conflicting entries with those of the leader, n1.',
    },
    scenario: {
      nodes: 7,
      params: { noop: true },
      initial: { logs: createFigure7Logs() },
      commands: [{ atMs: 100, do: 'timeout', node: 'n1' }],
    },
  },
  'published-downtime': {
    title: 'Downtime after a leader crash',
    description:
      'The authors of the Raft paper (extended version, section 9.3, Figure 16) crashed the leader of a five-node cluster 1,000 times. With timeouts of 150 to 155 ms, several nodes often time out together and split the vote, and the median downtime was 287 ms. This run shows one such crash, in which the first election fails and the second succeeds. The median over 1,000 seeds here is also 287 ms, but only because we fitted the split between network and disk delay, which the paper does not give.',
    highlight: {
      when: 'seated',
      node: 'n2',
      afterMs: 44,
      say: 'The first election had no winner. n2 wins the second and becomes the leader.',
    },
    scenario: {
      name: 'Downtime after a leader crash: the experiment from the Raft paper',
      about:
        'Based on the 150-155 ms line in Figure 16 of the Raft paper (extended version, section 9.3). Five ' +
        'servers have logs of different lengths. The leader sends a heartbeat that reaches all followers at ' +
        'once, then crashes at a random point in the heartbeat interval. The paper gives a broadcast time of ' +
        '15 ms, modeled here as 2.5 ms of network delay each way and a 10 ms disk write. Replies to the old ' +
        'leader are blocked so that it cannot repair the logs first.',
      seed: '8',
      params: { electionTimeoutMs: [150, 155], heartbeatMs: 75 },
      network: { delayMs: 2.5 },
      disk: { writeMs: 10 },
      initial: { leader: 'n1', logs: STAGGERED_LOGS },
      commands: [
        { atMs: 0, do: 'block', types: ['AppendEntriesReply'], to: 'n1' },
        { atMs: [0, 75], do: 'crash', node: 'n1' },
      ],
      untilMs: 3000,
      shiftMs: 0,
    },
  },
  'first-timeout': {
    title: 'Earliest of four timeouts',
    description:
      'Four election timers start together, each with a random timeout between 150 and 300 ms. The Raft thesis (section 9.1) shows that the earliest fires, on average, a fifth of the way through that range, at 180 ms. Over 1,000 seeds here, the mean time without a leader is 180.7 ms.',
    highlight: {
      when: 'seated',
      node: 'n5',
      afterMs: 1,
      say: "n5's election timer fired first of the four, so n5 won the election.",
    },
    scenario: {
      about:
        'Based on section 9.1 of the Raft thesis. All election timers start together, and the experiment measures how ' +
        'long it takes for the first to fire. Network delay is negligible, so it does not affect the result.',
      network: { delayMs: 0.1 },
      initial: { leader: 'n1' },
      commands: [{ atMs: 1, do: 'crash', node: 'n1' }],
      untilMs: 1000,
      shiftMs: 0,
    },
  },
});

export const scenarios = [
  ...coreScenarios,
  ...figure8Scenarios,
  ...featureScenarios,
  ...timerAndDiskScenarios,
  ...membershipScenarios,
  ...textbookScenarios,
];
