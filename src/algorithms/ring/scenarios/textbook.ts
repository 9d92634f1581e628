/** The ring exercises of the Textbook collection. */
import type { Citation, Json } from '../../../engine/protocol';
import { defineScenarios } from '../../../sdk/defineScenarios';
import type { ScenarioDefinition } from '../../../sdk/defineScenarios';
import { CS425, TANENBAUM } from '../../shared/textbookCitations';

const CHANG_AND_ROBERTS: Citation = {
  author: 'Chang and Roberts',
  work: 'An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes',
  section: 'CACM 22(5), 1979',
};

function createExercise(nodes: readonly number[], initiators: Json) {
  return { nodes, timing: 'textbook', params: { initiators } };
}

function createCs425Exercise(initiator: number, position: string, say: string): ScenarioDefinition {
  return {
    title: `Ring of six, started by ${initiator}`,
    description: `Messages travel around the ring 3, 32, 5, 80, 6, 12. Only ${initiator}, ${position}, starts an election. How many messages does it take?`,
    citation: CS425,
    highlight: { when: 'applies', rule: 'CR5', say },
    scenario: createExercise([3, 32, 5, 80, 6, 12], [initiator]),
  };
}

const base = { algorithm: 'ring' };

export const textbookScenarios = defineScenarios(base, {
  coulouris: {
    title: 'Ring of eight, started by 17',
    description:
      'Messages travel around the ring 3, 17, 24, 1, 28, 15, 9, 4. Process 17 starts an election. Which process wins, and how many messages does the election take?',
    citation: {
      author: 'Coulouris et al.',
      work: 'Distributed Systems: Concepts and Design',
      section: 'Elections',
    },
    highlight: {
      when: 'applies',
      rule: 'CR5',
      say: '28 receives its own ID back after 11 ELECTION messages, and announces itself with ELECTED.',
    },
    scenario: createExercise([3, 17, 24, 1, 28, 15, 9, 4], [17]),
  },
  'cs425-3': createCs425Exercise(
    3,
    'three hops before the highest ID',
    'It took three hops to reach 80, and six more for its ID to return. 80 wins.',
  ),
  'cs425-6': createCs425Exercise(
    6,
    'the successor of the highest ID',
    'It took five hops to reach 80, and six more for its ID to return. This is the worst case for one initiator.',
  ),
  'cs425-80': createCs425Exercise(
    80,
    'the highest ID',
    '80 receives its own ID back after six hops. This is the best case for one initiator.',
  ),
  'chang-roberts-best': {
    title: 'Ring of eight with ascending IDs',
    description:
      'All eight processes start at once, and the IDs increase in the direction of travel. This is the best case. How many ELECTION messages are sent?',
    citation: CHANG_AND_ROBERTS,
    highlight: {
      when: 'applies',
      rule: 'CR5',
      say: 'Every other ID was discarded after one hop, so 8 wins after 2n − 1 = 15 ELECTION messages.',
    },
    scenario: createExercise([1, 2, 3, 4, 5, 6, 7, 8], 'all'),
  },
  'chang-roberts-worst': {
    title: 'Ring of eight with descending IDs',
    description:
      'All eight processes start at once, and the IDs decrease in the direction of travel. This is the worst case. How many ELECTION messages are sent?',
    citation: CHANG_AND_ROBERTS,
    highlight: {
      when: 'applies',
      rule: 'CR5',
      say: 'Every other ID traveled until it reached 8, so 8 wins after n(n + 1)/2 = 36 ELECTION messages.',
    },
    scenario: createExercise([8, 7, 6, 5, 4, 3, 2, 1], 'all'),
  },
  tanenbaum: {
    title: 'Ring with two initiators',
    description:
      'Processes 0 to 7 form a ring, and the coordinator, 7, has crashed. Processes 3 and 6 notice at the same time, and each sends a list around the ring. Do the two elections agree?',
    citation: TANENBAUM,
    highlight: {
      when: 'applies',
      rule: 'LI3',
      nth: 2,
      say: 'Both lists have returned with the same members, so both initiators announce 6.',
    },
    scenario: {
      nodes: [0, 1, 2, 3, 4, 5, 6, 7],
      timing: 'textbook',
      params: { variant: 'list' },
      initial: { leader: 7, down: [7] },
      commands: [{ atMs: 0, do: 'timeout', node: [3, 6] }],
    },
  },
});
