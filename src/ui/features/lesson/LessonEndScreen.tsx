/**
 * The screen after the last scene: a summary, the questions to review, and buttons for the next
 * lesson, the catalog or the user's own run.
 */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import { pageStore } from '../../state/stores/globalUiStore';
import { useApp } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { leaveLesson, restartLesson, goToLessonScene } from './lessonController';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { LessonText } from './LessonText';
import { openCatalogLesson } from './openCatalogOrFileLesson';

export function LessonEndScreen({
  activeLesson,
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { id, at } = activeLesson;
  const position = builtInLessons.findIndex((one) => one.id === id);
  const next = position < 0 ? undefined : builtInLessons[position + 1];
  return (
    <>
      <div className="lesson__body" data-scrolls>
        <Recap activeLesson={activeLesson} />
        {next !== undefined && (
          <>
            <p>
              {t('lesson.following')}: <strong>{next.title}</strong>
            </p>
            <Button variant="primary" onPress={() => void openCatalogLesson(app, next.id)}>
              {t('lesson.following')}
            </Button>
          </>
        )}
        <Button
          variant={next === undefined ? 'primary' : 'outlined'}
          onPress={() => leaveLesson(app)}
        >
          {t('lesson.home')}
        </Button>
        <Button variant="outlined" onPress={() => pageStore.setState({ dialog: 'lessons' })}>
          {t('lesson.more')}
        </Button>
        {activeLesson.instance === null &&
          activeLesson.loaded.lesson.scenes.some(({ task }) => task !== undefined) && (
            <Button variant="outlined" onPress={() => pageStore.setState({ dialog: 'answers' })}>
              {t('key.answers')}
            </Button>
          )}
        <Button variant="outlined" onPress={() => restartLesson(app)}>
          {t('lesson.restart')}
        </Button>
      </div>
      <footer className="lesson__ways">
        <Button icon={ArrowLeft} onPress={() => goToLessonScene(app, at - 1)}>
          {t('lesson.back')}
        </Button>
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
  return (
    <>
      {paragraphs.map((text, index) => (
        <p dir="auto" key={index}>
          <LessonText text={text} />
        </p>
      ))}
      {asked.length > 0 && (
        <p className="lesson__ask">
          {t('lesson.score', { right: asked.length - missed.length, all: asked.length })}
        </p>
      )}
      {missed.length > 0 && (
        <div>
          <p id="lesson-missed">{t('lesson.lookAgain')}</p>
          <ul aria-labelledby="lesson-missed">
            {missed.map(({ name, at }) => (
              <li dir="auto" key={at}>
                <Button
                  className="lesson__see"
                  onPress={() => goToLessonScene(app, at, scenes.length)}
                >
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
