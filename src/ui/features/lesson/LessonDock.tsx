/**
 * The lesson player panel beside the stage: progress, the scene's text and navigation. The lesson
 * controller drives the stage.
 */
import { ArrowLeft, RotateCcw, X } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/pageStore';
import { useApp, useTick } from '../../state/context/app';
import { ActButton } from '../actions/ActButton';
import { Press } from '../../components/Press';
import { lessonTexts } from '../../../i18n/en/lesson';
import { addPageTexts } from '../../../i18n/words';
import { RoomLesson } from './RoomLesson';
import { answer, leave, look, makeRoom, toScene } from './conductor';
import { LessonEnd } from './LessonEnd';
import type { Standing } from '../../state/stores/lessonStore';
import { partAt, partsOf } from './partsOf';
import { Prose } from './Prose';
import { PlayOn } from './PlayOn';
import { SceneQuestion } from './SceneQuestion';
import { SceneTask } from './SceneTask';
import './lesson.css';

export { openAddressed } from './addressed';
export { LessonShelf } from './LessonShelf';
export { goOnLearning, openFromShelf, openLessonText } from './shelfWays';

addPageTexts(lessonTexts);

export function LessonDock(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const standing = useStore(stores.lesson, (state) => state.standing);
  const present = useStore(pageStore, (state) => state.present);
  useConductor();
  if (standing === null) return <p className="panel__loading">{t('panel.loading')}</p>;
  return present ? <RoomLesson standing={standing} /> : <Lesson standing={standing} />;
}

/** Notifies the lesson controller of every change to the run. */
function useConductor(): void {
  const app = useApp();
  const tick = useTick();
  const playing = useStore(app.stores.player, (state) => state.playing);
  const opened = useStore(app.stores.player, (state) => state.opened);
  useEffect(() => makeRoom(app), [app, opened]);
  useEffect(() => look(app), [app, tick, playing]);
}

function Lesson({ standing }: { readonly standing: Standing }): ReactNode {
  const app = useApp();
  const root = useFocusOnNext(standing);
  const { loaded, at } = standing;
  const scene = loaded.lesson.scenes[at];
  return (
    <div
      ref={root}
      className="lesson"
      role="group"
      aria-labelledby="lesson-title"
      tabIndex={-1}
      data-terms
      data-end={scene === undefined}
      data-asks={scene?.ask === undefined ? undefined : standing.phase}
      onKeyDown={(event) => press(app, event)}
    >
      <Head standing={standing} />
      {scene === undefined ? (
        <LessonEnd standing={standing} />
      ) : (
        <>
          <div key={at} className="lesson__body" data-scrolls>
            <SceneBody standing={standing} />
          </div>
          <Ways standing={standing} />
        </>
      )}
    </div>
  );
}

/** While the lesson has focus, digit keys choose an answer and arrow keys move between answers. */
function press(app: ReturnType<typeof useApp>, event: KeyboardEvent<HTMLElement>): void {
  const { standing } = app.stores.lesson.getState();
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const options = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-option]')];
  if (standing?.phase !== 'stands' || options.length === 0) return;
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const chosen = Number(event.key) - 1;
  if (step !== undefined) {
    const now = options.findIndex((option) => option === document.activeElement);
    options[(now + step + options.length) % options.length]?.focus();
  } else if (options[chosen] !== undefined) void answer(app, chosen);
  else return;
  event.preventDefault();
}

/** Focuses the next control to use, unless the user is working outside the lesson. */
function useFocusOnNext({ at, phase }: Standing) {
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (phase === 'seen') showFeedback(root.current);
    const { activeElement } = document;
    const isFree =
      activeElement === null ||
      activeElement === document.body ||
      activeElement.matches('.caption') ||
      root.current?.contains(activeElement) === true;
    if (!isFree || phase === 'opens') return;
    const next = root.current?.querySelector<HTMLElement>('[data-option], .button--strong');
    (next ?? root.current)?.focus({ preventScroll: true });
  }, [at, phase]);
  return root;
}

const AIR_PX = 8;

