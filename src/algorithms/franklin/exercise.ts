/** Exercises for Franklin's algorithm. Each phase costs 2n messages. */
import { formatFullList } from '../../lib/formatNameList';
import { groupBy } from '../../lib/collections/groupBy';
import type { Derivation, ExerciseDefinitions, SolvedExercise } from '../../scenario/types';
import { formatCount } from '../shared/derivations';

function deriveMessages(
  { ids, messages }: SolvedExercise,
  type?: string,
): Derivation<number> | null {
  if (type === 'ELECTED') return null;
  const n = ids.length;
  const phases = groupBy(
    messages.filter((one) => one.type === 'ELECTION'),
    ({ fields }) => fields['phase'],
  );
  const steps = [...phases.values()].map((sent, at) => {
    const active = [...new Set(sent.map(({ fields }) => String(fields['id'])))];
    return `Phase ${at + 1}: ${active.length === n ? `all ${n} nodes are` : active.length > 1 ? `nodes ${formatFullList(active)} are` : `only node ${active[0]} is`} active.`;
  });
  const result = phases.size * 2 * n + (type === undefined ? n : 0);
  const sum = `${formatCount(phases.size, 'phase')} × ${2 * n} ELECTION${type === undefined ? ` + ${n} ELECTED` : ''}`;
  return {
    steps: [
      ...steps,
      `Each phase costs 2 × ${n} = ${2 * n} messages.`,
      `Total: ${sum} = ${result}.`,
    ],
    result,
  };
}

const floorLog2 = (n: number): number => 31 - Math.clz32(n);

/** Puts the higher half of the IDs at every second position, and arranges that half the same way. */
function arrangeWorstCase(n: number): readonly number[] {
  const survivors = n > 1 ? arrangeWorstCase(Math.floor(n / 2)) : [];
  const losers = n - survivors.length;
  return Array.from({ length: n }, (_, at) =>
    at % 2 === 0 ? at / 2 + 1 : losers + (survivors[(at - 1) / 2] as number),
  );
}

export const exercises: ExerciseDefinitions = {
  default: {
    algorithmHint: 'An election on a bidirectional ring, in phases.',
    exampleIds: '3, 8, 1, 5, 2, 7, 4, 6',
    fields: ['starters'],
    startersParam: 'initiators',
    conventions: [],
    nameInSentence: 'Franklin’s algorithm',
    describeRules: (_params, { asksCost, asksRounds, counts, starters }) => [
      starters !== 'all' && 'The other nodes are passive from the start.',
      'The higher ID wins a comparison.',
      asksCost && 'The last active node wins when its own ID has returned from both sides.',
      (asksRounds || counts('ELECTED')) && 'It then sends ELECTED once around the ring.',
    ],
    deriveMessages,
    phases: {
      rule: 'An active node survives a phase if its ID is higher than those of its nearest active neighbors on both sides.',
      readMessage: ({ type, phase, id }) =>
        type === 'ELECTED' ? null : { phase: Number(phase), bid: String(id) },
    },
    getFormulas: () => [
      {
        case: 'best',
        when: 'all nodes start and the IDs are sorted',
        types: ['ELECTION'],
        text: '4n',
        evaluate: (n) => 4 * n,
        getSetup: () => ({ ids: 'ascending' }),
      },
      {
        case: 'worst',
        when: 'all nodes start and half of the active nodes survive each phase',
        types: ['ELECTION'],
        text: '2n(⌊log₂ n⌋ + 1)',
        evaluate: (n) => 2 * n * (floorLog2(n) + 1),
        getSetup: (n) => ({ ids: arrangeWorstCase(n) }),
      },
    ],
  },
};
