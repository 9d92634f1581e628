/**
 * The palette: type what you want done, choose it. A list under a field; arrow keys move, Enter does
 * the marked line, a click any line. Fed by the two lists of acts, the lessons and the library.
 */
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useId, useMemo, useRef, useState } from 'react';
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
import '../actions/acts.css';

/** Lines shown at once. */
const MOST = 60;
/** What can be done to this run stands before another run that fits as well. */
const EXAMPLE_WEIGHT = 0.3;
/** Actions whose label takes the target as its object (“Crash n3”). The rest read “n3: Power loss”. */
const TRANSITIVE_ACTS = new Set(['crash', 'restart', 'pause', 'resume', 'cutOff', 'drop', 'copy']);

interface Line {
  readonly id: string;
  readonly title: string;
  readonly choice: string;
  /** Its keys; empty: none. */
  readonly keys: string;
  /** What else it is found by; only scenarios and lessons have it. */
  readonly more?: string;
  /** Synonyms that find a command but are not shown. */
  readonly keywords?: string | undefined;
  readonly go: () => void;
}

/** The lessons of the shelf, by name. */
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

/** Everything that fits what was typed, the best first. */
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

const STEPS: { readonly [key: string]: number } = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 8,
  PageUp: -8,
};

export function Palette(): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [typed, setTyped] = useState('');
  const [at, setAt] = useState(0);
  const lines = useLines(typed);
  const marked = Math.min(at, lines.length - 1);
  const go = (line: Line | undefined): void => {
    if (line === undefined) return;
    leaveSheet();
    line.go();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (event.key === 'Enter') go(lines[marked]);
    else if (step !== undefined) {
      setAt(Math.max(0, Math.min(lines.length - 1, marked + step)));
    } else return;
    event.preventDefault();
  };
  return (
    <div className="palette">
      <input
        className="field palette__field"
        role="combobox"
        aria-label={t('palette.field')}
        aria-expanded
        aria-controls={`${id}-list`}
        aria-autocomplete="list"
        {...(lines.length > 0 && { 'aria-activedescendant': `${id}-${marked}` })}
        autoFocus
        autoComplete="off"
        spellCheck={false}
        placeholder={t('palette.hint')}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value);
          setAt(0);
        }}
        onKeyDown={onKeyDown}
      />
      <Lines id={id} lines={lines} marked={marked} onMark={setAt} onGo={go} />
      <p className="visually-hidden" role="status">
        {t('palette.count', { count: lines.length })}
      </p>
      {lines.length === 0 && <p className="palette__none">{t('palette.none')}</p>}
    </div>
  );
}

interface LinesProps {
  readonly id: string;
  readonly lines: readonly Line[];
  readonly marked: number;
  readonly onMark: (index: number) => void;
  readonly onGo: (line: Line) => void;
}

/** The list under the field. The focus stays in the field; the marked line is named by it. */
function Lines({ id, lines, marked, onMark, onGo }: LinesProps): ReactNode {
  const { t } = useTranslation();
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    list.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [marked, lines]);
  return (
    <ul
      ref={list}
      id={`${id}-list`}
      className="palette__list"
      role="listbox"
      aria-label={t('palette.list')}
      tabIndex={-1}
    >
      {lines.map((line, index) => (
        <li
          key={line.id}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === marked}
          className="palette__line"
          onPointerMove={() => onMark(index)}
          onClick={() => onGo(line)}
        >
          <span>
            {line.title}{' '}
            {line.choice !== '' && <span className="palette__choice">{line.choice}</span>}
          </span>
          {line.keys !== '' && <kbd aria-hidden>{line.keys}</kbd>}
        </li>
      ))}
    </ul>
  );
}
