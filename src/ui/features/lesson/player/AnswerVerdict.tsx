/** States whether an answer was correct, with an icon, a word and a color. */
import { CircleCheck, CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import './answerFeedback.css';

interface Props {
  readonly isCorrect: boolean;
  readonly children: ReactNode;
}

export function AnswerVerdict({ isCorrect, children }: Props): ReactNode {
  const Icon = isCorrect ? CircleCheck : CircleX;
  return (
    <p className="lesson__verdict" data-correct={isCorrect}>
      <Icon size={24} aria-hidden />
      {children}
    </p>
  );
}
