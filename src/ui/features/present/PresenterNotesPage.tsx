/**
 * The presenter's window: notes, the correct answer, what the next click will do, and the controls.
 * It runs no simulation. All data comes from the audience window.
 */
import { Check, ChevronLeft, ChevronRight, ListTree, MonitorOff, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { StrictMode, useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { getOptionLetter } from '../../../lessons/answerOptionLetters';
import { Button } from '../../components/Button';
import { presentationModeTexts } from '../../../i18n/en/teach/presentationMode';
import { formatPresenterClock } from './formatPresenterClock';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { splitBoldText } from '../../../lessons/splitBoldText';
import { listenForClickerKeys } from './clickerKeys';
import { PRESENTER_FAULT_ACTIONS } from './presenterFaultActions';
import type { PresenterNotes, PresenterRequest } from './presenterChannel';
import { NOTES_URL_PARAM } from './notesWindow';
import { openPresenterChannel, postPresenterMessage } from './presenterChannel';
import '../../components/listRow.css';
import './presenterNotes.css';

registerUiTranslations(presentationModeTexts);

type SendRequest = (order: PresenterRequest) => void;

export function renderPresenterNotesPage(root: HTMLElement): void {
  const id = new URLSearchParams(window.location.search).get(NOTES_URL_PARAM) ?? '';
  createRoot(root).render(
    <StrictMode>
      <PresenterNotesPage id={id} />
    </StrictMode>,
  );
}

interface ReceivedState {
  readonly notes: PresenterNotes | null;
  readonly isGone: boolean;
}

/** Returns the latest state from the audience window and a function that sends it requests. */
function useAudienceWindow(id: string): readonly [ReceivedState, SendRequest] {
  const [received, setReceived] = useState<ReceivedState>({ notes: null, isGone: false });
  const [send, setSend] = useState<SendRequest>(() => () => undefined);
  useEffect(() => {
    const channel = openPresenterChannel(id, (message) => {
      if ('notes' in message) setReceived({ notes: message.notes, isGone: false });
      else if ('gone' in message) setReceived(({ notes }) => ({ notes, isGone: true }));
    });
    const order: SendRequest = (one) => postPresenterMessage(channel, { order: one });
    setSend(() => order);
    order({ do: 'hello' });
    const stop = listenForClickerKeys((click) => {
      order({ do: 'click', click });
      return true;
    });
    return () => {
      stop();
      channel.close();
    };
  }, [id]);
  return [received, send];
}

function PresenterNotesPage({ id }: { readonly id: string }): ReactNode {
  const { t } = useTranslation();
  const [{ notes, isGone }, send] = useAudienceWindow(id);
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
      <NotesHeader notes={notes} />
      <main className="notes__main">
        {isGone && (
          <p className="callout strong" role="alert">
            {t('notes.gone')}
          </p>
        )}
        <SceneNotes notes={notes} />
      </main>
      {notes.scenes.length > 0 && <SceneNavigation notes={notes} send={send} />}
      <PresenterControls notes={notes} send={send} />
    </div>
  );
}

/** Shows the position in the lesson, the elapsed time and the time of day. */
function NotesHeader({
  notes: { title, scenes, at, startedMs },
}: {
  readonly notes: PresenterNotes;
}): ReactNode {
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
  const { clock, since } = formatPresenterClock(nowMs, startedMs, i18n.language);
  return (
    <header className="row notes__head">
      <p dir="auto" className="notes__lesson">
        {title}
      </p>
      <p>{place}</p>
      <p>
        <span className="note">{t('notes.since')}</span> <strong>{since}</strong>
      </p>
      <p>
        <span className="note">{t('notes.clock')}</span> <strong>{clock}</strong>
      </p>
    </header>
  );
}

function SceneNotes({
  notes: { title, scenes, at, notes, fullText, ask, task },
}: {
  readonly notes: PresenterNotes;
}) {
  const { t } = useTranslation();
  const isRun = scenes.length === 0;
  const none = isRun ? 'notes.noneOfRun' : 'notes.none';
  return (
    <>
      <h1 dir="auto">{scenes[at] ?? (isRun ? title : t('notes.end'))}</h1>
      {at < scenes.length || isRun ? (
        notes === '' ? (
          <p className="note">{t(none)}</p>
        ) : (
          <p dir="auto" className="notes__notes">
            <BoldText text={notes} />
          </p>
        )
      ) : null}
      {fullText.length > 0 && (
        <section aria-label={t('notes.fullText')}>
          <h2>{t('notes.fullText')}</h2>
          {fullText.map((text, index) => (
            <p dir="auto" key={index}>
              <BoldText text={text} />
            </p>
          ))}
        </section>
      )}
      {ask !== null && (
        <section aria-label={t('notes.ask')}>
          <h2 dir="auto">
            <BoldText text={ask.text} />
          </h2>
          <ol className="stack stack--loose notes__options">
            {ask.options.map(({ text, because, right }, index) => (
              <li key={index} data-right={right}>
                <span aria-hidden>
                  {getOptionLetter(index)}
                  {right && <Check size={20} />}
                </span>
                <div>
                  <p dir="auto">
                    {right && (
                      <span className="visually-hidden" dir="ltr">
                        {t('notes.right')}{' '}
                      </span>
                    )}
                    <BoldText text={text} />
                  </p>
                  <p dir="auto" className="notes__because">
                    <BoldText text={because} />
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
            <BoldText text={task.text} />
          </h2>
          {task.hint !== '' && <p>{t('notes.hint', { hint: task.hint })}</p>}
          {task.done !== '' && (
            <p dir="auto">
              <BoldText text={task.done} />
            </p>
          )}
        </section>
      )}
    </>
  );
}

/**
 * Renders lesson text with bold markup. Glossary terms are only available in the audience window.
 */
function BoldText({ text }: { readonly text: string }): ReactNode {
  return splitBoldText(text).map(({ text: part, strong }, index) =>
    strong ? <strong key={index}>{part}</strong> : part,
  );
}

interface ControlsProps {
  readonly notes: PresenterNotes;
  readonly send: SendRequest;
}

/** Lets the presenter jump to any lesson scene. The audience does not see this list. */
function SceneNavigation({ notes: { scenes, sections, at }, send }: ControlsProps): ReactNode {
  const { t } = useTranslation();
  return (
    <nav className="notes__scenes" aria-label={t('notes.scenes')}>
      {sections.map(({ title, indexes }) => (
        <section key={indexes[0]}>
          {title !== '' && <h2 dir="auto">{title}</h2>}
          <ol start={indexes[0]! + 1}>
            {indexes.map((index) => (
              <li key={index}>
                <button
                  dir="auto"
                  type="button"
                  className="list-row"
                  aria-current={index === at ? 'step' : undefined}
                  ref={index === at ? showInList : undefined}
                  onClick={() => send({ do: 'scene', at: index })}
                >
                  <span aria-hidden>{index + 1}</span>
                  {scenes[index]}
                </button>
              </li>
            ))}
          </ol>
        </section>
      ))}
    </nav>
  );
}

function showInList(one: HTMLElement | null): void {
  one?.scrollIntoView({ block: 'nearest' });
}

/** Shows what the next click will do, and the presentation controls. */
function PresenterControls({ notes, send }: ControlsProps): ReactNode {
  const { t } = useTranslation();
  const { next, dark, showsSteps, playing, scenes, at, blocked } = notes;
  const following = scenes[at + 1];
  const nextActionLabel = t(`notes.next.${dark ? 'light' : next}`, { title: following ?? '' });
  const click = (one: Extract<PresenterRequest, { do: 'click' }>['click']) => (): void =>
    send({ do: 'click', click: one });
  return (
    <footer className="stack notes__ways">
      <p className="strong" role="status">
        <span className="note">{t('notes.next')}</span> {nextActionLabel}
      </p>
      {next !== 'scene' && following !== undefined && (
        <p className="muted">
          <span className="note">{t('notes.following')}</span> {following}
        </p>
      )}
      <div className="row notes__row">
        {notes.returnLabel !== null && (
          <Button variant="outlined" onPress={click('return')}>
            {notes.returnLabel}
          </Button>
        )}
        <Button variant="outlined" icon={ChevronLeft} onPress={click('back')}>
          {t('present.back')}
        </Button>
        <Button variant="primary" className="notes__on" icon={ChevronRight} onPress={click('on')}>
          {t('present.on')}
        </Button>
        <Button
          label={t(playing ? 'time.pause' : 'time.play')}
          icon={playing ? Pause : Play}
          onPress={click('pause')}
        />
        <Button
          label={t('present.black')}
          icon={MonitorOff}
          pressed={dark}
          onPress={click('dark')}
        />
        <Button
          label={t('notes.steps')}
          icon={ListTree}
          pressed={showsSteps}
          onPress={() => send({ do: 'steps' })}
        />
        <div className="row notes__acts" role="group" aria-label={t('notes.acts')}>
          {PRESENTER_FAULT_ACTIONS.map(({ id, icon }) => {
            const why = blocked[id];
            if (why === undefined) return null;
            return (
              <Button
                key={id}
                variant="outlined"
                icon={icon}
                disabledReason={why === null ? null : t(why)}
                onPress={() => send({ do: 'act', act: id })}
              >
                {t(`present.${id}`)}
              </Button>
            );
          })}
        </div>
      </div>
      <p className="note">{t('notes.keys')}</p>
    </footer>
  );
}
