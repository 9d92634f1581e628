/** Recognizes the typical reasons for a wrong answer to an exercise, without giving the correct one away. */
import { formatFullList } from '../../lib/formatNameList';
import { applyConvention } from '../../scenario/exercise/conventions';
import { isCorrectResponse } from '../questions/responses';
import type { QuestionResponse } from '../types';
import type { ExerciseQuestion } from './exerciseQuestions';
import { findAnswer } from './exerciseQuestions';

function findOtherConvention(
  { run, answer, read }: ExerciseQuestion,
  response: QuestionResponse,
): string | undefined {
  const { scenario, algorithm } = run.scene;
  for (const convention of answer.conventions)
    for (const { value, label } of convention.options) {
      if (value === convention.value) continue;
      const other = findAnswer(applyConvention(scenario, convention, value), algorithm);
      if (other && isCorrectResponse(response, read(other)))
        return `Your answer is correct under another convention. If your book uses it, set “${convention.label}” to “${label}” below${convention.storedIn === 'params' ? ', and start again' : ''}.`;
    }
  return undefined;
}

function findMiscount(
  { ask: { answer: spec }, answer: { messages, otherMessages, total } }: ExerciseQuestion,
  { value }: QuestionResponse,
): string | undefined {
  if (spec.type !== 'number' || spec.of !== 'messages' || spec.messageType) return undefined;
  const others = otherMessages.reduce((sum, { count }) => sum + count, 0);
  if (value === total + others)
    return `Leave out ${formatFullList(otherMessages.map(({ type }) => type))}, which the election does not count.`;
  return messages.length > 1 && messages.some(({ count }) => value === total - count)
    ? 'You may have left out one type of message.'
    : undefined;
}

/** Returns an empty text if the response is correct, or is no typical mistake. */
export function describeMistake(question: ExerciseQuestion, response: QuestionResponse): string {
  if (isCorrectResponse(response, question.read(question.answer))) return '';
  return findOtherConvention(question, response) ?? findMiscount(question, response) ?? '';
}
