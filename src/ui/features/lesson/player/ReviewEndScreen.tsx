/** The screen after a review or a mixed test: the verdict of each question, and what comes next. */
import { ArrowLeft, Check, Circle, CircleDot, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import { readResults } from '../../../state/review/questionResults';
import { listMissedQuestions } from '../../../state/review/reviewPlan';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { goToLessonScene, goToPreviousScene } from '../control/lessonController';
import { exitLesson } from '../control/lessonMode';
import { isTestRunning } from '../control/sceneDisplayRules';
import { finishTest } from '../control/testAnswers';
import './reviewEndScreen.css';

const ICONS = { correct: Check, missed: X, answered: CircleDot, skipped: Circle };

export function ReviewEndScreen({
  activeLesson,
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { tried, loaded, instance } = activeLesson;
  const { scenes } = loaded.lesson;
  const isRunning = isTestRunning(activeLesson);
  const answers = Object.values(tried);
  const counts = { answered: answers.length, all: scenes.length };
  const getState = (at: number): keyof typeof ICONS =>
    !(at in tried) ? 'skipped' : isRunning ? 'answered' : tried[at] ? 'correct' : 'missed';
  const isAfterTest = instance?.review?.plan.stage === 'results';
  return (
    <>
      <div className="lesson__body" data-scrolls>
        <div role="status">
          <p className="lesson__ask">
            {isRunning
              ? t('lesson.testAnswered', counts)
              : answers.length === 0
                ? t('lesson.noAnswers')
                : t('lesson.tally', { right: answers.filter(Boolean).length, all: scenes.length })}
          </p>
          <p>{t(isRunning ? 'lesson.testChange' : 'lesson.reviewEnd')}</p>
        </div>
        <ol className="review-end">
          {scenes.map(({ title }, at) => {
            const Icon = ICONS[getState(at)];
            return (
              <li key={at} data-state={getState(at)}>
                <Icon size={18} strokeWidth={3} aria-hidden />
                <Button
                  variant="link"
                  onPress={() => goToLessonScene(app, at, isRunning ? null : scenes.length)}
                >
                  {title}
                </Button>
                <span>{t(`lesson.state.${getState(at)}`)}</span>
              </li>
            );
          })}
        </ol>
      </div>
      {isRunning ? <FinishTestButtons /> : <NextButtons isAfterTest={isAfterTest} />}
    </>
  );
}

function FinishTestButtons(): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  return (
    <footer className="lesson__ways">
      <Button icon={ArrowLeft} onPress={() => goToPreviousScene(app)}>
        {t('lesson.back')}
      </Button>
      <span className="lesson__on">
        <Button variant="primary" onPress={() => finishTest(app)}>
          {t('lesson.testFinish')}
        </Button>
      </span>
    </footer>
  );
}

function NextButtons({ isAfterTest }: { readonly isAfterTest: boolean }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  // An empty history entry starts a new review, even at the same URL.
  const start = (id: string): void => void app.modes.navigate({ kind: 'review', id }, {});
  return (
    <footer className="lesson__ways review-end__ways">
      <Button variant={isAfterTest ? 'outlined' : 'primary'} onPress={() => start('test')}>
        {t(isAfterTest ? 'lesson.testAgain' : 'lesson.testStart')}
      </Button>
      {listMissedQuestions(readResults()).length > 0 && (
        <Button variant="outlined" onPress={() => start('')}>
          {t('lesson.reviewMissed')}
        </Button>
      )}
      <Button onPress={() => exitLesson(app)}>{t('next.syllabus')}</Button>
    </footer>
  );
}
