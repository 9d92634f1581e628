/**
 * The command palette: a search field over actions, lessons and library scenarios. Arrow keys move
 * the selection, and Enter or a click runs an item.
 */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/app';
import { shortcutOf } from '../../lib/keys';
import type { ShelfLesson } from '../../../lessons';
import type { Example } from '../library/examples';
import { leaveSheet } from '../../state/actions/leaveSheet';
import { learnOne } from '../lesson/learning';
import { useShelf } from '../lesson/shelfWays';
import { openExample, useExamples } from '../library/examples';
import { take } from '../../state/actions/doing';
import { finder } from '../../lib/find';
import { SEARCH_KEYWORDS } from './searchKeywords';
import { pageActs, shownKeys } from '../../state/actions/pageActs';
import { actLines, meantBy } from '../../state/actions/paletteLines';
import { useActWords } from '../actions/words';
import { Combobox } from '../../components/Combobox';

const MOST = 60;
/** Ranks scenarios and lessons below equally good matches among the actions. */
const EXAMPLE_WEIGHT = 0.3;
/** Actions whose label takes the target as its object (“Crash n3”). The rest read “n3: Power loss”. */
const TRANSITIVE_ACTS = new Set(['crash', 'restart', 'pause', 'resume', 'cutOff', 'drop', 'copy']);

interface Line {
  readonly id: string;
  readonly title: string;
  readonly choice: string;
  /** The keyboard shortcut, or empty if there is none. */
  readonly keys: string;
  /** Additional searchable text. Only scenarios and lessons have it. */
  readonly more?: string;
  /** Synonyms that find a command but are not shown. */
  readonly keywords?: string | undefined;
  readonly go: () => void;
}

function useLessonLines(): readonly Line[] {
  const app = useApp();
  const { t } = useTranslation();
  const shelf = useShelf();
  return useMemo(
    () =>
      (Array.isArray(shelf) ? (shelf as readonly ShelfLesson[]) : []).map((lesson): Line => ({
        id: `lesson ${lesson.id}`,
        title: t('palette.lesson', { title: lesson.title }),
        choice: '',
        keys: '',
        more: lesson.about,
        go: () => learnOne(app, lesson),
      })),
    [app, shelf, t],
  );
}

/** Returns the items that match the query, best first. */
function useLines(typed: string): readonly Line[] {
  const app = useApp();
  const { t } = useTranslation();
  const words = useActWords();
  const found = useExamples();
  const examples = useMemo(
    () =>
      (Array.isArray(found) ? (found as readonly Example[]) : []).map((example): Line => ({
        id: `example ${example.id}`,
        title: t('library.line', { title: example.title }),
        choice: example.shelf.name,
        keys: '',
        more: example.watch,
        go: () => openExample(app, example),
      })),
    [app, found, t],
  );
  const lessons = useLessonLines();
  const { ids, events } = app.session.world;
  const meant = JSON.stringify(meantBy(typed, ids));
  const find = useMemo(() => {
    const page = pageActs
      .filter(({ unlisted }) => unlisted !== true)
      .map((act): Line => ({
        id: `page ${act.id}`,
        title: t(`key.${act.id}`),
        choice: '',
        keys: shortcutOf(act).shown,
        keywords: SEARCH_KEYWORDS[act.id],
        go: () => act.go(app, ''),
      }));
    const { positions } = app.stores.view.getState();
    const acts = actLines(app.session, positions, typed).map(({ act, subject, choice }): Line => {
      const only = choice.words === null ? '' : words.choice(choice.words);
      const values = { act: words.act(act), subject: words.subject(subject) };
      const title = TRANSITIVE_ACTS.has(act.id) ? t('palette.do', values) : t('palette.of', values);
      return {
        id: `${act.id} ${JSON.stringify(subject)} ${choice.id}`,
        title: only === '' ? title : t('palette.choice', { line: title }),
        choice: only,
        keys: shownKeys(act),
        keywords: SEARCH_KEYWORDS[act.id],
        go: () => take(app, choice, true),
      };
    });
    return finder(
      [...acts, ...page, ...lessons, ...examples],
      ({ title, choice, more, keywords }) => ({
        title: `${title} ${choice}`,
        ...(keywords !== undefined && { more: keywords }),
        ...(more !== undefined && { more, weight: EXAMPLE_WEIGHT }),
      }),
    );
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the index is dear, and most letters change no line of it
  }, [app, t, meant, events, words, lessons, examples]);
  return useMemo(() => find(typed).slice(0, MOST), [find, typed]);
}

export function Palette(): ReactNode {
  const { t } = useTranslation();
  const [query, setQuery] = useState('');
  const options = useLines(query).map(({ id, title, choice, keys, go }) => ({
    id,
    label: title,
    detail: choice,
    shortcut: keys,
    onAction: () => {
      leaveSheet();
      go();
    },
  }));
  return (
    <div className="palette">
      <Combobox
        label={t('palette.field')}
        placeholder={t('palette.hint')}
        listLabel={t('palette.list')}
        emptyText={t('palette.none')}
        query={query}
        onQueryChange={setQuery}
        options={options}
      />
      <p className="visually-hidden" role="status">
        {t('palette.count', { count: options.length })}
      </p>
    </div>
  );
}
