/** A list of library cards. A card opens its lesson or scenario, or defines its glossary term. */
import type { ReactNode } from 'react';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { openExampleScenario } from '../../state/catalog/openExampleScenario';
import type { App } from '../../state/context/appContext';
import { useApp } from '../../state/context/appContext';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import { launchLesson } from '../lesson/lessonLauncher';
import { AddToLessonButton } from './AddToLessonButton';
import type { LibraryLessonItem, LibraryItem, RunnableLibraryItem } from './libraryItems';
import { Thumbnail } from './Thumbnail';

interface Props {
  readonly items: readonly LibraryItem[];
  /** `tiles` have the picture above the text, and `rows` have a smaller picture beside it. */
  readonly layout: 'tiles' | 'rows';
  /** Called after an item is added to the draft lesson. Null unless a lesson is being edited. */
  readonly onAdded: (() => void) | null;
}

export function LibraryCards({ items, layout, onAdded }: Props): ReactNode {
  return (
    <ul className={`library__cards library__cards--${layout}`}>
      {items.map((item) => (
        <Card key={item.id} item={item} onAdded={onAdded} />
      ))}
    </ul>
  );
}

function openItem(app: App, item: RunnableLibraryItem): void {
  if (item.kind === 'scenario') return openExampleScenario(app, item.example);
  closeDialogAndFocusCaption();
  launchLesson(app, item.lesson.id, item.kind === 'scene' ? item.at : undefined);
}

const Card = memo(function Card({
  item,
  onAdded,
}: Pick<Props, 'onAdded'> & { readonly item: LibraryItem }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  if (item.kind === 'term') {
    return (
      <li className="library__term">
        <p>
          <dfn className="entry__title">{item.title}</dfn>{' '}
          <span className="entry__of">{t('glossary.title')}</span>
        </p>
        <p>{item.subtitle}</p>
      </li>
    );
  }
  return (
    <li>
      <button type="button" className="entry library__card" onClick={() => openItem(app, item)}>
        <Thumbnail item={item} />
        <span className="library__text">
          <span className="entry__title">{item.title}</span>{' '}
          <span className="entry__of">
            {item.kind === 'lesson' ? <LessonProgress item={item} /> : item.subtitle}
          </span>
        </span>
      </button>
      {onAdded !== null && item.kind !== 'lesson' && (
        <AddToLessonButton item={item} onAdded={onAdded} />
      )}
    </li>
  );
});

/** Shows the learner's progress, or the lesson's length if it has not been started. */
function LessonProgress({ item }: { readonly item: LibraryLessonItem }): ReactNode {
  const { t } = useTranslation();
  const progress = useStore(lessonProgressStore, ({ places }) =>
    places.find(({ id }) => id === item.lesson.id),
  );
  if (progress === undefined) return item.subtitle;
  const { at, of } = progress;
  return (
    <span className="library__progress">
      {at >= of ? t('library.lessonCompleted') : t('library.lessonProgress', { at: at + 1, of })}
    </span>
  );
}
