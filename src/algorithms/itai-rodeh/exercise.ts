/**
 * Itai-Rodeh exercises. The winner and the messages are calculated as a student would, phase by phase.
 * There is no worst case for a whole run, because ties can repeat.
 */
import type { NodeId } from '../../engine/protocol';
import { formatFullList } from '../../lib/formatNameList';
import { groupBy } from '../../lib/collections/groupBy';
import type {
  Derivation,
  ExerciseDefinition,
  ExerciseDefinitions,
  SolvedExercise,
} from '../../scenario/types';
import { deriveSum, formatCount } from '../shared/derivations';

interface Trip {
  readonly node: NodeId;
  readonly number: number;
  readonly hops: number;
}

/** Lists, for each phase, the number that each active node drew and how far it traveled. */
function listPhases({ ids, messages }: SolvedExercise): readonly (readonly Trip[])[] {
  const elections = messages.filter(({ type }) => type === 'ELECTION');
  return [...groupBy(elections, ({ fields }) => fields['phase']).values()].map((phase) => {
    // A message that is on its k-th hop was created k − 1 nodes before its sender.
    const byOrigin = groupBy(phase, ({ from, fields }) =>
      ids.at((ids.indexOf(from) - Number(fields['hops']) + 1) % ids.length),
    );
    return ids.flatMap((node) => {
      const sent = byOrigin.get(node);
      return sent ? { node, number: Number(sent[0]?.fields['number']), hops: sent.length } : [];
    });
  });
}

function deriveMessages(run: SolvedExercise, type?: string): Derivation<number> | null {
  if (type === 'ELECTED') return null;
  const phases = listPhases(run).map((trips, at) => {
    const count = trips.reduce((sum, { hops }) => sum + hops, 0);
    const list = trips.map(
      ({ node, number, hops }) => `${node}’s ${number} makes ${formatCount(hops, 'hop')}`,
    );
    return [count, `Phase ${at + 1}: ${formatFullList(list)}. That is ${count} messages.`] as const;
  });
  const announcement = [run.ids.length, `ELECTED makes ${run.ids.length} hops.`] as const;
  return deriveSum(type === undefined ? [...phases, announcement] : phases);
}

function deriveWinner(run: SolvedExercise): Derivation<NodeId> {
  let leaders: readonly NodeId[] = [];
  const steps = listPhases(run).map((trips, at) => {
    const highest = Math.max(...trips.map(({ number }) => number));
    leaders = trips.filter(({ number }) => number === highest).map(({ node }) => node);
    const field = at === 0 ? '' : `of ${formatFullList(trips.map(({ node }) => node))}, `;
    const outcome =
      leaders.length > 1
        ? `tie with the highest number, ${highest}`
        : `has the highest number, ${highest}, and wins`;
    return `Phase ${at + 1}: ${field}${formatFullList(leaders)} ${outcome}.`;
  });
  return { steps, result: leaders.join() };
}

/** Phase 1 often ends in a tie. The numbers of phase 2 all differ, so no node needs a third. */
const createDraws: ExerciseDefinition['createDraws'] = (n, random) => {
  const unused = Array.from({ length: n }, (_, at) => at + 1);
  const highest = random.between(Math.ceil(n / 2), n);
  return Array.from({ length: n }, () => ({
    draws: [random.between(1, highest), ...unused.splice(random.between(0, unused.length - 1), 1)],
  }));
};

export const exercises: ExerciseDefinitions = {
  default: {
    algorithmHint: 'An election on an anonymous ring. The IDs are only labels.',
    exampleIds: 'A-E',
    fields: [],
    conventions: [],
    createDraws,
    nameInSentence: 'the Itai-Rodeh algorithm',
    describeRules: (_params, { asksCost, asksRounds, counts }) => [
      'The names are only labels, and the highest number wins.',
      asksCost &&
        'An active node discards a lower number, and forwards an equal one marked as a tie. A higher number makes it passive.',
      (asksRounds || counts('ELECTED')) && 'The winner sends ELECTED once around the ring.',
    ],
    deriveMessages,
    deriveWinner,
    phases: {
      rule: 'The active nodes that draw the highest number survive a phase.',
      readMessage: ({ type, phase, number, hops }, from) =>
        type === 'ELECTED'
          ? null
          : {
              phase: Number(phase),
              ...(hops === 1 && { bid: from, note: `draws ${Number(number)}` }),
            },
    },
    getFormulas: () => [
      {
        case: 'best',
        when: 'the drawn numbers are in ascending order',
        types: ['ELECTION'],
        text: '2n − 1',
        evaluate: (n) => 2 * n - 1,
        getSetup: () => ({ ids: 'ascending', getNodeParams: (id) => ({ draws: [id] }) }),
      },
      {
        case: 'worst',
        when: 'all nodes draw the same number, for each such phase',
        types: ['ELECTION'],
        text: 'n²',
        evaluate: (n) => n * n,
        getSetup: (n) => ({ ids: 'ascending', params: { maxNumber: 1 }, rounds: n }),
      },
    ],
  },
};
