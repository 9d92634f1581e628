/** Bully exercises: the form's fields, the conventions in which books differ, and the formulas. */
import type {
  AskedTopics,
  ConventionValues,
  ExerciseDefinitions,
  MessageFormula,
} from '../../scenario/types';
import { COUNTED_OR_NOT, TO_CRASHED_NODES } from '../shared/countingConventions';
import type { Params } from './protocol/types';
import { formatCount } from '../shared/derivations';

const formatOffset = (offset: number): string => (offset === 0 ? '' : ` − ${-offset}`);

/** Books differ in which messages to the crashed node they count, so each formula says so. */
const describeCounting = (...counted: readonly (string | false)[]): string =>
  `counting ${counted.filter(Boolean).join(' and ') || 'no message'} to the crashed node`;

/** The formulas are for n nodes, including any that are down. */
function getFormulas(conventions: ConventionValues): readonly MessageFormula[] {
  const { toCrashedNodes, toSuspectedLeader, announceTo, shortcut } = conventions;
  const coordinatorToCrashed = toCrashedNodes && announceTo === 'all' ? 1 : 0;
  const detectorToCrashed = toCrashedNodes && toSuspectedLeader ? 1 : 0;
  const bestOffset = -2 + coordinatorToCrashed + (shortcut ? 0 : detectorToCrashed);
  const worstOffset = -2 + coordinatorToCrashed + detectorToCrashed;
  const coordinator = coordinatorToCrashed > 0 && 'the COORDINATOR';
  const elections = toSuspectedLeader ? 'every ELECTION' : 'every ELECTION but the initiator’s';
  return [
    {
      case: 'best',
      when: `only the highest node is down and the second-highest notices, ${describeCounting(!shortcut && detectorToCrashed > 0 && 'the ELECTION', coordinator)}`,
      text: `n${formatOffset(bestOffset)}`,
      evaluate: (n) => n + bestOffset,
      getSetup: (n) => ({ ids: 'ascending', crashedLeader: n, starter: n - 1 }),
      minNodes: 3,
    },
    {
      case: 'worst',
      when: `only the highest node is down and the lowest notices, ${describeCounting(toCrashedNodes === true && elections, coordinator)}`,
      text: toCrashedNodes ? `n² − n${formatOffset(worstOffset)}` : 'n² − 2n',
      evaluate: (n) => (toCrashedNodes ? n * n - n + worstOffset : n * n - 2 * n),
      getSetup: (n) => ({ ids: 'ascending', crashedLeader: n, starter: 1 }),
      minNodes: 3,
    },
    {
      case: 'worst',
      when: 'all nodes are up and the lowest starts',
      text: 'n² − 1',
      evaluate: (n) => n * n - 1,
      needsAllUp: true,
      minNodes: 3,
    },
  ];
}

function describeRules(
  params: object,
  { asksCost, asksRounds, counts }: AskedTopics,
): readonly (string | false)[] {
  const { okWaitUs, shortcut, announceTo } = params as Params;
  return [
    asksCost &&
      'A node sends ELECTION to all nodes with higher IDs, even to a coordinator that it suspects. Each receiver replies OK. It also starts its own election, unless it has already done so.',
    asksCost &&
      shortcut &&
      'If the second-highest node notices the crash, it wins without an election.',
    (asksRounds || counts('COORDINATOR')) &&
      `A node that gets no OK within ${formatCount(okWaitUs / 1000, 'round')} sends COORDINATOR to ${announceTo === 'all' ? 'all other nodes' : 'the nodes with lower IDs'}.`,
  ];
}

export const exercises: ExerciseDefinitions = {
  textbook: {
    nameInSentence: 'the Bully algorithm',
    leaderNoun: 'coordinator',
    variantLabel: 'As in textbooks (ELECTION, OK, COORDINATOR)',
    exampleIds: '0-7',
    startsWithCrashedLeader: true,
    fields: ['leader', 'down', 'starters'],
    conventions: [
      TO_CRASHED_NODES,
      {
        id: 'toSuspectedLeader',
        storedIn: 'counting',
        label: 'The initiator’s ELECTION to the crashed coordinator',
        options: COUNTED_OR_NOT,
      },
      {
        id: 'announceTo',
        storedIn: 'params',
        label: 'COORDINATOR goes to',
        options: [
          { value: 'lower', label: 'nodes with lower IDs' },
          { value: 'all', label: 'all other nodes' },
        ],
      },
      {
        id: 'shortcut',
        storedIn: 'params',
        label: 'If the second-highest node notices',
        options: [
          { value: false, label: 'it holds an election' },
          { value: true, label: 'it wins immediately' },
        ],
      },
    ],
    suspicionMessage: 'ELECTION',
    getFormulas,
    describeRules,
  },
  'garcia-molina': {
    nameInSentence: 'the Bully algorithm of Garcia-Molina’s paper',
    leaderNoun: 'coordinator',
    variantLabel: 'As in Garcia-Molina’s paper',
    exampleIds: '0-7',
    startsWithCrashedLeader: true,
    fields: ['leader', 'down', 'starters'],
    conventions: [TO_CRASHED_NODES],
    noWinnerHint:
      'In this variant, a node that finds a higher node alive leaves the election to it. The highest live node must start too.',
  },
};
