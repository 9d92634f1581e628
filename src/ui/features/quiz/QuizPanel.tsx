/** The panel of Quiz me: a question, its answer with the deciding rule, or what to do next. */
import { ArrowRight, Check, Flame, RotateCcw, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { getOptionLetter } from '../../../lessons/answerOptionLetters';
import { Button } from '../../components/Button';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import { closeQuiz } from '../../state/stores/quizStore';
import { AppliedRule } from '../rules/AppliedRule';
import { explainOutcome } from '../rules/appliedRules';
import { listConditions } from '../rules/decisions';
import { describeAfter, describeBefore } from './describeQuestion';
import { FactTable } from './FactTable';
import { currentQuiz } from './openQuiz';
import { QuestionBadge } from './QuestionBadge';
import type { Question } from './questions';
import type { Quiz } from './quiz';
import { useGuide } from '../../state/context/appContext';
import { TruthNote } from '../notices/TruthNote';
import './quiz.css';

export { toggleQuiz } from './openQuiz';

interface QuestionProps {
  readonly quiz: Quiz;
  readonly question: Question;
}

export function QuizPanel(): ReactNode {
  const quiz = useStore(currentQuiz);
  const [opener] = useState(document.activeElement);
  useEffect(
    () => () => {
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
    },
    [opener],
  );
  return quiz && <Content quiz={quiz} />;
}

function Content({ quiz }: { readonly quiz: Quiz }): ReactNode {
  const { t } = useTranslation();
  const view = useStore(quiz.view);
  const { streak, best, answered } = useStore(quiz.score);
  useLayoutFlag('quiz-question', view.phase === 'asking');
  useLayoutFlag('quiz-step', view.phase !== 'paused' && view.phase !== 'done');
  return (
    <div className="quiz" data-phase={view.phase}>
      <TruthNote />
      <div className="quiz__top">
        <b>{t('button.quizMe')}</b>
        {answered > 0 && (
          <span className="quiz__streak" data-lit={streak > 0}>
            <Flame size={16} aria-hidden />
            {best > streak
              ? t('quizMe.streakAndBest', { streak, best })
              : t('quizMe.streak', { streak })}
          </span>
        )}
        <Button label={t('quizMe.close')} icon={X} onPress={closeQuiz} />
      </div>
      {view.phase === 'asking' ? (
        <Asking key={view.question.step.event.number} quiz={quiz} question={view.question} />
      ) : view.phase === 'answered' ? (
        <Answered quiz={quiz} question={view.question} choice={view.choice} />
      ) : view.phase === 'moving' ? (
        <p className="quiz__wait">{t('quizMe.moving')}</p>
      ) : (
        <Resting key={view.phase} quiz={quiz} isDone={view.phase === 'done'} />
      )}
    </div>
  );
}

interface BodyProps {
  readonly title: string;
  /** Leaves the focus where it is, unless it was lost. */
  readonly isPolite?: boolean;
  readonly children: ReactNode;
}

/** Takes the focus, so that screen readers read its title and `#quiz-detail`, and Tab reaches the first button. */
function Body({ title, isPolite = false, children }: BodyProps): ReactNode {
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    body.current?.parentElement?.scrollTo(0, 0);
    const focused = document.activeElement;
    const isBusy = isPolite
      ? focused !== document.body
      : focused?.closest('[role=dialog], [role=menu]');
    if (!isBusy) body.current?.focus({ preventScroll: true });
  }, [isPolite]);
  return (
    <div
      ref={body}
      className="quiz__body"
      role="group"
      tabIndex={-1}
      aria-label={title}
      aria-describedby="quiz-detail"
    >
      <h2>{title}</h2>
      {children}
    </div>
  );
}

function Asking({ quiz, question }: QuestionProps): ReactNode {
  const { t } = useTranslation();
  const present = useGuide(({ isProjected }) => isProjected);
  const { node, options, step } = question;
  const skip = t(present ? 'quizMe.reveal' : 'quizMe.skip');
  return (
    <>
      <Body title={t('quizMe.question', { node })}>
        <p id="quiz-detail" hidden={step.from !== null}>
          {describeBefore(question)}
        </p>
        <FactTable question={question} />
        <div className="quiz__options">
          {options.map((text, index) => (
            <button
              key={text}
              type="button"
              className="quiz__option"
              onClick={() => quiz.answer(index)}
            >
              <span className="quiz__letter">{getOptionLetter(index)}</span> {text}
            </button>
          ))}
        </div>
      </Body>
      <div className="quiz__buttons">
        <Button label={skip} onPress={() => quiz.answer(null)}>
          {skip}
          <ArrowRight size={16} aria-hidden />
        </Button>
      </div>
      <QuestionBadge node={node} />
    </>
  );
}

function Answered({
  quiz,
  question,
  choice,
}: QuestionProps & { readonly choice: number | null }): ReactNode {
  const { t } = useTranslation();
  const { node, options, answer, step, outcome } = question;
  const [rules] = useState(() => explainOutcome(quiz.app.session, step, outcome));
  const [conditions] = useState(() => listConditions(quiz.app.session, question));
  const renderVerdict = (index: number, label: string): ReactNode => (
    <p className="quiz__verdict" data-right={index === answer}>
      {index === answer ? <Check aria-hidden /> : <X aria-hidden />}
      <span>
        <small>{label}</small> {getOptionLetter(index)}. {options[index]}
      </span>
    </p>
  );
  return (
    <>
      <Body title={describeAfter(question)}>
        <div id="quiz-detail" className="quiz__options">
          {choice !== null && choice !== answer && renderVerdict(choice, t('quizMe.wrong'))}
          {renderVerdict(
            answer,
            choice === answer ? t('quizMe.right') : t('quizMe.actual', { node }),
          )}
        </div>
        <div>
          <h3>{t('quizMe.rule')}</h3>
          {rules.map((rule, index) => (
            <AppliedRule key={index} explanation={rule} />
          ))}
        </div>
        <ul className="quiz__conditions">
          {conditions.map(({ text, value, holds }, index) => (
            <li key={index}>
              <span>{text}</span>{' '}
              <span>
                <b>{t(holds ? 'quizMe.yes' : 'quizMe.no')}</b>
                {value !== '' && `, ${value}`}
              </span>
            </li>
          ))}
        </ul>
      </Body>
      <div className="quiz__buttons">
        <Button variant="outlined" icon={RotateCcw} onPress={() => quiz.playAnswer()}>
          {t('quizMe.replay')}
        </Button>
        <Button variant="primary" onPress={quiz.advance}>
          {t('quizMe.continue')}
        </Button>
      </div>
    </>
  );
}

function Resting({ quiz, isDone }: { readonly quiz: Quiz; readonly isDone: boolean }): ReactNode {
  const { t } = useTranslation();
  const { right, answered, skipped } = useStore(quiz.score);
  return (
    <>
      <Body title={t(isDone ? 'quizMe.done' : 'quizMe.paused')} isPolite>
        <p id="quiz-detail">
          {answered > 0 && <b>{t('quizMe.score', { right, all: answered + skipped })} </b>}
          {t(isDone ? 'quizMe.doneHint' : 'quizMe.pausedHint')}
        </p>
      </Body>
      <div className="quiz__buttons">
        <Button variant="outlined" icon={RotateCcw} onPress={() => quiz.restart()}>
          {t('quizMe.restart')}
        </Button>
        <Button variant="primary" onPress={quiz.advance}>
          {t(isDone ? 'quizMe.close' : 'quizMe.continue')}
        </Button>
      </div>
    </>
  );
}
