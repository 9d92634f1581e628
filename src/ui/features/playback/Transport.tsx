/**
 * The playback bar: time controls, speed, the message filter and tools. The frame loop updates the
 * clock, and React renders only the slow-changing state.
 */
import { Pause, Play } from 'lucide-react';
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { Suspense, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { NAMESPACE } from '../../../narration/words';
import { notify } from '../../state/stores/noticeStore';
import type { ViewState } from '../../state/stores/viewStore';
import { shortcut } from '../../state/actions/pageActs';
import { useApp, useTick } from '../../state/context/app';
import { clock, number } from '../../../i18n/format';
import { canHeal } from '../../state/player/interventions';
import { readablePace } from '../../state/player/pace';
import { showTimeSheet } from '../../state/stores/timeStore';
import { ActButton } from '../actions/ActButton';
import { ErrorBoundary, useFail } from '../../components/ErrorBoundary';
import { lazyPart } from '../../components/lazyPart';
import { Press } from '../../components/Press';

export const loadTimeSheet = () => import('./TimeSheet');
export const TimeSheet = lazyPart(async () => (await loadTimeSheet()).TimeSheet);

export function Transport(): ReactNode {
  return (
    <div className="transport">
      <Clock />
      <TimeButtons />
      <PaceButtons />
      <MessagesChoice />
      <Tools />
      <Sheets />
    </div>
  );
}

function Sheets(): ReactNode {
  const { stores } = useApp();
  const sheet = useStore(stores.time, (state) => state.sheet);
  if (sheet === null) return null;
  return (
    <ErrorBoundary instead={() => <SheetFailed />}>
      <Suspense fallback={null}>
        <TimeSheet open={sheet} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** Reports that a dialog failed to load or render, and closes it. */
function SheetFailed(): ReactNode {
  const { stores } = useApp();
  useEffect(() => {
    notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
    stores.time.setState({ sheet: null });
  }, [stores]);
  return null;
}

/**
 * Shows the virtual time and the event count, both updated by the frame loop. Clicking opens the Go
 * to dialog.
 */
export function Clock(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, frames, stores } = useApp();
  const fail = useFail();
  const time = useRef<HTMLSpanElement>(null);
  const count = useRef<HTMLSpanElement>(null);
  const isOpen = useStore(stores.time, (state) => state.sheet === 'go');
  const { language } = i18n;
  const keys = shortcut('goTo');
  useEffect(() => {
    let lastUs = -1;
    let lastEvent = -1;
    return frames.on(
      'picture',
      () => {
        const { us, event } = session.playhead;
        if (us !== lastUs && time.current !== null) {
          time.current.textContent = clock(us, language);
          lastUs = us;
        }
        if (event !== lastEvent && count.current !== null) {
          count.current.textContent = t('time.event', { event: number(event, 0, language) });
          lastEvent = event;
        }
      },
      fail,
    );
  }, [session, frames, language, t, fail]);
  return (
    <button
      type="button"
      className="button transport__clock"
      aria-haspopup="dialog"
      aria-expanded={isOpen}
      aria-keyshortcuts={keys.aria}
      aria-description={t('button.goTo')}
      data-tip={`${t('button.goTo')} (${keys.shown})`}
      onClick={() => showTimeSheet(stores.time, 'go')}
    >
      <span>
        <span className="visually-hidden">{t('time.clock')}</span>
        <span ref={time} className="mono" data-clock />
      </span>
      <span ref={count} className="transport__event" />
    </button>
  );
}

export function TimeButtons(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const loops = useStore(stores.time, ({ loop }) => loop.fromUs !== null && loop.toUs !== null);
  return (
    <div className="transport__group transport__time" role="group" aria-label={t('time.controls')}>
      <ActButton act="beatBack" />
      <ActButton act="eventBack" />
      <ActButton
        act="toggle"
        className="button--strong button--play"
        label={t(playing ? 'time.pause' : 'time.play')}
        word={t(playing ? 'time.pause' : 'time.play')}
        icon={playing ? Pause : Play}
        {...((playing || loops) && { reason: null })}
      />
      <ActButton act="eventForward" />
      <ActButton act="beatForward" />
      <ActButton act="nextReign" />
    </div>
  );
}

export function PaceButtons(): ReactNode {
  const { stores } = useApp();
  const { t, i18n } = useTranslation();
  const pace = useStore(stores.player, (state) => state.pace);
  const auto = useStore(stores.player, (state) => state.auto);
  const behind = useStore(stores.player, (state) => state.behind);
  const playing = useStore(stores.player, (state) => state.playing);
  const computing = useStore(stores.player, (state) => state.computing);
  const isAuto = pace === 'auto';
  const written = number(readablePace(isAuto ? auto.msPerSecond : pace), 0, i18n.language);
  // The reason for the current speed applies only during playback. When paused, Auto mode describes
  // what it would do.
  const running = behind ? t('pace.behind') : isAuto ? t(auto.why, { ns: NAMESPACE }) : '';
  const said = playing ? running : isAuto ? t('pace.autoRests') : '';
  const why = computing === null ? said : t('pace.computing', { percent: computing });
  return (
    <div className="transport__group transport__pace" role="group" aria-label={t('pace.group')}>
      <ActButton act="slower" />
      <span className="pace" title={t('pace.perSecond', { pace: written })}>
        <span key={written} className="pace__figure">
          {t('pace.shortPerSecond', { pace: written })}
        </span>
        <span key={why} className="pace__why">
          {why}
        </span>
      </span>
      <ActButton act="faster" />
      <ActButton act="autoPace" named tip={t('pace.autoTip')} pressed={isAuto} />
    </div>
  );
}

/** Summarizes the messages in flight by how they are drawn, omitting zero counts. */
function messageCount(t: TFunction, { shown, quiet, ticks }: ViewState['counts']): string {
  const parts = [
    shown > 0 ? t('messages.shown', { count: shown }) : '',
    ticks > 0 ? t('messages.ticks', { count: ticks }) : '',
    quiet > ticks ? t('messages.hidden', { count: quiet - ticks }) : '',
  ].filter((part) => part !== '');
  return parts.length === 0 ? t('messages.none') : t('messages.count', { parts: parts.join(', ') });
}

/** Written directly to the DOM, so that it changes in the same frame as the messages that it counts. */
function MessageCount(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const element = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const write = ({ counts }: ViewState): void => {
      if (element.current !== null) element.current.textContent = messageCount(t, counts);
    };
    write(stores.view.getState());
    return stores.view.subscribe(write);
  }, [stores, t]);
  return <span ref={element} className="transport__count" />;
}

