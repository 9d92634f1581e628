/**
 * The ring scenarios as first released, with nodes named n1, n2 and so on. Versions with numbered
 * nodes have replaced them in the library. Lessons and scripts refer to these IDs, so their setups
 * must never change.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';

const HIGHLIGHTS: { readonly [id: string]: Json } = {
  typical: {
    when: 'applies',
    rule: 'CR5',
    say: 'Only ELECTION(5) has traveled all the way around the ring, so n5 becomes the coordinator.',
  },
  best: {
    when: 'applies',
    rule: 'CR5',
    say: 'After just nine ELECTION messages, n5 receives its own ID back and becomes the coordinator.',
  },
  worst: {
    when: 'applies',
    rule: 'CR5',
    say: 'After 15 ELECTION messages, n1 finally receives its own ID back and becomes the coordinator.',
  },
  'lost-token': {
    when: 'lost',
    node: 'n5',
    type: 'ELECTION',
    afterMs: 300,
    say: 'The ELECTION message is lost because n5 is down. It is never resent, so no coordinator will be elected.',
  },
  orphan: {
    when: 'applies',
    rule: 'PA6',
    node: 'n1',
    say: 'n5 has crashed, but its ID has eliminated every other candidate. No node can win this election.',
  },
  passive: {
    when: 'applies',
    rule: 'CR5',
    say: 'n4 becomes the coordinator. Although n5 has a higher ID, it was never a candidate.',
  },
  list: {
    when: 'seated',
    node: 'n3',
    afterMs: 200,
    say: 'The crashed nodes were skipped. Among the nodes on the list, n3 has the highest ID and becomes the coordinator.',
  },
  'two-lists': {
    when: 'seated',
    node: 'n4',
    afterMs: 200,
    say: 'Both lists have returned to their initiators, and both elect n4 as coordinator.',
  },
  'two-rings': {
    when: 'rivals',
    node: 'n3',
    say: 'The partition has split the ring in two. Both n3 and n5 are acting as coordinator.',
  },
  'hirschberg-sinclair': {
    when: 'applies',
    rule: 'HS7',
    say: 'The PROBE from n2 has circled the ring without meeting a higher ID, so n2 becomes the coordinator.',
  },
  peterson: {
    when: 'applies',
    rule: 'PD6',
    say: 'n1 receives its temporary ID back. That ID belongs to n2, so n2 has won.',
  },
};

/** Creates nodes with the given IDs, in ring order. */
function createRingNodes(ids: readonly number[]): Json {
  return ids.map((priority, index) => ({ id: `n${index + 1}`, priority }));
}

/** `replacedBy` is the ID of the listed scenario, whose title and description this one shares. */
function createPreset(
  id: string,
  replacedBy: string,
  variant: string,
  scenario: { readonly [key: string]: Json },
): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${replacedBy}.title`,
    watch: `preset.${replacedBy}.watch`,
    unlisted: true,
    scenario: {
      v: 2,
      algorithm: 'ring',
      nodes: 5,
      seed: '7',
      network: { delayMs: 10 },
      point: HIGHLIGHTS[id] ?? null,
      ...rest,
      params: { variant, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

const INITIAL_LEADER: Json = { leader: 'n5' };

export const releasedScenarios: readonly ScenarioPreset[] = [
  createPreset('typical', 'all-initiators', 'chang-roberts', {
    nodes: createRingNodes([3, 1, 4, 2, 5]),
  }),
  createPreset('best', 'ascending', 'chang-roberts', {}),
  createPreset('worst', 'descending', 'chang-roberts', { nodes: createRingNodes([5, 4, 3, 2, 1]) }),
  createPreset('lost-token', 'broken-ring', 'chang-roberts', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
  }),
  createPreset('orphan', 'winner-crashes', 'chang-roberts', {
    params: { ackWaitMs: 50, restartMs: 2000, initiators: ['n1'] },
    commands: [{ atMs: 75, do: 'crash', node: 'n5' }],
  }),
  createPreset('passive', 'passive-initiators', 'passive', {
    params: { initiators: ['n2', 'n4'] },
  }),
  createPreset('list', 'list-skips-crashed', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: ['n4', 'n5'] },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
  }),
  createPreset('two-lists', 'concurrent-lists', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: ['n1', 'n3'] },
    ],
  }),
  createPreset('two-rings', 'partitioned-ring', 'list', {
    initial: INITIAL_LEADER,
    commands: [{ atMs: 200, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
  }),
  createPreset('hirschberg-sinclair', 'doubling-probes', 'hirschberg-sinclair', {
    nodes: createRingNodes([3, 8, 1, 5, 2, 7, 4, 6]),
  }),
  createPreset('peterson', 'temporary-ids', 'peterson', {
    nodes: createRingNodes([3, 8, 1, 5, 2, 7, 4, 6]),
  }),
];
