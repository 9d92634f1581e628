/** The library scenarios of the `highest-id` variant. */
import { defineScenarios } from '../../../sdk/defineScenarios';

const params = { variant: 'highest-id' };

const base = {
  name: null,
  algorithm: 'ring',
  nodes: [3, 32, 5, 80, 6, 12],
  seed: '7',
  network: { delayMs: 10 },
  params,
};

export const highestIdScenarios = defineScenarios(base, {
  'highest-id': {
    title: 'Highest ID so far: one election',
    description:
      'Node 3 sends its ID around the ring. Nodes 32 and 80 replace the ID with their own, and the others pass it on. When the message returns, node 3 announces node 80. The two trips take 2n = 12 messages, not counting ACKs.',
    highlight: {
      when: 'applies',
      rule: 'HI4',
      say: 'The message returns to its initiator, node 3, which announces the highest ID: 80.',
    },
    scenario: {},
  },
  'leader-crashes': {
    title: 'Ring failover after a leader crash',
    description:
      'The leader, node 80, crashes. Node 3 is the first to miss it, and starts an election. On both trips, node 5 gets no ACK from node 80 and skips it. Node 32 has the highest remaining ID.',
    highlight: {
      when: 'applies',
      rule: 'HI4',
      say: 'The message has skipped node 80 and returned with ID 32, so node 3 announces node 32.',
    },
    scenario: { initial: { leader: 80 }, commands: [{ atMs: 100, do: 'crash', node: 80 }] },
  },
  'silent-winner': {
    title: 'Winner crash in mid-election',
    description:
      'Node 80 puts its ID in the message and then crashes, so node 3 announces a crashed node. Its first ping to node 80 gets no reply, and its second attempt elects node 32.',
    highlight: {
      when: 'applies',
      rule: 'SU1',
      say: 'The announced winner, node 80, does not answer. Node 3 starts a second election.',
    },
    scenario: { commands: [{ atMs: 45, do: 'crash', node: 80 }] },
  },
  'initiator-crash': {
    title: 'Initiator crash in mid-election',
    description:
      'Node 3 starts an election and crashes. Its message skips it and reaches node 32 again, which discards it. No announcement comes, so after two seconds the other nodes retry, and elect node 80.',
    highlight: {
      when: 'applies',
      rule: 'PA6',
      say: 'The message has skipped its crashed initiator. Node 32 has seen it before, and discards it.',
    },
    scenario: { commands: [{ atMs: 25, do: 'crash', node: 3 }] },
  },
  'several-initiators': {
    title: 'Three initiators, one winner',
    description:
      'Nodes 3, 5 and 6 start at once. Each message makes its own two trips, so the election takes 3 × 2n = 36 messages. All three initiators announce node 80.',
    highlight: {
      when: 'applies',
      rule: 'HI4',
      nth: 3,
      say: 'All three messages have returned with ID 80, so the three announcements agree.',
    },
    scenario: { params: { ...params, initiators: [3, 5, 6] } },
  },
  'partition-and-heal': {
    title: 'Two leaders until the next election',
    description:
      'A partition cuts off nodes 3, 32 and 5, which elect node 32. After it heals, both leaders answer their followers’ pings, so no node starts an election. The scenario then makes node 3 start one, which leaves only node 80.',
    highlight: {
      when: 'applies',
      rule: 'HI4',
      nth: 2,
      say: 'This message has visited both sides of the healed ring, so node 3 announces node 80.',
    },
    scenario: {
      initial: { leader: 80 },
      commands: [
        { atMs: 100, do: 'partition', groups: [[3, 32, 5], ['rest']] },
        { atMs: 1500, do: 'heal' },
        { atMs: 4000, do: 'timeout', node: 3 },
      ],
    },
  },
});
