/** The built-in scenarios of the echo algorithm with extinction. */
import { buildPresets, buildPresetTexts } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import { EXAMPLE_GRAPH } from '../shared/exampleGraph';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Fokkink', 'Tel', 'wave', 'spanning tree'],
  essentials: ['one-wave', 'extinction'],
};

const base = { algorithm: 'echo', seed: '1', network: { delayMs: [8, 12] } };

const table: PresetTable = {
  'one-wave': {
    title: 'One wave and its echo',
    watch:
      'Only node 5 initiates. Its wave builds a spanning tree on the way out, and the echoes return along that tree. Each of the nine edges carries one message in each direction, and node 5 wins although its ID is not the highest.',
    scenario: { ...base, ...EXAMPLE_GRAPH, params: { initiators: [5] } },
  },
  extinction: {
    title: 'A higher wave extinguishes a lower one',
    watch:
      'Nodes 7 and 8 start waves at opposite ends of the network. Where the waves meet, wave 7 is discarded, and its nodes switch to wave 8 one by one. Only wave 8 completes.',
    scenario: { ...base, ...EXAMPLE_GRAPH, params: { initiators: [7, 8] } },
  },
  'many-waves': {
    title: '25 nodes, 25 waves',
    watch:
      'Every node of a random network starts a wave. Small trees form and are absorbed by higher waves, until the tree of wave 25 spans the network.',
    scenario: { ...base, nodes: 25, topology: { kind: 'random' } },
  },
  crash: {
    title: 'One crash stops the echo',
    watch:
      'Node 6 crashes before the wave reaches it. Its neighbors wait forever for its answer, so their echoes never return and no leader is elected, although the other seven nodes are still connected.',
    scenario: {
      ...base,
      ...EXAMPLE_GRAPH,
      params: { initiators: [8] },
      commands: [{ atMs: 15, do: 'crash', node: 6 }],
    },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
