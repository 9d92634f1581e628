/** The library scenarios: the typical and best cases, the failure modes, and a textbook exercise. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['ZAB', 'ZK', 'Apache', 'Junqueira', 'Reed', 'Serafini'],
  essentials: ['longest-log'],
};

const base = { name: null, algorithm: 'zookeeper-fle', nodes: 5, seed: '7' };

export const scenarios = defineScenarios(base, {
  typical: {
    title: 'Leader crash',
    description:
      'The crash closes the leader’s connections, so the followers start an election immediately. Their epochs and logs are equal, so the votes converge on n4, which has the highest ID. Each server waits 200 ms for a better vote before deciding. Then n4 proposes epoch 2 and becomes the leader once a quorum has synchronized with its log.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 300,
      say: 'n4 becomes the leader only after a quorum has synchronized with its log.',
    },
    scenario: {
      initial: {
        leader: 'n5',
        logs: { n1: [1, 1], n2: [1, 1], n3: [1, 1], n4: [1, 1], n5: [1, 1] },
      },
      commands: [
        { atMs: 300, do: 'crash', node: 'leader' },
        { atMs: 2500, do: 'restart', node: 'crashed' },
      ],
      untilMs: 4000,
    },
  },
  best: {
    title: 'Simultaneous start',
    description:
      'Five servers start with empty logs. After two message delays they all vote for n5, which is elected 200 ms later. A handshake of five consecutive messages then makes n5 the leader of epoch 1.',
    highlight: {
      when: 'seated',
      node: 'n5',
      say: 'Every server voted for n5 and a quorum has synchronized with it, so n5 is the leader.',
    },
    scenario: { network: { delayMs: 10 }, untilMs: 1000 },
  },
  'longest-log': {
    title: 'Most recent log wins',
    description:
      'Only n1 and n2 have a transaction from epoch 3, so n2 beats the servers with higher IDs. It sends them the missing transactions before it starts serving.',
    highlight: {
      when: 'seated',
      node: 'n2',
      say: 'n2 is the leader even though three servers have higher IDs, because its log is more recent.',
    },
    scenario: {
      initial: { logs: { n1: [1, 2, 3], n2: [1, 2, 3], n3: [1, 2], n4: [1, 2], n5: [1] } },
      untilMs: 1000,
    },
  },
  'late-joiner': {
    title: 'Late joiner',
    description:
      'n5 restarts while n4 is the leader. It has the highest ID and votes for itself, but a quorum already follows n4, and n4 confirms that it is the leader. As a result, n5 becomes a follower without a new election.',
    highlight: {
      when: 'applies',
      rule: 'UD1',
      node: 'n5',
      say: 'n5 has the highest ID, but it joins without a new election, and n4 is still the leader.',
    },
    scenario: {
      initial: { leader: 'n4' },
      commands: [
        { atMs: 200, do: 'crash', node: 'n5' },
        { atMs: 600, do: 'restart', node: 'n5' },
      ],
      untilMs: 1500,
    },
  },
  'elected-dies': {
    title: 'Election of a crashed server',
    description:
      'n5 crashes while the other servers are waiting for better votes. The votes for n5 still count, so they all elect it, but its host refuses their connections. After five attempts, they start a new election.',
    highlight: {
      when: 'applies',
      rule: 'CL3',
      say: 'The servers elected n5, which is down. After five refused connection attempts, they start a new election.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [{ atMs: 150, do: 'crash', node: 'n5' }],
      untilMs: 5000,
    },
  },
  hasty: {
    title: 'Premature decision',
    description:
      'The servers wait only 1 ms for better votes instead of 200 ms. Messages from n1, which has the longest log, are slow, so the others elect n3 before its vote arrives. Leader activation catches the mistake: n3 sees that n1’s log is ahead of its own and closes the connection.',
    highlight: {
      when: 'applies',
      rule: 'AE2',
      node: 'n3',
      say: 'n3 was elected too early. It sees that n1’s log is ahead of its own and closes the connection.',
    },
    scenario: {
      nodes: 3,
      params: { finalizeWaitMs: 1 },
      network: {
        delayMs: 10,
        links: {
          'n1>n2': { delayMs: 100 },
          'n1>n3': { delayMs: 170 },
          'n2>n3': { delayMs: 140 },
        },
      },
      initial: { logs: { n1: [1, 1, 1], n2: [1, 1], n3: [1, 1] } },
      commands: [{ atMs: 200, do: 'pause', node: 'n2', forMs: 500 }],
      untilMs: 2500,
    },
  },
  'cut-off': {
    title: 'Leader in a minority partition',
    description:
      'A partition leaves n5 with one follower, so its last transaction cannot be committed. It steps down after 1000 ms without a quorum, and the majority elects n4 for epoch 2. After the partition heals, n5 and n1 resend their votes, join n4, and discard the uncommitted transaction.',
    highlight: {
      when: 'applies',
      rule: 'NL1',
      node: 'n5',
      afterMs: 3000,
      say: 'n4 is the leader, so n5 adopts its log and discards the uncommitted transaction.',
    },
    scenario: {
      initial: { leader: 'n5' },
      commands: [
        { atMs: 300, do: 'partition', groups: [['n5', 'n1'], ['rest']] },
        { atMs: 500, do: 'request', node: 'n5', op: { put: ['x', '1'] } },
        { atMs: 3000, do: 'heal' },
      ],
      untilMs: 8000,
    },
  },
  forgetful: {
    title: 'Data loss after a disk wipe',
    description:
      'n2 and n3 commit a transaction while n1 is down. Then both crash, and n3’s disk is wiped. When n1 and n3 restart, they form a quorum in which no server has the transaction, so it is lost.',
    highlight: {
      when: 'seated',
      node: 'n1',
      afterMs: 420,
      say: 'n1 is the leader, but a committed transaction has been lost because a disk was wiped.',
    },
    scenario: {
      nodes: 3,
      initial: { leader: 'n2' },
      commands: [
        { atMs: 100, do: 'crash', node: 'n1' },
        { atMs: 200, do: 'request', node: 'n2', op: { put: ['x', '1'] } },
        { atMs: 400, do: 'crash', node: ['n2', 'n3'] },
        { atMs: 410, do: 'wipe', node: 'n3' },
        { atMs: 420, do: 'restart', node: ['n1', 'n3'] },
      ],
      untilMs: 2500,
    },
  },
  'majority-lost': {
    title: 'Loss of quorum',
    description:
      'Only two of the five servers are still up. They agree on a vote but cannot form a quorum, so they keep resending it, doubling the interval each time. A leader is elected as soon as a third server restarts.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 5000,
      say: 'A third server has restarted, which restores the quorum. Now n4 is the leader.',
    },
    scenario: {
      initial: { leader: 'n5' },
      commands: [
        { atMs: 300, do: 'crash', node: ['n3', 'n4', 'n5'] },
        { atMs: 5000, do: 'restart', node: 'n4' },
      ],
      untilMs: 10_000,
    },
  },
  'by-zxid': {
    title: 'ZooKeeper election by zxid',
    description:
      'Server 5 is down. Servers 1 to 4 have the last zxids 1.3, 2.1, 2.1 and 1.2, written as epoch.counter. Votes are compared by epoch, then by zxid, then by server ID. Which server wins?',
    citation: {
      author: 'Apache ZooKeeper',
      work: 'FastLeaderElection.java',
      section: 'totalOrderPredicate',
    },
    highlight: {
      when: 'seated',
      node: '3',
      say: 'Servers 2 and 3 have the newest zxid. The higher server ID breaks the tie, so 3 wins.',
    },
    scenario: {
      name: 'ZooKeeper election by zxid',
      seed: null,
      nodes: [1, 2, 3, 4, 5],
      timing: 'textbook',
      initial: {
        logs: { 1: [1, 1, 1], 2: [1, 1, 1, 2], 3: [1, 1, 1, 2], 4: [1, 1], 5: [1, 1, 1, 2] },
        down: [5],
      },
    },
  },
});
