/** A question of a mixed test, which gives no verdict, and the buttons below it. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { goToLessonScene, goToPreviousScene } from '../control/lessonController';
import { setTestAnswer } from '../control/testAnswers';
import { AnswerField } from './AnswerField';
import { LessonText } from './LessonText';
import type { QuestionProps } from './SceneBody';

export function TestQuestion({ activeLesson, run, ask }: QuestionProps): ReactNode {
  const app = useApp();
  return (
    <>
      <p dir="auto" className="lesson__ask" id="lesson-ask">
        <LessonText text={run.fill(ask.text)} />
      </p>
      <form
        className="answer-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (activeLesson.at in activeLesson.responses) goToLessonScene(app, activeLesson.at + 1);
        }}
      >
        <AnswerField
          run={run}
          ask={ask}
          value={activeLesson.responses[activeLesson.at] ?? null}
          onChange={(response) => setTestAnswer(app, response)}
        />
        {/* Lets Enter submit from a checkbox too. */}
        <button type="submit" hidden />
      </form>
    </>
  );
}

export function TestNavigation({
  activeLesson: { at, responses },
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const isAnswered = at in responses;
  return (
    <footer className="lesson__ways">
      {at > 0 && (
        <Button icon={ArrowLeft} onPress={() => goToPreviousScene(app)}>
          {t('lesson.back')}
        </Button>
      )}
      <span className="lesson__on">
        <Button
          variant={isAnswered ? 'primary' : 'quiet'}
          onPress={() => goToLessonScene(app, at + 1)}
        >
          {t(isAnswered ? 'lesson.next' : 'lesson.skip')}
        </Button>
      </span>
    </footer>
  );
}
