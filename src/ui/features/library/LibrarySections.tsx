/** The library without a search: lessons, essential scenarios, textbook exercises, and the other scenarios by algorithm. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { ErrorBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { loadLessonEditor } from '../lesson-editor/lazyLessonEditorLauncher';
import { LibraryCards } from './LibraryCards';
import type { LibraryItem } from './libraryItems';
import { ALGORITHM_AND_WORKLOAD_NAMES } from './libraryItems';
import { NewExerciseOffer, PracticeOffer } from './NewExerciseOffer';

const YourLessons = createLazyComponent(async () => (await loadLessonEditor()).DraftLessonsSection);

type CardsProps = Parameters<typeof LibraryCards>[0];

interface Props extends Omit<CardsProps, 'layout'> {
  /** The ID of the algorithm or workload that is currently open. Its section is listed first. */
  readonly openOwner: string;
}

export function LibrarySections({ items, openOwner, onAdded }: Props): ReactNode {
  const { t } = useTranslation();
  const select = (kind: LibraryItem['kind']) => items.filter((item) => item.kind === kind);
  const essentials = items.filter((item) => item.kind === 'scenario' && item.isEssential);
  const textbook = items
    .filter((item) => item.kind === 'scenario' && item.example.citation !== undefined)
    .sort((a, b) => (a.owners[0] ?? '').localeCompare(b.owners[0] ?? ''));
  const others = select('scenario').filter(
    (item) => !essentials.includes(item) && !textbook.includes(item),
  );
  return (
    <>
      <div className="library__group" data-section="lessons" tabIndex={-1}>
        {onAdded === null && <PracticeOffer />}
        <Section
          title={t('library.lessons')}
          items={select('lesson')}
          layout="tiles"
          onAdded={onAdded}
        />
        <Section
          title={t('library.scenes')}
          items={select('scene')}
          layout="rows"
          onAdded={onAdded}
        />
      </div>
      <div className="library__group" data-section="scenarios" tabIndex={-1}>
        {onAdded === null && <NewExerciseOffer />}
        <Section
          title={t('library.essentials')}
          items={essentials}
          layout="tiles"
          onAdded={onAdded}
        />
        <div className="library__group" data-section="textbook" tabIndex={-1}>
          <Section title={t('library.textbook')} items={textbook} layout="rows" onAdded={onAdded} />
        </div>
        {[...new Set([openOwner, ...ALGORITHM_AND_WORKLOAD_NAMES.keys()])].map((owner) => (
          <Section
            key={owner}
            title={t('library.ownerSection', { owner: ALGORITHM_AND_WORKLOAD_NAMES.get(owner) })}
            items={others.filter(({ owners }) => owners.includes(owner))}
            layout="rows"
            onAdded={onAdded}
          />
        ))}
      </div>
      {onAdded === null && (
        <div className="library__group" data-section="drafts" tabIndex={-1}>
          <ErrorBoundary fallback={() => <p role="alert">{t('notice.loadFailed')}</p>}>
            <LazyBoundary>
              <YourLessons />
            </LazyBoundary>
          </ErrorBoundary>
        </div>
      )}
    </>
  );
}

function Section({ title, ...cards }: CardsProps & { readonly title: string }): ReactNode {
  const id = useId();
  if (cards.items.length === 0) return null;
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <LibraryCards {...cards} />
    </section>
  );
}
