/**
 * The library of built-in scenarios, searchable and grouped by the question they answer. Scenarios
 * for the current algorithm come first, then the easiest.
 */
import type { ReactNode } from 'react';
import { Suspense, useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LEVELS, QUESTIONS } from '../../../scenario/questions';
import type { Level } from '../../../scenario/questions';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { ErrorBoundary } from '../../components/ErrorBoundary';
import { lazyPart } from '../../components/lazyPart';
import { loadLessons } from '../lesson/learning';
import { loadWriting } from '../lesson-editor/openEditor';
import { Press } from '../../components/Press';
import type { Example } from './examples';
import { AddButton } from './AddButton';
import { useExamples } from './examples';
import type { Offer } from './offers';
import { useSceneOffers, useScenarioOffers } from './offers';
import { librarySearch } from './search';
import './library.css';

const LessonShelf = lazyPart(async () => (await loadLessons()).LessonShelf);
const YourLessons = lazyPart(async () => (await loadWriting()).YourLessons);

/** Number of cards shown per question before the group is expanded. */
const FEW = 4;
const MOST = 30;

export function ScenarioLibrary(): ReactNode {
  const { t } = useTranslation();
  const found = useExamples();
  if (found === 'failed') return <p role="alert">{t('scenarios.failed')}</p>;
  if (found === null) return <p>{t('scenarios.loading')}</p>;
  return <Shelves all={found} />;
}

/** After a search result is added, select the query so that typing starts a new search. */
function findNext(): void {
  const field = document.querySelector<HTMLInputElement>('.library__search');
  if (field === null || field.value === '') return;
  field.focus();
  field.select();
}

/**
 * Sorts scenarios for the current algorithm or workload first, then by level, then in registry
 * order.
 */
function useBestFirst(all: readonly Example[]): readonly Example[] {
  const { session } = useApp();
  const { algorithm, workload } = session.scenario;
  const own = workload?.kind ?? algorithm;
  return useMemo(() => {
    const rank = ({ shelf, level }: Example): number =>
      (shelf.id === own ? 0 : LEVELS.length) + LEVELS.indexOf(level);
    return [...all].sort((a, b) => rank(a) - rank(b));
  }, [all, own]);
}

/**
 * Returns the scenarios and, while a lesson is being edited, the built-in lessons' scenes.
 * `isShort` is true if those scenes failed to load.
 */
function useOffers(all: readonly Example[]) {
  const { stores } = useApp();
  const isWritten = useStore(stores.lesson, ({ writing }) => writing);
  const names = useMemo(() => new Map(all.map(({ shelf: { id, name } }) => [id, name])), [all]);
  const scenarios = useScenarioOffers(useBestFirst(all));
  const scenes = useSceneOffers(names);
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

function Shelves({ all }: { readonly all: readonly Example[] }): ReactNode {
  const { t } = useTranslation();
  const [typed, setTyped] = useState('');
  const [shelf, setShelf] = useState('');
  const [level, setLevel] = useState<Level | ''>('');
  const { names, isWritten, isShort, offers } = useOffers(all);
  const shown = useMemo(
    () =>
      offers.filter(
        (one) =>
          (shelf === '' || one.shelves.includes(shelf)) && (level === '' || one.level === level),
      ),
    [offers, shelf, level],
  );
  const find = useMemo(() => librarySearch(shown, (one) => one), [shown]);
  const found = typed.trim() === '' ? null : find(typed).slice(0, MOST);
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
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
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
          onChange={(event) => setLevel(event.target.value as Level | '')}
        >
          <option value="">{t('library.anyLevel')}</option>
          {LEVELS.map((one) => (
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
        <ErrorBoundary instead={() => <p role="alert">{t('notice.loadFailed')}</p>}>
          <Suspense fallback={null}>
            <LessonShelf />
            <YourLessons />
          </Suspense>
        </ErrorBoundary>
      )}
      {found === null &&
        [null, ...QUESTIONS].map((question) => (
          <Answers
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
  readonly offers: readonly Offer[];
  /** Shows an "add to lesson" button on each card. */
  readonly adds: boolean;
}

/** The cards for one question. Only the first few are shown until the group is expanded. */
function Answers({ title, offers, adds }: CardsProps & { readonly title: string }): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [all, setAll] = useState(false);
  if (offers.length === 0) return null;
  const rest = offers.length - FEW;
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <Cards offers={all ? offers : offers.slice(0, FEW)} adds={adds} />
      {rest > 0 && (
        <Press
          className="library__more"
          label={t(all ? 'library.fewer' : 'library.more', { count: rest, question: title })}
          expanded={all}
          onPress={() => setAll(!all)}
        >
          {t(all ? 'library.fewer' : 'library.more', { count: rest })}
        </Press>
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
            <span className="entry__of">{offer.of}</span>
          </button>
          {adds && <AddButton offer={offer} onAdded={findNext} />}
        </li>
      ))}
    </ul>
  );
}
