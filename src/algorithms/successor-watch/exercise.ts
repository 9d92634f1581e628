/** Successor watch exercises. Every live node checks its successor at time 0, so no node has to start. */
import type {
  AskedTopics,
  ConventionValues,
  ExerciseDefinition,
  ExerciseDefinitions,
  MessageFormula,
} from '../../scenario/types';
import { TO_CRASHED_NODES } from '../shared/countingConventions';
import { formatCount } from '../shared/derivations';
import type { MajorityParams, Params } from './protocol/types';

function describeWatch(
  params: object,
  { asksCost, runsTimer }: AskedTopics,
): readonly (string | false)[] {
  const timeout = formatCount((params as Params).replyWaitUs / 1000, 'round');
  return [
    asksCost && 'A check is one PING message, to which a live node replies ALIVE.',
    `After ${timeout} without a reply, a node takes over if the silent node was the leader or no higher ID is left. Otherwise it checks the next ID up.`,
    asksCost && (runsTimer('check') ? 'Periodic checks are not counted.' : 'No check is repeated.'),
  ];
}

function describeLease(params: object, { asksCost }: AskedTopics): readonly (string | false)[] {
  const { confirmEveryUs, leaseUs } = params as MajorityParams;
  const [interval, lease] = [confirmEveryUs, leaseUs].map((us) => formatCount(us / 1000, 'round'));
  return [
    `A leader asks for confirmation every ${interval}, and steps down ${lease} after its last request that a majority granted.`,
    `For ${lease} after an ACK or a confirmation, a node supports no other candidate, including itself. An initial leader was confirmed at time 0.`,
    asksCost && 'Confirmations are not counted.',
  ];
}

/** The formulas for a failover, with and without its checks. The new leader sends `sent` types to all others. */
function listFormulas(
  { toCrashedNodes }: ConventionValues,
  sent: number,
  types: readonly string[],
): readonly MessageFormula[] {
  // Each type goes to or comes from the n − 2 other live nodes, and so do PING and ALIVE.
  const create = (perNode: number, toCrashed: number): MessageFormula => {
    const offset = 2 * perNode - (toCrashedNodes ? toCrashed : 0);
    return {
      case: 'exact',
      when: `only the leader, which has the highest ID, is down, ${toCrashedNodes ? '' : 'not '}counting messages to it`,
      text: `${perNode === 1 ? '' : perNode}n − ${offset}`,
      evaluate: (n) => perNode * n - offset,
      getSetup: (n) => ({ ids: 'ascending', crashedLeader: n }),
      minNodes: 3,
      needsNoEarlyTimeout: true,
    };
  };
  return [create(types.length + 2, sent + 1), { ...create(types.length, sent), types }];
}

const common = {
  algorithmHint:
    'ZooKeeper’s election as CS 425 teaches it. Every node checks its successor at time 0.',
  exampleIds: '3, 5, 6, 12, 32, 80',
  startsWithCrashedLeader: true,
  startSentence: 'Every live node begins by checking the next higher ID.',
  timeoutAction: ['times out on its successor', 'time out on their successors'],
  fields: ['leader', 'down'],
  conventions: [TO_CRASHED_NODES],
  pingTypes: ['PING', 'ALIVE'],
  describedParams: ['replyWaitMs'],
  noWinnerHint: 'Nodes check again, and candidates retry, only if you give a check interval.',
} as const satisfies ExerciseDefinition;

export const exercises: ExerciseDefinitions = {
  announce: {
    ...common,
    nameInSentence: 'successor watch',
    variantLabel: 'Take over at once',
    getFormulas: (conventions) => listFormulas(conventions, 1, ['LEADER']),
    describeRules: (params, asked) => [
      ...describeWatch(params, asked),
      asked.asksCost && 'To take over, a node sends LEADER to all other nodes.',
    ],
  },
  majority: {
    ...common,
    nameInSentence: 'successor watch with a majority',
    variantLabel: 'With a majority (NEW_LEADER, ACK, COMMIT)',
    majority: 'agreement',
    describedParams: [...common.describedParams, 'confirmEveryMs', 'leaseMs'],
    getFormulas: (conventions) => listFormulas(conventions, 2, ['NEW_LEADER', 'ACK', 'COMMIT']),
    describeRules: (params, asked) => [
      ...describeWatch(params, asked),
      'To take over, a node sends NEW_LEADER to all other nodes, which reply ACK. With ACKs from a majority of all nodes, including its own, it sends COMMIT to all others.',
      ...describeLease(params, asked),
    ],
  },
};
