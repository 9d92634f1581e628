/** The Raft exercises of the Textbook collection: Figures 7 and 8 of the Raft paper. */
import type { Citation } from '../../../engine/protocol';
import { defineScenarios } from '../../../sdk/defineScenarios';
import type { ScenarioDefinition } from '../../../sdk/defineScenarios';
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
    nodes: nodes.map((id) => ({ id })),
    initial: { leader, logs, down: [leader] },
    commands: [{ atMs: 0, do: 'timeout', node: [candidate] }],
  };
}

const FIGURE_7_NODES = ['Top', 'a', 'b', 'c', 'd', 'e', 'f'];

function createFigure7Exercise(candidate: string): ScenarioDefinition {
  return {
    title: `Raft Figure 7: can server ${candidate} win?`,
    description: `The leader of term 8, in the top row of the figure, has crashed. Server ${candidate} times out first and needs four of the seven votes. Which servers vote for server ${candidate}?`,
    citation: citeFigure(7),
    scenario: createExercise(FIGURE_7_NODES, createFigure7Logs(FIGURE_7_NODES), candidate),
  };
}

/** `replicated` is the log that S2 and S3 have received from S1. */
function createFigure8Scenario(replicated: readonly number[]) {
  const logs = { S1: [1, 2, 4], S2: replicated, S3: replicated, S4: [1], S5: [1, 3] };
  return createExercise(['S1', 'S2', 'S3', 'S4', 'S5'], logs, 'S5');
}

const base = { algorithm: 'raft', timing: 'textbook' };

export const textbookScenarios = defineScenarios(base, {
  'figure-7-a': {
    ...createFigure7Exercise('a'),
    highlight: {
      when: 'seated',
      node: 'a',
      say: 'b, e and f vote for a. With its own vote, a has four of seven, and does not need c or d.',
    },
  },
  'figure-7-d': {
    ...createFigure7Exercise('d'),
    highlight: {
      when: 'seated',
      node: 'd',
      say: 'The log of d ends with the highest term, so every server that is up votes for d.',
    },
  },
  'figure-7-f': {
    ...createFigure7Exercise('f'),
    highlight: {
      when: 'delivered',
      node: 'f',
      type: 'RequestVoteReply',
      nth: 5,
      say: 'Every server refuses. The log of f is long, but its last term, 3, is the lowest.',
    },
  },
  'figure-8-d': {
    title: 'Raft Figure 8 (d): a majority is not enough',
    description:
      'S1, the leader of term 4, has copied its entry from term 2 to a majority and then crashed. S5 has a different entry at that index, and times out first. Does the entry from term 2 survive?',
    citation: citeFigure(8),
    highlight: {
      when: 'seated',
      node: 'S5',
      say: 'S5 wins, because its last term is 3. It overwrites the entry from term 2, which a majority had stored but S1 had not committed.',
    },
    scenario: createFigure8Scenario([1, 2]),
  },
  'figure-8-e': {
    title: 'Raft Figure 8 (e): an entry from the current term',
    description:
      'Before it crashed, S1 also copied an entry from its own term, 4, to a majority. S5 times out first. Can S5 still win and overwrite the entry from term 2?',
    citation: citeFigure(8),
    highlight: {
      when: 'delivered',
      node: 'S5',
      type: 'RequestVoteReply',
      nth: 3,
      say: 'S2 and S3 have an entry from term 4 and vote no. S5 cannot win, so the entry from term 2 is safe.',
    },
    scenario: createFigure8Scenario([1, 2, 4]),
  },
});
