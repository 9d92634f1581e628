/**
 * The screen after the last scene: a summary, the questions to review, and buttons for the next
 * lesson, the catalog or the user's own run.
 */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { pageStore } from '../../state/stores/pageStore';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { leave, startAgain, toScene } from './conductor';
import type { Standing } from '../../state/stores/lessonStore';
import { Prose } from './Prose';
import { begin, openFromShelf, useShelf } from './shelfWays';

export function LessonEnd({ standing }: { readonly standing: Standing }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { id, at } = standing;
  const shelf = useShelf();
  const all = Array.isArray(shelf) ? shelf : [];
  const place = all.findIndex((one) => one.id === id);
  const next = place < 0 ? undefined : all[place + 1];
  useEffect(() => {
    // Mark the next lesson as started, so that a returning learner continues the course.
    if (next?.algorithm === null) void begin(next);
  }, [next]);
  return (
    <>
      <div className="lesson__body" data-scrolls>
        <Recap standing={standing} />
        {next !== undefined && (
          <>
            <p>
              {t('lesson.following')}: <strong>{next.title}</strong>
            </p>
            <Press
              className="button--strong"
              label={t('lesson.following')}
              onPress={() => void openFromShelf(app, next)}
            >
              {t('lesson.following')}
            </Press>
          </>
        )}
        <Press
          className={next === undefined ? 'button--strong' : 'button--outlined'}
          label={t('lesson.home')}
          onPress={() => leave(app)}
        >
          {t('lesson.home')}
        </Press>
        <Press
          className="button--outlined"
          label={t('lesson.more')}
          onPress={() => pageStore.setState({ dialog: 'scenarios' })}
        >
          {t('lesson.more')}
        </Press>
        {standing.loaded.lesson.scenes.some(({ task }) => task !== undefined) && (
          <Press
            className="button--outlined"
            label={t('key.answers')}
            onPress={() => pageStore.setState({ dialog: 'answers' })}
          >
            {t('key.answers')}
          </Press>
        )}
        <Press
          className="button--outlined"
          label={t('lesson.restart')}
          onPress={() => startAgain(app)}
        >
          {t('lesson.restart')}
        </Press>
      </div>
      <footer className="lesson__ways">
        <Press
          label={t('lesson.back')}
          icon={ArrowLeft}
          iconSize={18}
          onPress={() => toScene(app, at - 1)}
        >
          {t('lesson.back')}
        </Press>
      </footer>
    </>
  );
}

/** The lesson's closing text and the learner's score. */
function Recap({ standing: { loaded, tried } }: { readonly standing: Standing }): ReactNode {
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
          <Prose text={text} />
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
                <Press
                  className="lesson__see"
                  label={name}
                  onPress={() => toScene(app, at, scenes.length)}
                >
                  {name}
                </Press>
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
