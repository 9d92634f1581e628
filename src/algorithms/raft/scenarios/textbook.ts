/** The Raft exercises of the Textbook collection: Figures 7 and 8 of the Raft paper. */
import type { Citation } from '../../../engine/protocol';
import type { PresetDefinition, PresetTable } from '../../../sdk/presetTable';
import { createFigure7Logs } from './figure7Logs';

type Logs = { readonly [node: string]: readonly number[] };

const citeFigure = (figure: number): Citation => ({
  author: 'Ongaro and Ousterhout',
  work: 'In Search of an Understandable Consensus Algorithm (the Raft paper)',
  section: `Figure ${figure}`,
});

/** The first node is the leader, and has crashed. */
function createExercise(nodes: readonly string[], logs: Logs, candidate: string) {
  const [leader = ''] = nodes;
  return {
    algorithm: 'raft',
    nodes: nodes.map((id) => ({ id })),
    timing: 'textbook',
    initial: { leader, logs, down: [leader] },
    commands: [{ atMs: 0, do: 'timeout', node: [candidate] }],
  };
}

const FIGURE_7_NODES = ['Top', 'a', 'b', 'c', 'd', 'e', 'f'];

function createFigure7Exercise(candidate: string): PresetDefinition {
  return {
    title: `Raft Figure 7: can server ${candidate} win?`,
    watch: `The leader of term 8, in the top row of the figure, has crashed. Server ${candidate} times out first and needs four of the seven votes. Which servers vote for it?`,
    citation: citeFigure(7),
    scenario: createExercise(FIGURE_7_NODES, createFigure7Logs(FIGURE_7_NODES), candidate),
  };
}

/** `replicated` is the log that S2 and S3 have received from S1. */
function createFigure8Scenario(replicated: readonly number[]) {
  const logs = { S1: [1, 2, 4], S2: replicated, S3: replicated, S4: [1], S5: [1, 3] };
  return createExercise(['S1', 'S2', 'S3', 'S4', 'S5'], logs, 'S5');
}

export const textbookScenarios: PresetTable = {
  'figure-7-a': createFigure7Exercise('a'),
  'figure-7-d': createFigure7Exercise('d'),
  'figure-7-f': createFigure7Exercise('f'),
  'figure-8-d': {
    title: 'Raft Figure 8 (d): a majority is not enough',
    watch:
      'S1, the leader of term 4, has copied its entry from term 2 to a majority and then crashed. S5 has a different entry at that index, and times out first. Does the entry from term 2 survive?',
    citation: citeFigure(8),
    scenario: createFigure8Scenario([1, 2]),
  },
  'figure-8-e': {
    title: 'Raft Figure 8 (e): an entry from the current term',
    watch:
      'Before it crashed, S1 also copied an entry from its own term, 4, to a majority. S5 times out first. Can it still win and overwrite the entry from term 2?',
    citation: citeFigure(8),
    scenario: createFigure8Scenario([1, 2, 4]),
  },
};
