/** Lists the built-in lessons at the top of the library, with the learner's progress in each. */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { Button } from '../../components/Button';
import { reservePanelWhileLoading } from '../../state/stores/lessonStore';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import { openCatalogLesson, useLessonCatalog } from './openLessons';

/** Number of lessons shown before the list is expanded. */
const INITIAL_LESSON_COUNT = 6;

export function LessonCatalog(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const id = useId();
  const lessons = useLessonCatalog();
  const [showAll, setShowAll] = useState(false);
  const places = useStore(lessonProgressStore, (state) => state.places);
  if (lessons === 'failed') return <p role="alert">{t('lesson.loadFailed')}</p>;
  if (lessons === null || lessons.length === 0) return null;
  const formatProgress = (lesson: string): string => {
    const place = places.find((one) => one.id === lesson);
    if (place === undefined) return '';
    return place.at >= place.of
      ? t('lesson.through')
      : t('lesson.place', { at: place.at + 1, of: place.of });
  };
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{t('lesson.shelf')}</h3>
      <ul className="library__cards">
        {(showAll ? lessons : lessons.slice(0, INITIAL_LESSON_COUNT)).map((lesson) => (
          <li key={lesson.id}>
            <button
              type="button"
              className="entry"
              onClick={() => {
                closeDialogAndFocusCaption();
                void reservePanelWhileLoading(app.stores.lesson, openCatalogLesson(app, lesson));
              }}
            >
              <span className="entry__title">{lesson.title}</span>{' '}
              <span className="entry__of">
                {[lesson.about, formatProgress(lesson.id)].filter(Boolean).join(' · ')}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {lessons.length > INITIAL_LESSON_COUNT && (
        <Button
          className="library__more"
          label={t(showAll ? 'lesson.fewer' : 'lesson.moreLessons', {
            count: lessons.length - INITIAL_LESSON_COUNT,
          })}
          expanded={showAll}
          onPress={() => setShowAll(!showAll)}
        >
          {t(showAll ? 'lesson.fewer' : 'lesson.moreLessons', {
            count: lessons.length - INITIAL_LESSON_COUNT,
          })}
        </Button>
      )}
    </section>
  );
}
