/**
 * The library of built-in scenarios, searchable and grouped by the question they answer. Scenarios
 * for the current algorithm come first, then the easiest.
 */
import type { ReactNode } from 'react';
import { Suspense, useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { DIFFICULTY_LEVELS, SCENARIO_TOPICS } from '../../../scenario/classifyScenario';
import type { DifficultyLevel } from '../../../scenario/classifyScenario';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { ErrorBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/lazyComponent';
import { loadLessonPlayer } from '../lesson/lessonLauncher';
import { loadLessonEditor } from '../lesson-editor/openEditor';
import { Button } from '../../components/Button';
import type { ExampleScenario } from './exampleScenarios';
import { AddToLessonButton } from './AddToLessonButton';
import { useExampleScenarios } from './exampleScenarios';
import type { LibraryItem } from './libraryItems';
import { useLessonSceneItems, useScenarioItems } from './libraryItems';
import { createLibrarySearch } from './search';
import './library.css';

const LessonCatalog = createLazyComponent(async () => (await loadLessonPlayer()).LessonCatalog);
const YourLessons = createLazyComponent(async () => (await loadLessonEditor()).YourLessons);

/** Number of cards shown per question before the group is expanded. */
const INITIAL_CARD_COUNT = 4;
const MAX_SEARCH_RESULTS = 30;

export function ScenarioLibrary(): ReactNode {
  const { t } = useTranslation();
  const found = useExampleScenarios();
  if (found === 'failed') return <p role="alert">{t('scenarios.failed')}</p>;
  if (found === null) return <p>{t('scenarios.loading')}</p>;
  return <LibraryBrowser all={found} />;
}

/** After a search result is added, select the query so that typing starts a new search. */
function selectSearchText(): void {
  const field = document.querySelector<HTMLInputElement>('.library__search');
  if (field === null || field.value === '') return;
  field.focus();
  field.select();
}

/**
 * Sorts scenarios for the current algorithm or workload first, then by level, then in registry
 * order.
 */
function useRankedExamples(all: readonly ExampleScenario[]): readonly ExampleScenario[] {
  const { session } = useApp();
  const { algorithm, workload } = session.scenario;
  const own = workload?.kind ?? algorithm;
  return useMemo(() => {
    const rank = ({ shelf, level }: ExampleScenario): number =>
      (shelf.id === own ? 0 : DIFFICULTY_LEVELS.length) + DIFFICULTY_LEVELS.indexOf(level);
    return [...all].sort((a, b) => rank(a) - rank(b));
  }, [all, own]);
}

/**
 * Returns the scenarios and, while a lesson is being edited, the built-in lessons' scenes.
 * `isShort` is true if those scenes failed to load.
 */
function useLibraryItems(all: readonly ExampleScenario[]) {
  const { stores } = useApp();
  const isWritten = useStore(stores.lesson, ({ writing }) => writing);
  const names = useMemo(() => new Map(all.map(({ shelf: { id, name } }) => [id, name])), [all]);
  const scenarios = useScenarioItems(useRankedExamples(all));
  const scenes = useLessonSceneItems(names);
  return useMemo(
    () => ({
      names,
      isWritten,
      isShort: isWritten && scenes === 'failed',
      offers: isWritten && scenes !== 'failed' ? [...scenes, ...scenarios] : scenarios,
    }),
    [names, isWritten, scenes, scenarios],
  );
}

function LibraryBrowser({ all }: { readonly all: readonly ExampleScenario[] }): ReactNode {
  const { t } = useTranslation();
  const [query, setQuery] = useState('');
  const [shelf, setShelf] = useState('');
  const [level, setLevel] = useState<DifficultyLevel | ''>('');
  const { names, isWritten, isShort, offers } = useLibraryItems(all);
  const shown = useMemo(
    () =>
      offers.filter(
        (one) =>
          (shelf === '' || one.shelves.includes(shelf)) && (level === '' || one.level === level),
      ),
    [offers, shelf, level],
  );
  const find = useMemo(() => createLibrarySearch(shown, (one) => one), [shown]);
  const found = query.trim() === '' ? null : find(query).slice(0, MAX_SEARCH_RESULTS);
  return (
    <div className="library">
      <p className="dialog__intro">{t(isWritten ? 'library.addIntro' : 'scenarios.intro')}</p>
      <div className="library__ways">
        <input
          type="search"
          className="field library__search"
          aria-label={t('library.search')}
          placeholder={t('library.hint')}
          autoFocus
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <select
          className="field"
          aria-label={t('library.shelf')}
          value={shelf}
          onChange={(event) => setShelf(event.target.value)}
        >
          <option value="">{t('library.anyShelf')}</option>
          {[...names.values()].map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <select
          className="field"
          aria-label={t('library.level')}
          value={level}
          onChange={(event) => setLevel(event.target.value as DifficultyLevel | '')}
        >
          <option value="">{t('library.anyLevel')}</option>
          {DIFFICULTY_LEVELS.map((one) => (
            <option key={one} value={one}>
              {t(`library.level.${one}`)}
            </option>
          ))}
        </select>
      </div>
      {isShort && <p role="alert">{t('lesson.loadFailed')}</p>}
      <p className="visually-hidden" role="status">
        {t('library.count', { count: (found ?? shown).length })}
      </p>
      {found !== null && found.length > 0 && <Cards offers={found} adds={isWritten} />}
      {found?.length === 0 && <p className="library__none">{t('library.none')}</p>}
      {found === null && shelf === '' && level === '' && !isWritten && (
        <ErrorBoundary fallback={() => <p role="alert">{t('notice.loadFailed')}</p>}>
          <Suspense fallback={null}>
            <LessonCatalog />
            <YourLessons />
          </Suspense>
        </ErrorBoundary>
      )}
      {found === null &&
        [null, ...SCENARIO_TOPICS].map((question) => (
          <QuestionGroup
            key={question}
            title={t(`library.question.${question ?? 'ready'}`)}
            offers={shown.filter((one) => one.question === question)}
            adds={isWritten}
          />
        ))}
    </div>
  );
}

interface CardsProps {
  readonly offers: readonly LibraryItem[];
  /** Shows an "add to lesson" button on each card. */
  readonly adds: boolean;
}

/** The cards for one question. Only the first few are shown until the group is expanded. */
function QuestionGroup({
  title,
  offers,
  adds,
}: CardsProps & { readonly title: string }): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [all, setAll] = useState(false);
  if (offers.length === 0) return null;
  const rest = offers.length - INITIAL_CARD_COUNT;
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <Cards offers={all ? offers : offers.slice(0, INITIAL_CARD_COUNT)} adds={adds} />
      {rest > 0 && (
        <Button
          className="library__more"
          label={t(all ? 'library.fewer' : 'library.more', { count: rest, question: title })}
          expanded={all}
          onPress={() => setAll(!all)}
        >
          {t(all ? 'library.fewer' : 'library.more', { count: rest })}
        </Button>
      )}
    </section>
  );
}

function Cards({ offers, adds }: CardsProps): ReactNode {
  return (
    <ul className="library__cards">
      {offers.map((offer) => (
        <li key={offer.id} data-adds={adds}>
          <button type="button" className="entry" onClick={offer.open}>
            <span className="entry__title">{offer.title}</span>{' '}
            <span className="entry__of">{offer.subtitle}</span>
          </button>
          {adds && <AddToLessonButton offer={offer} onAdded={selectSearchText} />}
        </li>
      ))}
    </ul>
  );
}
