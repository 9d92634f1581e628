/** The built-in FloodMax scenarios. */
import { buildPresets, buildPresetTexts } from '../../sdk/presetTable';
import type { PresetTable } from '../../sdk/presetTable';
import { EXAMPLE_GRAPH } from '../shared/exampleGraph';
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['OptFloodMax', 'Lynch', 'flooding'],
  essentials: ['eight-nodes', 'diameter-too-small'],
};

const base = { algorithm: 'floodmax', seed: '1', network: { delayMs: 10 } };
const grid = { ...base, nodes: 25, topology: { kind: 'grid' } };

const table: PresetTable = {
  'eight-nodes': {
    title: 'Flooding the highest ID',
    watch:
      'ID 8 travels one hop per round. The network has diameter 4, so after four rounds it has reached every node. Each round sends a message both ways along all nine edges, which makes 72 messages.',
    scenario: { ...base, ...EXAMPLE_GRAPH },
  },
  'diameter-too-small': {
    title: 'Two leaders from a wrong diameter',
    watch:
      'The nodes assume diameter 3, but node 7 is four hops from node 8. The rounds end before ID 8 gets there, so both nodes become the leader.',
    scenario: { ...base, ...EXAMPLE_GRAPH, params: { assumedDiameter: 3 } },
  },
  grid: {
    title: '25 nodes in a grid',
    watch:
      'ID 25 needs eight rounds to cross the grid. Delays vary, so the nodes are not all in the same round, but the result and the cost are fixed: 2 × 40 edges × 8 rounds = 640 messages.',
    scenario: { ...grid, network: { delayMs: [5, 15] } },
  },
  optimized: {
    title: 'OptFloodMax: sending only new IDs',
    watch:
      'On the same grid, a node sends only in the round after it has learned a higher ID. The network falls silent behind ID 25, and the election takes 398 messages instead of 640.',
    scenario: { ...grid, params: { optimized: true, roundMs: 12 } },
  },
};

export const scenarios = buildPresets(table);
export const scenarioTexts = buildPresetTexts(table);
