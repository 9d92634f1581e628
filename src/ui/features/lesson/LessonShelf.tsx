/** Lists the built-in lessons at the top of the library, with the learner's progress in each. */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { Press } from '../../components/Press';
import { keepFree } from '../../state/stores/lessonStore';
import { placeStore } from '../../state/stores/places';
import { openFromShelf, useShelf } from './shelfWays';

/** Number of lessons shown before the list is expanded. */
const FEW = 6;

export function LessonShelf(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const id = useId();
  const lessons = useShelf();
  const [all, setAll] = useState(false);
  const places = useStore(placeStore, (state) => state.places);
  if (lessons === 'failed') return <p role="alert">{t('lesson.loadFailed')}</p>;
  if (lessons === null || lessons.length === 0) return null;
  const progress = (lesson: string): string => {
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
        {(all ? lessons : lessons.slice(0, FEW)).map((lesson) => (
          <li key={lesson.id}>
            <button
              type="button"
              className="entry"
              onClick={() => {
                leaveSheet();
                void keepFree(app.stores.lesson, openFromShelf(app, lesson));
              }}
            >
              <span className="entry__title">{lesson.title}</span>{' '}
              <span className="entry__of">
                {[lesson.about, progress(lesson.id)].filter(Boolean).join(' · ')}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {lessons.length > FEW && (
        <Press
          className="library__more"
          label={t(all ? 'lesson.fewer' : 'lesson.moreLessons', { count: lessons.length - FEW })}
          expanded={all}
          onPress={() => setAll(!all)}
        >
          {t(all ? 'lesson.fewer' : 'lesson.moreLessons', { count: lessons.length - FEW })}
        </Press>
      )}
    </section>
  );
}
