/** Chooses the formulas that an exercise's answer slide shows beside its total. */
import i18next from 'i18next';
import { exerciseAnswerTexts } from '../../i18n/en/exerciseAnswer';
import { findDefinition } from '../../scenario/exercise/definitions';
import { listStarters } from '../../session/exercises/describeExercise';
import type { EvaluatedFormula, ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import {
  createCountingTest,
  formatFormulaInputs,
  listSends,
} from '../../session/exercises/exerciseAnswer';
import type { RunView } from '../../session/types';
import { toParagraphs } from './slideLayouts';
import type { Paragraph } from './slideTypes';

const MAX_FORMULAS = 2;

const toParagraph = (one: EvaluatedFormula): Paragraph => ({
  segments: [
    { text: `${exerciseAnswerTexts[`formulas.${one.case}`]}, if ${one.when}: `, strong: false },
    { text: `${one.text} = ${one.value}`.replaceAll(' ', '\u00A0'), strong: true },
    {
      text: ` ${one.counts} for ${formatFormulaInputs(one).replaceAll(' = ', '\u00A0=\u00A0')}`,
      strong: false,
    },
  ],
});

/** Prefers a formula that gives this run's count. Otherwise lists the bounds that hold for it. */
export function describeFormulas(run: RunView, answer: ExerciseAnswer): readonly Paragraph[] {
  const isCounted = createCountingTest(run);
  const counted = listSends(run).filter(({ index }) => isCounted(index));
  const compared = findDefinition(run.scenario)?.countsLiveNodesOnly
    ? counted.filter(({ fate }) => fate !== 'crashed')
    : counted;
  const count = ({ types }: EvaluatedFormula): number =>
    compared.filter(({ type }) => types?.includes(type) ?? true).length;
  const isBound = (one: EvaluatedFormula): boolean =>
    one.case === 'best'
      ? one.value <= count(one)
      : ['worst', 'upperBound'].includes(one.case) && one.value >= count(one);
  // The best and worst cases assume an election that succeeds, and that nothing interrupts.
  const isUndisturbed = answer.winner !== null && run.commands.every(({ us }) => us === 0);
  const starters = listStarters(run).length > 1 ? 'all' : 'one';
  const fitting = answer.formulas.filter(
    (one) => (one.starters ?? starters) === starters && (isUndisturbed || one.case === 'exact'),
  );
  const exact = fitting.filter((one) => one.value === count(one));
  const shown = (exact.length > 0 ? exact : fitting.filter(isBound)).slice(0, MAX_FORMULAS);
  const lost = shown.length > 0 ? counted.length - compared.length : 0;
  return [
    ...shown.map(toParagraph),
    ...toParagraphs(lost > 0 ? i18next.t('slides.toCrashed', { count: lost }) : ''),
  ];
}
