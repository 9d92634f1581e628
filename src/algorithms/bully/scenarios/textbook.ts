/** The Bully exercises of the Textbook collection. */
import type { PresetTable } from '../../../sdk/presetTable';
import { CS425, TANENBAUM } from '../../shared/textbookCitations';

function createExercise(nodes: readonly number[], crashedLeader: number, detector: number) {
  return {
    algorithm: 'bully',
    nodes,
    timing: 'textbook',
    initial: { leader: crashedLeader, down: [crashedLeader] },
    commands: [{ atMs: 0, do: 'timeout', node: [detector] }],
  };
}

export const textbookScenarios: PresetTable = {
  tanenbaum: {
    title: 'Bully with processes 0 to 7',
    watch:
      'Process 7 was the coordinator and has crashed. Process 4 is the first to notice. Which process wins, and how many messages does the election take?',
    citation: TANENBAUM,
    scenario: createExercise([0, 1, 2, 3, 4, 5, 6, 7], 7, 4),
  },
  cs425: {
    title: 'Bully with six processes',
    watch:
      'The IDs are 3, 32, 5, 80, 6 and 12. The coordinator, 80, has crashed, and 6 notices. Which process wins, and how many messages does the election take?',
    citation: CS425,
    scenario: createExercise([3, 32, 5, 80, 6, 12], 80, 6),
  },
};
