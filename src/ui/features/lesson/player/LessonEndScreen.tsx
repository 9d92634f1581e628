/** The screen after the last scene: a summary, the questions to review, and what comes next. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useCurrentPage } from '../../../state/context/currentMode';
import { isBuiltInLesson } from '../../../state/stores/lessonProgress';
import { openGradingPage } from '../../../state/actions/openGradingPage';
import { isScormPackage } from '../../../lib/detectHosting';
import { pageStore } from '../../../state/stores/globalUiStore';
import { useApp } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { restartLesson, goToLessonScene } from '../control/lessonController';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { LessonText } from './LessonText';
import { exitLesson } from '../control/lessonMode';
import { NextActivities } from '../../syllabus/NextActivities';

export function LessonEndScreen({
  activeLesson,
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { id, at } = activeLesson;
  const page = useCurrentPage();
  return (
    <>
      <div className="lesson__body" data-scrolls>
        <Recap activeLesson={activeLesson} />
        {!isScormPackage &&
          activeLesson.instance === null &&
          !isBuiltInLesson(id) &&
          activeLesson.loaded.lesson.scenes.some(({ task }) => task !== undefined) && (
            <Button variant="outlined" onPress={() => openGradingPage(app)}>
              {t('key.answers')}
            </Button>
          )}
        <Button variant="outlined" onPress={() => restartLesson(app)}>
          {t('lesson.restart')}
        </Button>
      </div>
      {isScormPackage ? (
        <Button variant="primary" onPress={() => pageStore.setState({ dialog: 'submit' })}>
          {t('student.submitToLms')}
        </Button>
      ) : page === 'learn' ? (
        <NextActivities after={{ kind: 'lesson', id }} isPrimary />
      ) : (
        <Button variant="primary" onPress={() => exitLesson(app)}>
          {t(`lesson.backTo.${page}`)}
        </Button>
      )}
      <footer className="lesson__ways">
        <Button icon={ArrowLeft} onPress={() => goToLessonScene(app, at - 1)}>
          {t('lesson.back')}
        </Button>
        {page === 'learn' && !isScormPackage && (
          <span className="lesson__on">
            <Button onPress={() => exitLesson(app)}>{t('lesson.more')}</Button>
          </span>
        )}
      </footer>
    </>
  );
}

/** The lesson's closing text and the learner's score. */
function Recap({
  activeLesson: { loaded, tried },
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { title, end, scenes } = loaded.lesson;
  const paragraphs = (end ?? t('lesson.endSaid', { title }))
    .split('\n')
    .filter((one) => one.trim());
  const asked = scenes.flatMap(({ ask, title: name }, at) => (ask ? [{ name, at }] : []));
  const missed = asked.filter(({ at }) => tried[at] !== true);
  const skipped = asked.filter(({ at }) => !(at in tried)).length;
  return (
    <>
      {asked.length > 0 && (
        <p className="lesson__ask">
          {t('lesson.score', { right: asked.length - missed.length, all: asked.length })}
          {skipped > 0 && ` ${t('lesson.skipped', { skipped })}`}
        </p>
      )}
      {paragraphs.map((text, index) => (
        <p dir="auto" key={index}>
          <LessonText text={text} />
        </p>
      ))}
      {missed.length > 0 && (
        <div>
          <p id="lesson-missed">{t('lesson.lookAgain')}</p>
          <ul aria-labelledby="lesson-missed">
            {missed.map(({ name, at }) => (
              <li dir="auto" key={at}>
                <Button variant="link" onPress={() => goToLessonScene(app, at, scenes.length)}>
                  {name}
                </Button>
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
