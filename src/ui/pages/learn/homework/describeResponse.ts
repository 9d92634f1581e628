/** Describes a student's answer without the lesson, which a receipt does not have. */
import type { TFunction } from 'i18next';
import type { QuestionResponse } from '../../../../lessons';
import { getOptionLetter } from '../../../../lessons/answerOptionLetters';

export function describeResponse(t: TFunction, response: QuestionResponse): string {
  if (response.type === 'choice')
    return t('student.option', { letter: getOptionLetter(response.value) });
  return [response.value ?? []].flat().join(', ') || t('lesson.noNode');
}