export function MessagesChoice(): ReactNode {
  const { frames, stores } = useApp();
  const { t } = useTranslation();
  const messages = useStore(stores.view, (state) => state.messages);
  const choose = (next: 'focus' | 'all') => (): void => {
    stores.view.setState({ messages: next });
    frames.invalidate();
  };
  return (
    <div
      className="transport__group transport__messages"
      role="group"
      aria-label={t('messages.group')}
    >
      <span className="segments">
        <Press
          label={t('messages.focus')}
          tip={t('messages.focusTip')}
          pressed={messages === 'focus'}
          onPress={choose('focus')}
        >
          {t('messages.focus')}
        </Press>
        <Press
          label={t('messages.all')}
          tip={t('messages.allTip')}
          pressed={messages === 'all'}
          onPress={choose('all')}
        >
          {t('messages.all')}
        </Press>
      </span>
      <MessageCount />
    </div>
  );
}

function Tools(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const tool = useStore(stores.tool, (state) => state.tool);
  useTick();
  return (
    <div className="transport__group transport__tools" role="group" aria-label={t('tools.group')}>
      <span className="transport__heal">
        {canHeal(session) && (
          <ActButton act="heal" named className="button--outlined" iconSize={18} />
        )}
      </span>
      <StopsButton />
      <SeatButton />
      <ActButton
        act="knife"
        named
        className="transport__knife"
        tip={t('tools.knifeTip')}
        iconSize={18}
        pressed={tool === 'knife'}
      />
      <ActButton act="undo" />
      <ActButton act="redo" />
    </div>
  );
}

/** Opens the breakpoints and loop dialog. Highlighted while either is active. */
function StopsButton(): ReactNode {
  const { stores } = useApp();
  const isOpen = useStore(stores.time, (state) => state.sheet === 'stops');
  const isSet = useStore(stores.time, ({ gate, loop }) => gate !== null || loop.fromUs !== null);
  return (
    <ActButton
      act="stops"
      className={isSet ? 'transport__stops transport__stops--set' : 'transport__stops'}
      expanded={isOpen}
    />
  );
}

/**
 * Starts a hold so that the user picks the next event, reopens the list of choices, or ends the
 * hold.
 */
export function SeatButton({ words = false }: { readonly words?: boolean }): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const panel = useStore(stores.view, (state) => state.panel);
  useTick();
  const held = session.world.holding.length > 0;
  const label = t(
    held ? (panel === 'choosing' ? 'choosing.leave' : 'choosing.show') : 'choosing.take',
  );
  return (
    <ActButton
      act="hold"
      named={words}
      className={words ? '' : 'transport__seat'}
      label={label}
      pressed={held}
    />
  );
}
