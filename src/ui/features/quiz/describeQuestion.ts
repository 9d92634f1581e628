/** The sentences about a question's step. */
import i18next from 'i18next';
import { formatPhrase } from '../../../narration/phraseFormat';
import type { RunView } from '../../../session/types';
import { createPhraseTranslator } from '../../lib/translateCaptions';
import type { Question } from './questions';

export const describeBefore = ({ node, trigger, step: { from } }: Question): string =>
  from === null
    ? i18next.t('quizMe.beforeTimeout', { node, trigger })
    : i18next.t('quizMe.beforeMessage', { node, trigger, from });

export const describeAfter = ({ node, trigger, step: { from } }: Question): string =>
  from === null
    ? i18next.t('quizMe.afterTimeout', { node, trigger })
    : i18next.t('quizMe.afterMessage', { node, trigger, from });

/** Returns the caption of the rule that the step applied. */
export function describeRule({ algorithm }: RunView, { step }: Question): string {
  const [phrase] = step.effects.flatMap((effect) =>
    effect.do === 'rule' ? (algorithm.presentation.sentences[effect.id]?.(step) ?? []) : [],
  );
  return phrase === undefined
    ? ''
    : formatPhrase(phrase, createPhraseTranslator(i18next, algorithm));
}
