/**
 * Presentation mode shows the cluster or a lesson enlarged for an audience, in fullscreen where
 * allowed. Keyboard shortcuts and clickers work, and the toolbar appears only while the pointer
 * moves.
 */
import { ChevronLeft, ChevronRight, Minimize, NotebookText, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { useApp, useTick } from '../../state/context/app';
import { ActButton } from '../actions/ActButton';
import { Press } from '../../components/Press';
import { presentTexts } from '../../../i18n/en/present';
import { addPageTexts } from '../../../i18n/words';
import { shortcutOf } from '../../lib/keys';
import { hasPlace } from '../../state/stores/lessonStore';
import { atEnd } from '../../state/player/end';
import type { Stores } from '../../state/stores/stores';
import type { Click } from './clicks';
import { hearClicks } from './clicks';
import { doClick } from './doClick';
import { noteWhenLeaving } from './again';
import { showNotes } from './shareNotes';
import { LOOKS, lookNow, turnLook } from './looks';
import { goBack, goOn } from './presenter';
import { ROOM_ACTS, blockedNow, doInRoom } from './roomActs';
import { roomStore } from './roomStore';
import { enlarge, fillScreen, leaveScreen, watchScreen } from './screen';
import './present.css';

export { presentAgain } from './again';

addPageTexts(presentTexts);

/** The pointer and toolbar are hidden after this much wall-clock time without movement. */
const REST_MS = 3000;

export function togglePresent(stores: Stores): void {
  const present = !pageStore.getState().present;
  stores.view.setState({ panel: null, timeline: false });
  pageStore.setState({ present, ...(present && { dialog: null }) });
  roomStore.setState({ dark: false });
  void (present ? fillScreen() : leaveScreen());
}

/** Opens the presenter's window, or brings it to the front. */
export function openNotes(app: App): void {
  noteWhenLeaving(app);
  showNotes(app);
}

/**
 * Clicker keys drive a lesson. For a plain run they fall through to the global shortcuts, which
 * handle them too.
 */
function takeClick(app: App, click: Click): boolean {
  const { stores } = app;
  const { tool, moving } = stores.tool.getState();
  if (pageStore.getState().dialog !== null) return false;
  if (click === 'dark' && !pageStore.getState().singleKeys) return false;
  const isDriven = hasPlace(stores.lesson.getState()) || roomStore.getState().dark;
  // While the Partition tool is active or a node is being moved, the arrow keys and Enter control
  // that instead.
  const isFree = tool !== 'knife' && moving === null;
  if (click !== 'dark' && click !== 'start' && !(isDriven && isFree)) return false;
  if (click !== 'start') doClick(app, click);
  return true;
}

function usePresenting(): void {
  const app = useApp();
  useEffect(() => {
    const { stores } = app;
    noteWhenLeaving(app);
    const left = (): void => pageStore.setState({ present: false });
    const stops = [enlarge(), watchScreen(left), hearClicks((click) => takeClick(app, click))];
    return () => {
      for (const stop of stops) stop();
      startAgainByClicker(stores);
    };
  }, [app]);
}

/**
 * Clickers use one key to start and end a slide show, so that key also resumes a lesson that it
 * exited.
 */
function startAgainByClicker(stores: Stores): void {
  const stop = hearClicks((click) => {
    const isLeft = stores.lesson.getState().standing !== null && !pageStore.getState().present;
    if (!isLeft) stop();
    if (!isLeft || click !== 'start') return false;
    stop();
    togglePresent(stores);
    return true;
  });
}

function useRest(): void {
  useEffect(() => {
    const { dataset } = document.documentElement;
    let timer = 0;
    const rest = (): void => {
      dataset['resting'] = '';
    };
    const wake = (): void => {
      delete dataset['resting'];
      window.clearTimeout(timer);
      timer = window.setTimeout(rest, REST_MS);
    };
    wake();
    const moves = ['pointermove', 'pointerdown'] as const;
    for (const move of moves) document.addEventListener(move, wake);
    return () => {
      window.clearTimeout(timer);
      for (const move of moves) document.removeEventListener(move, wake);
      delete dataset['resting'];
    };
  }, []);
}

export function PresentBar(): ReactNode {
  const { t } = useTranslation();
  const dark = useStore(roomStore, (state) => state.dark);
  usePresenting();
  useRest();
  return (
    <>
      <Cue />
      <header className="present-bar">
        <h1 className="visually-hidden">{t('app.name')}</h1>
        <div className="present-bar__buttons" role="toolbar" aria-label={t('present.bar')}>
          <Steps />
          <Acts />
          <Looks />
          <ActButton act="scenarios" />
          <ActButton act="notes" icon={NotebookText} />
          <ActButton act="present" label={t('present.leave')} icon={Minimize} />
        </div>
        {dark && <div className="present-dark" role="status" aria-label={t('present.dark')} />}
      </header>
    </>
  );
}

/**
 * Replaces the hidden toolbar with the scenario's name and a "paused" hint. Lessons show their own
 * status.
 */
function Cue(): ReactNode {
  const { session, stores } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const inLesson = useStore(stores.lesson, hasPlace);
  useTick();
  if (inLesson) return null;
  return (
    <p className="present-cue" aria-hidden="true">
      <b dir="auto">{session.scenario.name}</b>
      {!playing && !atEnd(session) && <span>{t('present.paused')}</span>}
    </p>
  );
}

function Steps(): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const playing = useStore(app.stores.player, (state) => state.playing);
  return (
    <>
      <Press
        label={t('present.back')}
        icon={ChevronLeft}
        shortcut={shortcutOf({ keys: ['PageUp'] })}
        onPress={() => goBack(app)}
      />
      <ActButton
        act="toggle"
        label={t(playing ? 'time.pause' : 'time.play')}
        icon={playing ? Pause : Play}
        reason={null}
      />
      <Press
        label={t('present.on')}
        icon={ChevronRight}
        shortcut={shortcutOf({ keys: ['PageDown'] })}
        onPress={() => void goOn(app)}
      />
    </>
  );
}

/** Buttons that crash the leader, partition the network or heal it. */
function Acts(): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  useTick();
  return (
    <span className="present-bar__group">
      {ROOM_ACTS.map((act) => {
        const why = blockedNow(app, act);
        return (
          <Press
            key={act.id}
            label={t(`present.${act.id}`)}
            icon={act.icon}
            reason={why === null ? null : t(why)}
            onPress={() => doInRoom(app, act.id)}
          />
        );
      })}
    </span>
  );
}

function Looks(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const now = useStore(stores.view, () => lookNow(stores));
  return (
    <span className="present-bar__group">
      {LOOKS.map(({ id, icon, label }) => (
        <Press
          key={id}
          label={t(label)}
          icon={icon}
          pressed={now === id}
          onPress={() => turnLook(stores, id)}
        />
      ))}
    </span>
  );
}
