/**
 * The command palette: a search field over actions, lessons and library scenarios. Arrow keys move
 * the selection, and Enter or a click runs an item.
 */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp } from '../../state/context/appContext';
import { formatShortcut } from '../../lib/keyboardShortcuts';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import { openExampleScenario } from '../../state/catalog/openExampleScenario';
import { exampleScenarios } from '../../state/catalog/scenarios.precomputed';
import { launchLesson } from '../lesson/lessonLauncher';
import { runMenuChoice } from '../../state/actions/runMenuChoice';
import { createFuzzySearch } from '../../lib/fuzzySearch';
import { PALETTE_SEARCH_KEYWORDS } from './searchKeywords';
import { pageActionList, formatShortcutSequence } from '../../state/actions/pageActions';
import { buildPaletteActionEntries, parsePaletteQuery } from '../../state/actions/paletteEntries';
import { useActionLabels } from '../actions/useActionLabels';
import { Combobox } from '../../components/Combobox';

const MAX_RESULTS = 60;
/**
 * The search weight of scenarios and lessons, which ranks them below actions that match equally
 * well.
 */
const EXAMPLE_WEIGHT = 0.3;
/** Actions whose label takes the target as its object (“Crash n3”). The rest read “n3: Power loss”. */
const TRANSITIVE_ACTIONS = new Set([
  'crash',
  'restart',
  'pause',
  'resume',
  'cutOff',
  'drop',
  'copy',
]);

interface PaletteItem {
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

/** Returns the lessons and the scenarios. */
function useLibraryItems(): readonly PaletteItem[] {
  const app = useApp();
  const { t } = useTranslation();
  return useMemo(
    () => [
      ...builtInLessons.map(({ id, title, about }) => ({
        id: `lesson ${id}`,
        title: t('palette.lesson', { title }),
        choice: '',
        keys: '',
        more: about,
        go: () => launchLesson(app, id),
      })),
      ...exampleScenarios.map((example) => ({
        id: `example ${example.id}`,
        title: t('library.line', { title: example.title }),
        choice: example.owner.name,
        keys: '',
        more: example.watch,
        go: () => openExampleScenario(app, example),
      })),
    ],
    [app, t],
  );
}

/** Returns the items that match the query, best first. */
function useMatchingItems(query: string): readonly PaletteItem[] {
  const app = useApp();
  const { t } = useTranslation();
  const words = useActionLabels();
  const library = useLibraryItems();
  const { ids, events } = app.session.world;
  const meant = JSON.stringify(parsePaletteQuery(query, ids));
  const find = useMemo(() => {
    const page = pageActionList
      .filter(({ unlisted }) => unlisted !== true)
      .map((action): PaletteItem => ({
        id: `page ${action.id}`,
        title: t(`key.${action.id}`),
        choice: '',
        keys: formatShortcut(action).shown,
        keywords: PALETTE_SEARCH_KEYWORDS[action.id],
        go: () => action.go(app, ''),
      }));
    const { positions } = app.stores.view.getState();
    const actions = buildPaletteActionEntries(app.session, positions, query).map(
      ({ act: action, subject, choice }): PaletteItem => {
        const only = choice.words === null ? '' : words.choice(choice.words);
        const values = { act: words.action(action), subject: words.subject(subject) };
        const title = TRANSITIVE_ACTIONS.has(action.id)
          ? t('palette.do', values)
          : t('palette.of', values);
        return {
          id: `${action.id} ${JSON.stringify(subject)} ${choice.id}`,
          title: only === '' ? title : t('palette.choice', { line: title }),
          choice: only,
          keys: formatShortcutSequence(action),
          keywords: PALETTE_SEARCH_KEYWORDS[action.id],
          go: () => runMenuChoice(app, choice, true),
        };
      },
    );
    return createFuzzySearch(
      [...actions, ...page, ...library],
      ({ title, choice, more, keywords }) => ({
        title: `${title} ${choice}`,
        ...(keywords !== undefined && { more: keywords }),
        ...(more !== undefined && { more, weight: EXAMPLE_WEIGHT }),
      }),
    );
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- building the index is slow, and most keystrokes do not change its entries
  }, [app, t, meant, events, words, library]);
  return useMemo(() => find(query).slice(0, MAX_RESULTS), [find, query]);
}

export function CommandPalette(): ReactNode {
  const { t } = useTranslation();
  const [query, setQuery] = useState('');
  const options = useMatchingItems(query).map(({ id, title, choice, keys, go }) => ({
    id,
    label: title,
    detail: choice,
    shortcut: keys,
    onAction: () => {
      closeDialogAndFocusCaption();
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
