/** The guide of Quiz me. It wraps the guide of the run or the presentation that the quiz is about. */
import type { FigureSubject } from '../../../drawing/step-figure/types';
import type { App, GuideLayer } from '../../state/context/appContext';
import { closeQuiz } from '../../state/stores/quizStore';
import { describeBefore, describeRule } from './describeQuestion';
import type { Quiz, QuizView } from './quiz';

/** The ordinary caption could give the answer away. Returns null where it cannot. */
function getCaption({ session }: App, view: QuizView): string | null {
  if (view.phase === 'asking') return describeBefore(view.question);
  if (view.phase === 'answered') return describeRule(session, view.question);
  return view.phase === 'moving' ? '' : null;
}

function getFigure(view: QuizView): FigureSubject | undefined {
  if (!('question' in view)) return undefined;
  const { number, message } = view.question.step.event;
  return view.phase === 'asking' ? { of: 'question', message } : { of: 'event', event: number };
}

export function createQuizGuide(quiz: Quiz, view: QuizView): GuideLayer {
  const text = getCaption(quiz.app, view);
  return (below) => ({
    ...below,
    getCaption: text === null ? below.getCaption : () => ({ text }),
    countShownEvents: ({ playhead }) => playhead.event,
    hidesOutcomes: true,
    forbidsExploring: true,
    next: quiz.advance,
    back: quiz.goBack,
    escape: closeQuiz,
    coversInspector: true,
    figure: getFigure(view),
  });
}
