/** The built-in Ω scenarios. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = {
  names: ['Ω', 'Cachin', 'Guerraoui', 'Chandra', 'Toueg'],
};

const base = { algorithm: 'omega' };

export const scenarios = defineScenarios(base, {
  'slow-start': {
    title: 'Two leaders, then one',
    description:
      'The link from node 8 to node 7 is slow, so node 7 wrongly suspects node 8 and trusts itself. After the late reply, node 7 increases its timeout to 400 ms, and all nodes agree for good.',
    highlight: {
      when: 'applies',
      rule: 'OM8',
      afterMs: 506,
      say: 'Node 8 is alive, but its messages to node 7 are slow. No REPLY arrived within the 200 ms timeout, so node 7 wrongly suspects node 8 and trusts itself.',
    },
    scenario: {
      // Nodes 7 and 8 face each other, which leaves room for the messages on the slow link.
      nodes: [1, 2, 7, 3, 4, 5, 8, 6],
      network: { delayMs: [20, 60], links: { '8>7': { delayMs: 330 } } },
      untilMs: 2000,
    },
  },
  'leader-crash': {
    title: 'A crash among 25 nodes',
    description:
      'The leader crashes. Each node notices by itself and trusts the next highest ID, without any election message.',
    highlight: {
      when: 'applies',
      rule: 'OM8',
      afterMs: 710,
      say: 'n25 has crashed and no longer replies, so every node suspects it. Each now trusts n24, the highest ID that it does not suspect.',
    },
    scenario: {
      nodes: 25,
      network: { delayMs: [20, 60] },
      commands: [{ atMs: 350, do: 'crash', node: 'n25' }],
      untilMs: 1000,
    },
  },
  'fixed-timeout': {
    title: 'A timeout that never grows',
    description:
      'The timeout stays shorter than the slowest replies, so false suspicions and leader changes never end.',
    highlight: {
      when: 'rivals',
      afterMs: 5000,
      say: 'After five seconds, late replies still cause false suspicions. With a fixed timeout, the nodes never agree for good.',
    },
    scenario: {
      nodes: 4,
      params: { growTimeout: false },
      network: { delayMs: [60, 260] },
      untilMs: 10_000,
    },
  },
  partition: {
    title: 'A partition that never heals',
    description:
      'Ω assumes that live nodes can eventually communicate. While they cannot, each side keeps its own leader.',
    highlight: {
      when: 'seated',
      node: 'n3',
      say: 'n3 cannot tell a partition from a crash, so it trusts itself. Ω needs no majority, and each side has its own leader.',
    },
    scenario: {
      nodes: 5,
      network: { delayMs: [20, 60] },
      commands: [{ atMs: 350, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
      untilMs: 2000,
    },
  },
});
