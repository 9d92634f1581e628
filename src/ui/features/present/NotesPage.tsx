/**
 * The presenter's window: notes, the correct answer, what the next click will do, and the controls.
 * It runs no simulation. All data comes from the audience window.
 */
import { Check, ChevronLeft, ChevronRight, MonitorOff, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { StrictMode, useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { Press } from '../../components/Press';
import { presentTexts } from '../../../i18n/en/present';
import { timeWords } from './timeWords';
import { addPageTexts } from '../../../i18n/words';
import { strongParts } from '../lesson/strongParts';
import { hearClicks } from './clicks';
import { LOOKS } from './looks';
import { ROOM_ACTS } from './roomActs';
import type { Notes, Order } from './notes';
import { NOTES_KEY, openChannel, say } from './notes';
import './notes.css';

addPageTexts(presentTexts);

type Tell = (order: Order) => void;

export function showNotesPage(root: HTMLElement): void {
  const id = new URLSearchParams(window.location.search).get(NOTES_KEY) ?? '';
  createRoot(root).render(
    <StrictMode>
      <NotesPage id={id} />
    </StrictMode>,
  );
}

interface Heard {
  readonly notes: Notes | null;
  readonly isGone: boolean;
}

/** Returns the latest state from the audience window and a function that sends it requests. */
function useRoom(id: string): readonly [Heard, Tell] {
  const [heard, setHeard] = useState<Heard>({ notes: null, isGone: false });
  const [tell, setTell] = useState<Tell>(() => () => undefined);
  useEffect(() => {
    const channel = openChannel(id, (said) => {
      if ('notes' in said) setHeard({ notes: said.notes, isGone: false });
      else if ('gone' in said) setHeard(({ notes }) => ({ notes, isGone: true }));
    });
    const order: Tell = (one) => say(channel, { order: one });
    setTell(() => order);
    order({ do: 'hello' });
    const stop = hearClicks((click) => {
      order({ do: 'click', click });
      return true;
    });
    return () => {
      stop();
      channel.close();
    };
  }, [id]);
  return [heard, tell];
}

function NotesPage({ id }: { readonly id: string }): ReactNode {
  const { t } = useTranslation();
  const [{ notes, isGone }, tell] = useRoom(id);
  useEffect(() => {
    document.title = `${t('notes.window')}: ${notes?.title ?? t('app.name')}`;
  }, [t, notes?.title]);
  if (notes === null) {
    return (
      <main className="notes notes--waiting">
        <p role="status">{t('notes.waiting')}</p>
      </main>
    );
  }
  return (
    <div className="notes" data-single={notes.scenes.length === 0}>
      <Head notes={notes} />
      <main className="notes__main">
        {isGone && (
          <p className="notes__gone" role="alert">
            {t('notes.gone')}
          </p>
        )}
        <Scene notes={notes} />
      </main>
      {notes.scenes.length > 0 && <Scenes notes={notes} tell={tell} />}
      <Ways notes={notes} tell={tell} />
    </div>
  );
}

/** Shows the position in the lesson, the elapsed time and the time of day. */
function Head({ notes: { title, scenes, at, startedMs } }: { readonly notes: Notes }): ReactNode {
  const { t, i18n } = useTranslation();
  const [nowMs, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNow(Date.now()), 1000);
    return () => window.clearInterval(timer);
  }, []);
  const place =
    at < scenes.length
      ? t('notes.place', { at: at + 1, of: scenes.length })
      : scenes.length > 0
        ? t('notes.end')
        : '';
  const { clock, since } = timeWords(nowMs, startedMs, i18n.language);
  return (
    <header className="notes__head">
      <p dir="auto" className="notes__lesson">
        {title}
      </p>
      <p>{place}</p>
      <p>
        <span className="notes__label">{t('notes.since')}</span> <strong>{since}</strong>
      </p>
      <p>
        <span className="notes__label">{t('notes.clock')}</span> <strong>{clock}</strong>
      </p>
    </header>
  );
}

