/** Paxos exercises. There is no worst-case formula, because proposers can duel indefinitely. */
import type { AskedTopics, ExerciseDefinition, ExerciseDefinitions } from '../../scenario/types';
import { TO_CRASHED_NODES } from '../shared/countingConventions';
import { describeHeartbeats } from '../shared/derivations';
import type { MultiState } from './protocol/multi/types';
import type { SingleState } from './protocol/single/types';
import type { MultiParams, SingleParams } from './protocol/types';

const ONE_PROPOSER = {
  case: 'best',
  when: 'all nodes are up and one node proposes',
  getSetup: () => ({ ids: 'ascending', starter: 1 }) as const,
} as const;

const describeRetries = ({ runsTimer }: AskedTopics): string =>
  runsTimer('retry')
    ? 'A proposer that has a retry timeout, given in rounds, starts a new ballot whenever it expires.'
    : 'A proposer that fails does not retry.';

const readConsensus: NonNullable<ExerciseDefinition['readConsensus']> = ({ state, durable }) => {
  const { ballot, value, promises } = state as SingleState;
  const { maxVBal, maxVal } = durable as SingleState['stable'];
  const reportedBy = promises.flatMap(({ from, vVal }) => (vVal === value ? from : []));
  return {
    proposed: value === null ? null : { ballot, value, reportedBy },
    accepted: maxVal === null ? null : { ballot: maxVBal, value: maxVal },
  };
};

export const exercises: ExerciseDefinitions = {
  single: {
    nameInSentence: 'single-decree Paxos',
    variantLabel: 'Single-decree Paxos',
    describeRules: (params, asked) => [
      describeRetries(asked),
      asked.asksCost &&
        ((params as SingleParams).learners === 'all'
          ? 'An acceptor sends Accepted to all nodes.'
          : 'An acceptor sends Accepted only to the proposer, which then sends Chosen.'),
    ],
    fields: ['down', 'starters'],
    majority: 'agreement',
    readConsensus,
    conventions: [
      TO_CRASHED_NODES,
      {
        id: 'learners',
        storedIn: 'params',
        label: 'Accepted goes to',
        options: [
          { value: 'distinguished', label: 'the proposer, which then sends Chosen' },
          { value: 'all', label: 'all nodes' },
        ],
      },
    ],
    getFormulas: ({ learners }) => [
      learners === 'all'
        ? {
            ...ONE_PROPOSER,
            when: `${ONE_PROPOSER.when}, with Accepted sent to all nodes`,
            text: '(n + 3)(n − 1)',
            evaluate: (n) => (n + 3) * (n - 1),
          }
        : {
            ...ONE_PROPOSER,
            when: `${ONE_PROPOSER.when}, with Accepted sent only to the proposer`,
            text: '5(n − 1)',
            evaluate: (n) => 5 * (n - 1),
          },
    ],
  },
  multi: {
    nameInSentence: 'Multi-Paxos',
    variantLabel: 'Multi-Paxos',
    describeRules: (params, asked) => [
      describeRetries(asked),
      asked.runsTimer('heartbeat') && describeHeartbeats((params as MultiParams).heartbeatUs),
    ],
    fields: ['leader', 'down', 'starters', 'logs'],
    logQuestions: {
      question: 'When does each node commit its slots, and what are the final logs?',
      commitHint:
        'The leader commits a slot when the Accepted that completes a majority arrives. A follower commits it when Chosen arrives.',
      readCommitIndex: (state) => (state as MultiState).stable.ledger.length,
    },
    startingTimeout: 'retryMs',
    majority: 'votes',
    conventions: [TO_CRASHED_NODES],
    getFormulas: () => [{ ...ONE_PROPOSER, text: '2(n − 1)', evaluate: (n) => 2 * (n - 1) }],
  },
};