/** If the panel is too short, scrolls the question away to reveal the feedback. */
function showFeedback(root: HTMLElement | null): void {
  const body = root?.querySelector('.lesson__body');
  const feedback = body?.querySelector('[role=status]');
  if (body === null || body === undefined || !feedback) return;
  const [place, said] = [body.getBoundingClientRect(), feedback.getBoundingClientRect()];
  if (said.bottom > place.bottom) body.scrollTop += said.top - place.top - AIR_PX;
}

/** Shows the current section and scene, and the close button. */
function Head({ standing: { loaded, at } }: { readonly standing: Standing }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { scenes, title } = loaded.lesson;
  const part = partAt(scenes, at);
  return (
    <header className="lesson__head">
      <p dir="auto" className="lesson__part">
        {part === '' ? title : part}
      </p>
      {at < scenes.length && (
        <p className="lesson__place">{t('lesson.place', { at: at + 1, of: scenes.length })}</p>
      )}
      <ActButton act="present" iconSize={18} />
      <Press label={t('lesson.close')} icon={X} iconSize={18} onPress={() => leave(app)} />
      <h2 dir="auto" className="lesson__title" id="lesson-title">
        {scenes[at]?.title ?? t('lesson.end')}
      </h2>
      <div className="lesson__way" aria-hidden>
        {partsOf(scenes, at).map((one, index) => (
          <span key={index} style={{ flexGrow: one.scenes }}>
            <span style={{ width: `${(100 * one.gone) / one.scenes}%` }} />
          </span>
        ))}
      </div>
    </header>
  );
}

function SceneBody({ standing }: { readonly standing: Standing }): ReactNode {
  const { t } = useTranslation();
  const { phase, run } = standing;
  if (phase === 'failed') {
    return (
      <p role="alert">
        {t('lesson.failed')} {run?.missing?.why}
      </p>
    );
  }
  // Opening is usually instant, so CSS delays this message.
  if (run === null || phase === 'opens')
    return <p className="lesson__wait">{t('lesson.opening')}</p>;
  const { say, ask, task } = run.scene.scene;
  return (
    <>
      {say !== undefined && (
        <p dir="auto" id="lesson-say">
          <Prose text={run.fill(say)} />
        </p>
      )}
      {ask !== undefined && <SceneQuestion standing={standing} run={run} ask={ask} />}
      {task !== undefined && <SceneTask standing={standing} run={run} task={task} />}
      {ask === undefined && task === undefined && <Watch standing={standing} />}
    </>
  );
}

/** The play button of a scene that has no question or task. */
function Watch({ standing: { phase } }: { readonly standing: Standing }): ReactNode {
  const { t } = useTranslation();
  if (phase === 'seen') return null;
  return <PlayOn label={t(phase === 'stands' ? 'lesson.play' : 'lesson.goOn')} />;
}

/** The Back, Replay and Next buttons, which are always visible. */
function Ways({ standing }: { readonly standing: Standing }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { at, phase, asker, loaded } = standing;
  const isLast = at === loaded.scenes.length - 1;
  const { ask, task } = loaded.lesson.scenes[at] ?? {};
  const isWatched = phase === 'plays' && ask === undefined && task === undefined;
  const isThrough = phase === 'seen' || isWatched;
  const on = isThrough ? (isLast ? 'lesson.finish' : 'lesson.next') : 'lesson.skip';
  // The learner came here either from a question or from the recap after the last scene.
  const wayBack = asker === loaded.scenes.length ? 'lesson.toEnd' : 'lesson.toQuestion';
  return (
    <footer className="lesson__ways">
      {at > 0 && asker === null && (
        <Press
          label={t('lesson.back')}
          icon={ArrowLeft}
          iconSize={18}
          onPress={() => toScene(app, at - 1)}
        >
          {t('lesson.back')}
        </Press>
      )}
      <Press
        label={t('lesson.again')}
        icon={RotateCcw}
        iconSize={18}
        onPress={() => toScene(app, at, asker)}
      >
        {t('lesson.againShort')}
      </Press>
      <span className="lesson__on">
        {asker === null ? (
          <Press
            className={phase === 'seen' ? 'button--strong' : 'button--outlined'}
            label={t(on)}
            onPress={() => toScene(app, at + 1)}
          >
            {t(on)}
          </Press>
        ) : (
          <Press className="button--strong" label={t(wayBack)} onPress={() => toScene(app, asker)}>
            {t(wayBack)}
          </Press>
        )}
      </span>
    </footer>
  );
}
