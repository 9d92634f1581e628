/** The ring exercises of the Textbook collection. */
import type { Citation, Json } from '../../../engine/protocol';
import type { PresetDefinition, PresetTable } from '../../../sdk/presetTable';
import { CS425, TANENBAUM } from '../../shared/textbookCitations';

const CHANG_AND_ROBERTS: Citation = {
  author: 'Chang and Roberts',
  work: 'An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes',
  section: 'CACM 22(5), 1979',
};

function createExercise(nodes: readonly number[], initiators: Json) {
  return { algorithm: 'ring', nodes, timing: 'textbook', params: { initiators } };
}

function createCs425Exercise(initiator: number, position: string): PresetDefinition {
  return {
    title: `Ring of six, started by ${initiator}`,
    watch: `Messages travel around the ring 3, 32, 5, 80, 6, 12. Only ${initiator}, ${position}, starts an election. How many messages does it take?`,
    citation: CS425,
    scenario: createExercise([3, 32, 5, 80, 6, 12], [initiator]),
  };
}

export const textbookScenarios: PresetTable = {
  coulouris: {
    title: 'Ring of eight, started by 17',
    watch:
      'Messages travel around the ring 3, 17, 24, 1, 28, 15, 9, 4. Process 17 starts an election. Which process wins, and how many messages does the election take?',
    citation: {
      author: 'Coulouris et al.',
      work: 'Distributed Systems: Concepts and Design',
      section: 'Elections',
    },
    scenario: createExercise([3, 17, 24, 1, 28, 15, 9, 4], [17]),
  },
  'cs425-3': createCs425Exercise(3, 'three hops before the highest ID'),
  'cs425-6': createCs425Exercise(6, 'the successor of the highest ID'),
  'cs425-80': createCs425Exercise(80, 'the highest ID'),
  'chang-roberts-best': {
    title: 'Ring of eight with ascending IDs',
    watch:
      'All eight processes start at once, and the IDs increase in the direction of travel. This is the best case. How many ELECTION messages are sent?',
    citation: CHANG_AND_ROBERTS,
    scenario: createExercise([1, 2, 3, 4, 5, 6, 7, 8], 'all'),
  },
  'chang-roberts-worst': {
    title: 'Ring of eight with descending IDs',
    watch:
      'All eight processes start at once, and the IDs decrease in the direction of travel. This is the worst case. How many ELECTION messages are sent?',
    citation: CHANG_AND_ROBERTS,
    scenario: createExercise([8, 7, 6, 5, 4, 3, 2, 1], 'all'),
  },
  tanenbaum: {
    title: 'Ring with two initiators',
    watch:
      'Processes 0 to 7 form a ring, and the coordinator, 7, has crashed. Processes 3 and 6 notice at the same time, and each sends a list around the ring. Do the two elections agree?',
    citation: TANENBAUM,
    scenario: {
      algorithm: 'ring',
      nodes: [0, 1, 2, 3, 4, 5, 6, 7],
      timing: 'textbook',
      params: { variant: 'list' },
      initial: { leader: 7, down: [7] },
      commands: [{ atMs: 0, do: 'timeout', node: [3, 6] }],
    },
  },
};
