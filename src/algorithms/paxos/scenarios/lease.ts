/** Built-in PaxosLease scenarios: the typical, best and worst cases, and failure modes. */
import type { Json } from '../../../engine/protocol';
import { defineScenarios } from '../../../sdk/defineScenarios';

const base = {
  name: null,
  algorithm: 'paxos',
  nodes: 3,
  seed: '7',
  network: { delayMs: 10 },
  params: { variant: 'lease', retryMs: 2000 },
};

/** The leaseholder n1 is partitioned, and the other nodes crash and restart. */
const ISOLATE_HOLDER_AND_RESTART_ACCEPTORS: Json = [
  { atMs: 1500, do: 'partition', groups: [['n1'], ['rest']] },
  { atMs: 2000, do: 'crash', node: ['n2', 'n3'] },
  { atMs: 2200, do: 'restart', node: ['n2', 'n3'] },
];

export const leaseScenarios = defineScenarios(base, {
  'lease-typical': {
    title: 'Leaseholder crash',
    description:
      'All five nodes request the 7-second lease, and the highest ballot wins. The holder extends the lease every second. After it crashes, no node can acquire the lease until it expires on the acceptors. The other nodes then compete, and one of them wins. The old holder restarts with no state and does not reply for 10 seconds.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 3000,
      say: 'n5 is down, and its lease has finally expired. Now n4 is the leader.',
    },
    scenario: {
      nodes: 5,
      network: { delayMs: [5, 15] },
      commands: [
        { atMs: 3000, do: 'crash', node: 'leader' },
        { atMs: 14_000, do: 'restart', node: 'crashed' },
      ],
      untilMs: 26_000,
    },
  },
  'lease-best': {
    title: 'Uncontested lease',
    description:
      'Only n1 requests the lease, and it acquires the lease in two round trips. It starts its timer before sending Propose, so its timer expires before any acceptor’s timer.',
    highlight: {
      when: 'seated',
      node: 'n1',
      say: 'After two round trips, the lease is granted and n1 is the leader.',
    },
    scenario: { nodes: 5, params: { proposers: ['n1'] }, untilMs: 8000 },
  },
  'lease-worst': {
    title: 'Acceptor wait after a restart',
    description:
      'n1 holds the lease and is partitioned from the other nodes. n2 and n3 crash and restart, forgetting that they granted the lease. They do not reply for 10 seconds, and no node can acquire the lease in that time. Failover is slow, but there are never two holders.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 2000,
      say: 'After the restarted acceptors have waited 10 seconds, n3 is the leader. There were never two leaseholders.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: ISOLATE_HOLDER_AND_RESTART_ACCEPTORS,
      untilMs: 20_000,
    },
  },
  'lease-too-short': {
    title: 'Lease too short to acquire',
    description:
      'The lease lasts 21 ms, and a round trip to the acceptors takes 20 to 22 ms. By the time the replies arrive, the lease has expired or has too little time left, so every attempt fails. A lease of duration T is usable for at most T minus two message delays.',
    highlight: {
      when: 'applies',
      rule: 'LLE1',
      node: 'n1',
      say: 'The lease expires before it can be used, so there is no leader.',
    },
    scenario: {
      params: { leaseMs: 21, retryMs: 200, proposers: ['n1'] },
      network: { delayMs: [10, 11] },
      untilMs: 1000,
    },
  },
  'lease-release': {
    title: 'Early lease release',
    description:
      'n1 steps down and then sends Release. The other nodes do not have to wait for the 7-second lease to expire, and one of them acquires it five message delays later. At 3.6 s, n3 is asked to release the lease in the middle of an extension, so it releases both the current lease and the new proposal. A second request to n1 has no effect.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 2500,
      say: 'n1 released the lease, so n3 becomes the leader without waiting 7 seconds for it to expire.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 2500, do: 'act', node: 'n1', action: 'release', args: null },
        // This release happens while a lease extension is in progress (proposed at 3567 ms, accepted
        // at 3587 ms).
        { atMs: 3575, do: 'act', node: 'n3', action: 'release', args: null },
        { atMs: 3600, do: 'act', node: 'n1', action: 'release', args: null },
      ],
      untilMs: 8000,
    },
  },
  'lease-amnesia': {
    title: 'No acceptor wait after a restart',
    description:
      'Restarted acceptors reply immediately. n2 and n3 have forgotten that they granted the lease to n1, and they grant it again to n3. Meanwhile n1 is partitioned and still holds the lease according to its own timer, so there are two holders.',
    highlight: {
      when: 'rivals',
      node: 'n3',
      say: 'The restarted acceptors forgot the lease and granted it again. n1 and n3 both believe they are the leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      params: { restartWaitMs: null },
      commands: ISOLATE_HOLDER_AND_RESTART_ACCEPTORS,
      untilMs: 12_000,
    },
  },
  'lease-drift': {
    title: 'Clock drift',
    description:
      'n1’s clock runs slow, the other clocks run fast, and n1 is partitioned from the other nodes. The 7-second lease expires on the acceptors before it expires on n1, so another node acquires the lease while n1 still holds it.',
    highlight: {
      when: 'rivals',
      node: 'n3',
      say: 'According to n1’s slow clock, its lease is still valid. n1 and n3 both believe they are the leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      clocks: { n1: { ppm: -200_000 }, n2: { ppm: 200_000 }, n3: { ppm: 200_000 } },
      commands: [{ atMs: 1800, do: 'partition', groups: [['n1'], ['rest']] }],
      untilMs: 14_000,
    },
  },
  'lease-pause': {
    title: 'Paused leaseholder',
    description:
      'n1 holds the lease and pauses for 12 seconds. The lease expires during the pause, and another node legitimately acquires it. n1 believes it is still the leader until it resumes and checks its timer. Anything it does before that check has to be stopped by fencing.',
    highlight: {
      when: 'rivals',
      node: 'n3',
      say: 'n1 is paused and has not noticed that its lease expired. n1 and n3 both believe they are the leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [{ atMs: 1500, do: 'pause', node: 'n1', forMs: 12_000, resumeFirst: 'messages' }],
      untilMs: 18_000,
    },
  },
  'lease-late-answer': {
    title: 'Restart wait barely longer than the lease',
    description:
      'Restarted acceptors wait 1100 ms, which is longer than the 1000 ms lease, but messages are slow. n3 promises n5’s ballot, then restarts and forgets the promise. n5 acquires the lease with the support of n4 and n1. At 1130 ms, n3 has finished waiting and accepts an old proposal from n1 with a lower ballot, so n1 also holds the lease. This cannot happen if the wait M exceeds the lease plus the retry timeout, which is 1900 ms here.',
    highlight: {
      when: 'rivals',
      node: 'n1',
      say: 'n3 forgot its promise and accepted an old proposal. n1 and n5 both believe they are the leader.',
    },
    // n4 replies to n1 before it hears from n5. n1's Propose reaches n3 only after n3's restart wait.
    scenario: {
      nodes: 5,
      network: {
        delayMs: 10,
        links: {
          'n5>n4': { delayMs: 300 },
          'n5>n1': { delayMs: 600 },
          'n5>n2': { delayMs: 600 },
          'n3>n5': { delayMs: 840 },
        },
      },
      params: {
        leaseMs: 1000,
        retryMs: 900,
        restartWaitMs: 1100,
        proposers: ['n1', 'n5'],
        proposeAtMs: [250, 0],
      },
      commands: [
        { atMs: 15, do: 'crash', node: 'n3' },
        { atMs: 16, do: 'restart', node: 'n3' },
        { atMs: 265, do: 'set', link: { from: 'n1', to: 'n4', oneWay: true, delayMs: 100 } },
        { atMs: 265, do: 'set', link: { from: 'n1', to: 'n3', oneWay: true, delayMs: 860 } },
        { atMs: 700, do: 'set', link: { from: 'n5', to: ['n1', 'n4'], oneWay: true, delayMs: 10 } },
      ],
      untilMs: 1500,
    },
  },
});
