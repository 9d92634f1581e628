/** Built-in Multi-Paxos scenarios: the typical, best and worst cases, and failure modes. */
import type { Json } from '../../../engine/protocol';
import { defineScenarios } from '../../../sdk/defineScenarios';

const base = {
  name: null,
  algorithm: 'paxos',
  nodes: 5,
  seed: '7',
  network: { delayMs: 10 },
  params: { variant: 'multi' },
};

function put(atMs: number, node: string, value: string): Json {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

export const multiScenarios = defineScenarios(base, {
  'multi-typical': {
    title: 'Multi-Paxos: leader failover',
    description:
      'One node collects promises for all slots at once and becomes the leader. Each request then takes one round trip. When the leader crashes, the first node to time out takes over and keeps every chosen value.',
    highlight: {
      when: 'seated',
      node: 'n1',
      afterMs: 1000,
      say: 'n1 is the leader now that a majority has promised its ballot. It has every entry that was chosen earlier.',
    },
    scenario: {
      commands: [
        put(600, 'leader', '1'),
        put(800, 'leader', '2'),
        { atMs: 1000, do: 'crash', node: 'leader' },
        put(1800, 'leader', '3'),
      ],
    },
  },
  'multi-stable': {
    title: 'Multi-Paxos: stable leader',
    description:
      'n1 is already the leader. Each request is chosen after one round trip, using 4 Accept messages, 4 Accepted replies and 4 Chosen announcements.',
    highlight: {
      when: 'applies',
      rule: 'MAD2',
      node: 'n1',
      say: 'Because n1 is the leader, the request is chosen after a single round trip.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [put(100, 'n1', '1'), put(200, 'n1', '2'), put(300, 'n1', '3')],
    },
  },
  'multi-gap': {
    title: 'Multi-Paxos: gap in the log',
    description:
      'n1 proposes values for slots 1 and 2. The first proposal reaches no other node, and the second reaches only n2. As the next leader, n2 must re-propose the value for slot 2 and fill slot 1 with a no-op.',
    highlight: {
      when: 'applies',
      rule: 'MPM3',
      node: 'n2',
      say: 'n2 is the leader. It re-proposes the value for slot 2 and fills slot 1 with a no-op.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        // The first request reaches no other node, and the second reaches only n2.
        { atMs: 100, do: 'cut', from: 'n1', to: ['n2', 'n3', 'n4', 'n5'], oneWay: true },
        put(100, 'n1', 'lost'),
        { atMs: 111, do: 'heal' },
        { atMs: 111, do: 'cut', from: 'n1', to: ['n3', 'n4', 'n5'], oneWay: true },
        put(111, 'n1', 'kept'),
        { atMs: 115, do: 'crash', node: 'n1' },
        { atMs: 130, do: 'heal' },
        { atMs: 200, do: 'timeout', node: 'n2' },
      ],
    },
  },
  'multi-impatient': {
    title: 'Multi-Paxos: election timeout too short',
    description:
      'The leader sends a heartbeat every 50 ms, but followers time out after only 35 ms. One leader after another is replaced, even though none of them has failed.',
    highlight: {
      when: 'unseated',
      node: 'n3',
      say: 'The followers time out too early, so n3 steps down even though it never failed.',
    },
    scenario: { nodes: 3, params: { retryMs: 35 } },
  },
  'multi-cut-off': {
    title: 'Multi-Paxos: stale leader after a partition',
    description:
      'n1 and n2 are partitioned from the rest. n1 believes it is still the leader but cannot get any value chosen, so its request is lost. The other three nodes elect a new leader and continue. After the partition heals, n2’s ballot is rejected as too low, n1 steps down, and the logs converge.',
    highlight: {
      when: 'applies',
      rule: 'MNK2',
      node: 'n2',
      afterMs: 2000,
      say: 'The acceptors reject n2’s ballot because it is too low. n3 is still the leader.',
    },
    scenario: {
      initial: { leader: 'n1' },
      commands: [
        { atMs: 200, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
        put(400, 'n1', 'lost'),
        put(1200, 'leader', 'kept'),
        { atMs: 2000, do: 'heal' },
        // n2 has not seen the ballots used on the other side of the partition.
        { atMs: 2000, do: 'timeout', node: 'n2' },
      ],
    },
  },
  'multi-silent': {
    title: 'Multi-Paxos: stale leader without Nacks',
    description:
      'Nacks are turned off. n1 and one follower are partitioned from the rest, and n1 resends its proposal after the partition heals. The other nodes have promised a higher ballot and do not reply, so n1 believes it is still the leader until it hears from the new one.',
    highlight: {
      when: 'applies',
      rule: 'MAC3',
      afterMs: 995,
      say: 'n3 has promised a higher ballot, so it ignores the Accept from n1 without replying.',
    },
    scenario: {
      initial: { leader: 'n1' },
      params: { nack: false },
      commands: [
        { atMs: 190, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
        put(195, 'n1', 'lost'),
        { atMs: 995, do: 'heal' },
      ],
    },
  },
});