function Scene({ notes: { title, scenes, at, notes, ask, task } }: { readonly notes: Notes }) {
  const { t } = useTranslation();
  const isRun = scenes.length === 0;
  const none = isRun ? 'notes.noneOfRun' : 'notes.none';
  return (
    <>
      <h1 dir="auto">{scenes[at] ?? (isRun ? title : t('notes.end'))}</h1>
      {at < scenes.length || isRun ? (
        notes === '' ? (
          <p className="notes__label">{t(none)}</p>
        ) : (
          <p dir="auto" className="notes__notes">
            <Strong text={notes} />
          </p>
        )
      ) : null}
      {ask !== null && (
        <section aria-label={t('notes.ask')}>
          <h2 dir="auto">
            <Strong text={ask.text} />
          </h2>
          <ol className="notes__options">
            {ask.options.map(({ text, because, right }, index) => (
              <li key={index} data-right={right}>
                {right ? <Check size={20} aria-hidden /> : <span aria-hidden>{index + 1}</span>}
                <div>
                  <p dir="auto">
                    {right && (
                      <span className="visually-hidden" dir="ltr">
                        {t('notes.right')}{' '}
                      </span>
                    )}
                    <Strong text={text} />
                  </p>
                  <p dir="auto" className="notes__because">
                    <Strong text={because} />
                  </p>
                </div>
              </li>
            ))}
          </ol>
        </section>
      )}
      {task !== null && (
        <section aria-label={t('notes.task')}>
          <h2 dir="auto">
            <Strong text={task.text} />
          </h2>
          {task.hint !== '' && <p>{t('notes.hint', { hint: task.hint })}</p>}
        </section>
      )}
    </>
  );
}

/**
 * Renders lesson text with bold markup. Glossary terms are only available in the audience window.
 */
function Strong({ text }: { readonly text: string }): ReactNode {
  return strongParts(text).map(({ text: part, strong }, index) =>
    strong ? <strong key={index}>{part}</strong> : part,
  );
}

interface WaysProps {
  readonly notes: Notes;
  readonly tell: Tell;
}

/** Jumps to any scene. The audience sees only the scene, not this list. */
function Scenes({ notes: { scenes, at }, tell }: WaysProps): ReactNode {
  const { t } = useTranslation();
  return (
    <nav className="notes__scenes" aria-label={t('notes.scenes')}>
      <ol>
        {scenes.map((title, index) => (
          <li key={title}>
            <button
              dir="auto"
              type="button"
              aria-current={index === at ? 'step' : undefined}
              ref={index === at ? showInList : undefined}
              onClick={() => tell({ do: 'scene', at: index })}
            >
              <span aria-hidden>{index + 1}</span>
              {title}
            </button>
          </li>
        ))}
      </ol>
    </nav>
  );
}

function showInList(one: HTMLElement | null): void {
  one?.scrollIntoView({ block: 'nearest' });
}

/** Shows what the next click will do, and the presentation controls. */
function Ways({ notes, tell }: WaysProps): ReactNode {
  const { t } = useTranslation();
  const { next, dark, look, playing, scenes, at, blocked } = notes;
  const following = scenes[at + 1];
  const will = t(`notes.next.${dark ? 'light' : next}`, { title: following ?? '' });
  const click = (one: Extract<Order, { do: 'click' }>['click']) => (): void =>
    tell({ do: 'click', click: one });
  return (
    <footer className="notes__ways">
      <p className="notes__next" role="status">
        <span className="notes__label">{t('notes.next')}</span> {will}
      </p>
      {next !== 'scene' && following !== undefined && (
        <p>
          <span className="notes__label">{t('notes.following')}</span> {following}
        </p>
      )}
      <div className="notes__row">
        <Press
          className="button--outlined"
          label={t('present.back')}
          icon={ChevronLeft}
          onPress={click('back')}
        >
          {t('present.back')}
        </Press>
        <Press
          className="button--strong notes__on"
          label={t('present.on')}
          icon={ChevronRight}
          onPress={click('on')}
        >
          {t('present.on')}
        </Press>
        <Press
          label={t(playing ? 'time.pause' : 'time.play')}
          icon={playing ? Pause : Play}
          onPress={click('pause')}
        />
        <Press
          label={t('present.black')}
          icon={MonitorOff}
          pressed={dark}
          onPress={click('dark')}
        />
        {LOOKS.map(({ id, icon, label }) => (
          <Press
            key={id}
            label={t('notes.look', { what: t(label) })}
            icon={icon}
            pressed={look === id}
            onPress={() => tell({ do: 'look', look: id })}
          />
        ))}
        <div className="notes__acts" role="group" aria-label={t('notes.acts')}>
          {ROOM_ACTS.map(({ id, icon }) => {
            const why = blocked[id];
            return (
              <Press
                key={id}
                className="button--outlined"
                label={t(`present.${id}`)}
                icon={icon}
                iconSize={18}
                reason={why === null ? null : t(why)}
                onPress={() => tell({ do: 'act', act: id })}
              >
                {t(`present.${id}`)}
              </Press>
            );
          })}
        </div>
      </div>
      <p className="notes__label">{t('notes.keys')}</p>
    </footer>
  );
}
