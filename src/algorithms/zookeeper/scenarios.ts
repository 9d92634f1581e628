/** The library scenarios: best, typical and worst-case failover, the herd effect, and split brain. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['ZK', 'Apache', 'Curator', 'recipe', 'Hunt'],
  essentials: ['herd'],
};

const base = {
  name: null,
  algorithm: 'zookeeper',
  nodes: 5,
  seed: '7',
  network: { delayMs: [5, 15] },
};

export const scenarios = defineScenarios(base, {
  typical: {
    title: 'Leader crash',
    description:
      'ZooKeeper waits for the crashed leader’s session to expire, then deletes its ephemeral znode. The next candidate’s watch fires, and that candidate becomes the leader.',
    highlight: {
      when: 'seated',
      node: 'n5',
      afterMs: 1000,
      say: 'n4’s session has expired and its znode has been deleted, so n5 is the leader.',
    },
    scenario: {
      commands: [
        { atMs: 1000, do: 'crash', node: 'leader' },
        { atMs: 3000, do: 'restart', node: 'crashed' },
      ],
      untilMs: 5000,
    },
  },
  best: {
    title: 'Leader resignation',
    description:
      'The leader deletes its znode, so the next candidate takes over within a few messages. The old leader rejoins at the back of the queue.',
    highlight: {
      when: 'seated',
      node: 'n5',
      afterMs: 1000,
      say: 'n4 resigned, so n5 becomes the leader only a few messages later.',
    },
    scenario: {
      commands: [{ atMs: 1000, do: 'act', node: 'leader', action: 'resign' }],
      untilMs: 2000,
    },
  },
  worst: {
    title: 'ZooKeeper outage',
    description:
      'The only server crashes. After 800 ms without a connection, every candidate, including the leader, treats its session as expired. When the server restarts, the old znodes are still in the queue, so there is no leader until the old sessions expire.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 3000,
      say: 'The old sessions have finally expired, and n4 is the leader again, with a new session.',
    },
    scenario: {
      commands: [
        { atMs: 1000, do: 'crash', node: 's1' },
        { atMs: 3000, do: 'restart', node: 's1' },
      ],
      untilMs: 5000,
    },
  },
  'mid-queue': {
    title: 'Crash in the middle of the queue',
    description:
      'Only the candidate directly behind the crashed one is notified. It reads the queue, finds that it is still not first, and sets a watch on its new predecessor.',
    highlight: {
      when: 'applies',
      rule: 'EL2',
      node: 'n1',
      afterMs: 1000,
      say: 'Only n1 was notified, and it now watches its new predecessor. Meanwhile, n4 is still the leader.',
    },
    scenario: { commands: [{ atMs: 1000, do: 'crash', node: 'n2' }], untilMs: 3000 },
  },
  herd: {
    title: 'Herd effect',
    description:
      'Every candidate watches the leader’s znode. When that znode is deleted, they are all notified and all read the queue again, even though only one of them can become the leader.',
    highlight: {
      when: 'seated',
      node: 'n7',
      afterMs: 1000,
      say: 'Every waiting candidate was notified, but only n7 becomes the leader.',
    },
    scenario: {
      nodes: 8,
      params: { variant: 'herd' },
      commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
      untilMs: 3000,
    },
  },
  pause: {
    title: 'Session expiry during a pause',
    description:
      'The leader is paused for longer than its session timeout. The next candidate takes over while the paused node still believes it is the leader. The old leader discovers that its session has expired only after it resumes.',
    highlight: {
      when: 'rivals',
      node: 'n5',
      say: 'n4’s session expired during the pause. Now n5 is the leader, but n4 still believes it is the leader.',
    },
    scenario: {
      commands: [{ atMs: 1000, do: 'pause', node: 'leader', forMs: 2000, resumeFirst: 'messages' }],
      untilMs: 5000,
    },
  },
  stubborn: {
    title: 'Split brain after a partition',
    description:
      'By default, a partitioned leader keeps acting as leader until its client library declares the session expired, after 800 ms. By then the next candidate has taken over, and only the fencing token identifies the old leader. Turn on “careful” to make the leader step down as soon as it is disconnected, which prevents the split brain.',
    highlight: {
      when: 'rivals',
      node: 'n5',
      say: 'n4 is partitioned and its session has expired, so n5 takes over before n4 has stepped down.',
    },
    scenario: {
      params: { tickMs: 50, careful: false },
      commands: [
        { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] },
        { atMs: 4000, do: 'heal' },
      ],
      untilMs: 6000,
    },
  },
  drift: {
    title: 'Slow clock',
    description:
      'The partitioned leader is set to step down after two thirds of the session timeout, but its clock runs at half speed. Its session expires first, and the next candidate takes over.',
    highlight: {
      when: 'rivals',
      node: 'n5',
      say: 'Because n4’s clock is slow, n5 takes over before n4 has stepped down.',
    },
    scenario: {
      params: { tickMs: 50, careful: true },
      commands: [
        { atMs: 900, do: 'clock', node: 'leader', ppm: -500_000 },
        { atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] },
        { atMs: 4000, do: 'heal' },
      ],
      untilMs: 6000,
    },
  },
  'store-leader': {
    title: 'Ensemble leader crash',
    description:
      'The crash closes the ensemble leader’s connections, so the other servers start an election immediately. The new ensemble leader resets every session timeout, so no session expires. There is no working leader during the election, and then the same candidate resumes.',
    highlight: {
      when: 'applies',
      rule: 'EL1',
      node: 'n3',
      afterMs: 2000,
      say: 'The ensemble has a new leader and no session has expired, so n3 is the working leader again.',
    },
    scenario: {
      params: { replicas: 3, sessionTimeoutMs: 1000 },
      commands: [
        { atMs: 2000, do: 'crash', node: 'store-leader' },
        { atMs: 5000, do: 'restart', node: 'crashed' },
      ],
      untilMs: 7000,
    },
  },
  'expiry-saved': {
    title: 'Ensemble failover delays session expiry',
    description:
      'The leader has crashed and its session is about to expire when the ensemble leader also crashes. The new ensemble leader restarts the session timeout from the beginning.',
    highlight: {
      when: 'applies',
      rule: 'LE1',
      node: 's2',
      afterMs: 2400,
      say: 's2 becomes the ensemble leader and resets every session timeout, even for n3, which is down.',
    },
    scenario: {
      params: { replicas: 3 },
      commands: [
        { atMs: 2000, do: 'crash', node: 'leader' },
        { atMs: 2400, do: 'crash', node: 'store-leader' },
      ],
      untilMs: 6000,
    },
  },
  moved: {
    title: 'Delayed write from an old connection',
    description:
      'A write forwarded by one server is delayed. By the time it reaches the ensemble leader, the candidate has reconnected to another server, so the write is dropped.',
    highlight: {
      when: 'applies',
      rule: 'WR3',
      node: 's3',
      say: 's3 drops a delayed write, because the client has since moved to another connection.',
    },
    scenario: {
      nodes: 3,
      params: { replicas: 3 },
      commands: [
        { atMs: 800, do: 'cut', from: ['n1', 'n2', 'n3'], to: 's3' },
        { atMs: 2000, do: 'set', link: { from: 's1', to: 's3', oneWay: true, delayMs: 600 } },
        { atMs: 2050, do: 'act', node: ['n1', 'n2', 'n3'], action: 'resign' },
      ],
      untilMs: 4000,
    },
  },
  'lost-create': {
    title: 'Lost CreateReply',
    description:
      'The reply to Create is lost, so the candidate cannot tell whether its znode exists. After reconnecting, it finds its GUID in the queue and does not create a second znode.',
    highlight: {
      when: 'applies',
      rule: 'VO3',
      node: 'n1',
      say: 'n1 finds its GUID in the queue, so it does not create a second znode.',
    },
    scenario: {
      nodes: 3,
      network: { delayMs: 10 },
      commands: [
        { atMs: 0, do: 'block', types: ['CreateReply'], to: ['n1'] },
        { atMs: 400, do: 'unblock', types: ['CreateReply'], to: ['n1'] },
      ],
      untilMs: 3000,
    },
  },
  'cut-off-server': {
    title: 'Leader connected to a partitioned server',
    description:
      'Split brain occurs even with “careful” turned on. The leader’s server is partitioned from the ensemble but keeps answering pings for five ticks. It cannot report those pings to the ensemble leader, so the session expires without the leader noticing.',
    highlight: {
      when: 'rivals',
      node: 'n2',
      say: 'n3’s server is partitioned but still answers pings, so n2 and n3 both believe they are the leader.',
    },
    scenario: {
      nodes: 3,
      params: { replicas: 3, careful: true },
      commands: [
        { atMs: 800, do: 'cut', from: ['n1', 'n2', 'n3'], to: 's3' },
        { atMs: 2000, do: 'join', from: ['n1', 'n2', 'n3'], to: 's3' },
        { atMs: 2000, do: 'cut', from: 's1', to: ['s2', 's3'] },
        { atMs: 2000, do: 'cut', from: ['n1', 'n2'], to: 's1' },
      ],
      untilMs: 5000,
    },
  },
  'hard-times': {
    title: 'Unreliable ensemble',
    description:
      'The network loses 5% of messages while servers crash and are partitioned. Candidates move between servers and some lose their sessions, but each new leader is the candidate at the front of the queue.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 6500,
      say: 'After all these faults, the same rule applies. The first znode in the queue belongs to n3, so n3 is the leader.',
    },
    scenario: {
      nodes: 3,
      seed: '60',
      params: { replicas: 5, sessionTimeoutMs: 1000 },
      network: { delayMs: [5, 15], loss: 0.05 },
      commands: [
        { atMs: 1000, do: 'crash', node: 'store-leader' },
        { atMs: 2800, do: 'restart', node: 'crashed' },
        { atMs: 3500, do: 'partition', groups: [['store-leader'], ['rest']] },
        { atMs: 5500, do: 'heal' },
        { atMs: 6500, do: 'crash', node: ['s1', 's2', 's3'] },
        { atMs: 8500, do: 'restart', node: ['s1', 's2', 's3'] },
      ],
      untilMs: 12_000,
    },
  },
});
