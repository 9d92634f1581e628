/**
 * The ring scenarios as first released, with nodes named n1, n2 and so on. Versions with numbered
 * nodes have replaced them in the library. Lessons and scripts refer to these IDs, so their setups
 * must never change.
 */
/* oxlint-disable conclave/no-restricted-syntax -- the order of the scenarios decides no run */
import type { Json, ScenarioPreset } from '../../../engine/protocol';
import type { ScenarioFields } from '../../../sdk/defineScenarios';

/** Creates nodes with the given IDs, in ring order. */
function createNodes(ids: readonly number[]): Json {
  return ids.map((priority, index) => ({ id: `n${index + 1}`, priority }));
}

const base = { v: 2, algorithm: 'ring', nodes: 5, seed: '7', network: { delayMs: 10 } };

/** `replacedBy` is the ID of the listed scenario. The other fields extend the base document. */
const released: { readonly [id: string]: ScenarioFields & { readonly replacedBy: string } } = {
  typical: {
    replacedBy: 'all-initiators',
    point: {
      when: 'applies',
      rule: 'CR5',
      say: 'Only ELECTION(5) has traveled all the way around the ring, so n5 becomes the coordinator.',
    },
    nodes: createNodes([3, 1, 4, 2, 5]),
    params: { variant: 'chang-roberts' },
  },
  best: {
    replacedBy: 'ascending',
    point: {
      when: 'applies',
      rule: 'CR5',
      say: 'After just nine ELECTION messages, n5 receives its own ID back and becomes the coordinator.',
    },
    params: { variant: 'chang-roberts' },
  },
  worst: {
    replacedBy: 'descending',
    point: {
      when: 'applies',
      rule: 'CR5',
      say: 'After 15 ELECTION messages, n1 finally receives its own ID back and becomes the coordinator.',
    },
    nodes: createNodes([5, 4, 3, 2, 1]),
    params: { variant: 'chang-roberts' },
  },
  'lost-token': {
    replacedBy: 'broken-ring',
    point: {
      when: 'lost',
      node: 'n5',
      type: 'ELECTION',
      afterMs: 300,
      say: 'The ELECTION message is lost because n5 is down. It is never resent, so no coordinator will be elected.',
    },
    initial: { leader: 'n5' },
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
    params: { variant: 'chang-roberts' },
  },
  orphan: {
    replacedBy: 'winner-crashes',
    point: {
      when: 'applies',
      rule: 'PA6',
      node: 'n1',
      say: 'n5 has crashed, but its ID has eliminated every other candidate. No node can win this election.',
    },
    commands: [{ atMs: 75, do: 'crash', node: 'n5' }],
    params: { variant: 'chang-roberts', ackWaitMs: 50, restartMs: 2000, initiators: ['n1'] },
  },
  passive: {
    replacedBy: 'passive-initiators',
    point: {
      when: 'applies',
      rule: 'CR5',
      say: 'n4 becomes the coordinator. Although n5 has a higher ID, it was never a candidate.',
    },
    params: { variant: 'passive', initiators: ['n2', 'n4'] },
  },
  list: {
    replacedBy: 'list-skips-crashed',
    point: {
      when: 'seated',
      node: 'n3',
      afterMs: 200,
      say: 'The crashed nodes were skipped. Among the nodes on the list, n3 has the highest ID and becomes the coordinator.',
    },
    initial: { leader: 'n5' },
    commands: [
      { atMs: 200, do: 'crash', node: ['n4', 'n5'] },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
    params: { variant: 'list' },
  },
  'two-lists': {
    replacedBy: 'concurrent-lists',
    point: {
      when: 'seated',
      node: 'n4',
      afterMs: 200,
      say: 'Both lists have returned to their initiators, and both elect n4 as coordinator.',
    },
    initial: { leader: 'n5' },
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: ['n1', 'n3'] },
    ],
    params: { variant: 'list' },
  },
  'two-rings': {
    replacedBy: 'partitioned-ring',
    point: {
      when: 'rivals',
      node: 'n3',
      say: 'The partition has split the ring in two. Both n3 and n5 are acting as coordinator.',
    },
    initial: { leader: 'n5' },
    commands: [{ atMs: 200, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
    params: { variant: 'list' },
  },
  'hirschberg-sinclair': {
    replacedBy: 'doubling-probes',
    point: {
      when: 'applies',
      rule: 'HS7',
      say: 'The PROBE from n2 has circled the ring without meeting a higher ID, so n2 becomes the coordinator.',
    },
    nodes: createNodes([3, 8, 1, 5, 2, 7, 4, 6]),
    params: { variant: 'hirschberg-sinclair' },
  },
  peterson: {
    replacedBy: 'temporary-ids',
    point: {
      when: 'applies',
      rule: 'PD6',
      say: 'n1 receives its temporary ID back. That ID belongs to n2, so n2 has won.',
    },
    nodes: createNodes([3, 8, 1, 5, 2, 7, 4, 6]),
    params: { variant: 'peterson' },
  },
};

/** Each released scenario shares the title and description of its replacement. */
export function buildReleasedScenarios(
  listed: readonly ScenarioPreset[],
): readonly ScenarioPreset[] {
  return Object.entries(released).map(([id, { replacedBy, ...fields }]) => {
    const { title, watch } = listed.find((one) => one.id === replacedBy) as ScenarioPreset;
    return { id, title, watch, unlisted: true, scenario: { ...base, ...fields } };
  });
}
