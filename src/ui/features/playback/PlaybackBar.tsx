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
import { NARRATION_NAMESPACE } from '../../../narration/phraseFormat';
import { notify } from '../../state/stores/noticeStore';
import type { ViewState } from '../../state/stores/viewStore';
import { getActionShortcut } from '../../state/actions/pageActions';
import { useApp, useSessionTick } from '../../state/context/app';
import { formatClock, formatNumber } from '../../../i18n/format';
import { canHealNetwork } from '../../state/player/quickActions';
import { roundSpeedForDisplay } from '../../state/player/playbackSpeed';
import { toggleTimeDialog } from '../../state/stores/timeStore';
import { ActionButton } from '../actions/ActionButton';
import { ErrorBoundary, useThrowToBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/lazyComponent';
import { Button } from '../../components/Button';

export const loadPlaybackDialog = () => import('./PlaybackDialog');
export const PlaybackDialog = createLazyComponent(
  async () => (await loadPlaybackDialog()).PlaybackDialog,
);

export function PlaybackBar(): ReactNode {
  return (
    <div className="transport">
      <PlaybackClock />
      <PlaybackButtons />
      <SpeedButtons />
      <MessageFilterToggle />
      <Tools />
      <PlaybackDialogHost />
    </div>
  );
}

function PlaybackDialogHost(): ReactNode {
  const { stores } = useApp();
  const dialog = useStore(stores.time, (state) => state.sheet);
  if (dialog === null) return null;
  return (
    <ErrorBoundary fallback={() => <DialogLoadFailure />}>
      <Suspense fallback={null}>
        <PlaybackDialog open={dialog} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** Reports that a dialog failed to load or render, and closes it. */
function DialogLoadFailure(): ReactNode {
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
export function PlaybackClock(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, frames, stores } = useApp();
  const fail = useThrowToBoundary();
  const time = useRef<HTMLSpanElement>(null);
  const count = useRef<HTMLSpanElement>(null);
  const isOpen = useStore(stores.time, (state) => state.sheet === 'go');
  const { language } = i18n;
  const keys = getActionShortcut('goTo');
  useEffect(() => {
    let lastUs = -1;
    let lastEvent = -1;
    return frames.on(
      'picture',
      () => {
        const { us, event } = session.playhead;
        if (us !== lastUs && time.current !== null) {
          time.current.textContent = formatClock(us, language);
          lastUs = us;
        }
        if (event !== lastEvent && count.current !== null) {
          count.current.textContent = t('time.event', { event: formatNumber(event, 0, language) });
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
      onClick={() => toggleTimeDialog(stores.time, 'go')}
    >
      <span>
        <span className="visually-hidden">{t('time.clock')}</span>
        <span ref={time} className="mono" data-clock />
      </span>
      <span ref={count} className="transport__event" />
    </button>
  );
}

export function PlaybackButtons(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const loops = useStore(stores.time, ({ loop }) => loop.fromUs !== null && loop.toUs !== null);
  return (
    <div className="transport__group transport__time" role="group" aria-label={t('time.controls')}>
      <ActionButton action="beatBack" />
      <ActionButton action="eventBack" />
      <ActionButton
        action="toggle"
        className="button--strong button--play"
        label={t(playing ? 'time.pause' : 'time.play')}
        iconLabel={t(playing ? 'time.pause' : 'time.play')}
        icon={playing ? Pause : Play}
        {...((playing || loops) && { disabledReason: null })}
      />
      <ActionButton action="eventForward" />
      <ActionButton action="beatForward" />
      <ActionButton action="nextReign" />
    </div>
  );
}

export function SpeedButtons(): ReactNode {
  const { stores } = useApp();
  const { t, i18n } = useTranslation();
  const pace = useStore(stores.player, (state) => state.pace);
  const auto = useStore(stores.player, (state) => state.auto);
  const behind = useStore(stores.player, (state) => state.behind);
  const playing = useStore(stores.player, (state) => state.playing);
  const computing = useStore(stores.player, (state) => state.computing);
  const isAuto = pace === 'auto';
  const formattedPace = formatNumber(
    roundSpeedForDisplay(isAuto ? auto.msPerSecond : pace),
    0,
    i18n.language,
  );
  // The reason for the current speed applies only during playback. When paused, Auto mode describes
  // what it would do.
  const running = behind
    ? t('pace.behind')
    : isAuto
      ? t(auto.why, { ns: NARRATION_NAMESPACE })
      : '';
  const status = playing ? running : isAuto ? t('pace.autoRests') : '';
  const why = computing === null ? status : t('pace.computing', { percent: computing });
  return (
    <div className="transport__group transport__pace" role="group" aria-label={t('pace.group')}>
      <ActionButton action="slower" />
      <span className="pace" title={t('pace.perSecond', { pace: formattedPace })}>
        <span key={formattedPace} className="pace__figure">
          {t('pace.shortPerSecond', { pace: formattedPace })}
        </span>
        <span key={why} className="pace__why">
          {why}
        </span>
      </span>
      <ActionButton action="faster" />
      <ActionButton action="autoPace" showLabel tip={t('pace.autoTip')} pressed={isAuto} />
    </div>
  );
}

/** Summarizes the messages in flight by how they are drawn, omitting zero counts. */
function formatMessageCounts(t: TFunction, { shown, quiet, ticks }: ViewState['counts']): string {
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
      if (element.current !== null) element.current.textContent = formatMessageCounts(t, counts);
    };
    write(stores.view.getState());
    return stores.view.subscribe(write);
  }, [stores, t]);
  return <span ref={element} className="transport__count" />;
}

export function MessageFilterToggle(): ReactNode {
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
        <Button
          label={t('messages.focus')}
          tip={t('messages.focusTip')}
          pressed={messages === 'focus'}
          onPress={choose('focus')}
        >
          {t('messages.focus')}
        </Button>
        <Button
          label={t('messages.all')}
          tip={t('messages.allTip')}
          pressed={messages === 'all'}
          onPress={choose('all')}
        >
          {t('messages.all')}
        </Button>
      </span>
      <MessageCount />
    </div>
  );
}

function Tools(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const tool = useStore(stores.tool, (state) => state.tool);
  useSessionTick();
  return (
    <div className="transport__group transport__tools" role="group" aria-label={t('tools.group')}>
      <span className="transport__heal">
        {canHealNetwork(session) && (
          <ActionButton action="heal" showLabel className="button--outlined" iconSize={18} />
        )}
      </span>
      <BreakpointsButton />
      <ManualSchedulingButton />
      <ActionButton
        action="knife"
        showLabel
        className="transport__knife"
        tip={t('tools.knifeTip')}
        iconSize={18}
        pressed={tool === 'knife'}
      />
      <ActionButton action="undo" />
      <ActionButton action="redo" />
    </div>
  );
}

/** Opens the breakpoints and loop dialog. Highlighted while either is active. */
function BreakpointsButton(): ReactNode {
  const { stores } = useApp();
  const isOpen = useStore(stores.time, (state) => state.sheet === 'stops');
  const isSet = useStore(stores.time, ({ gate, loop }) => gate !== null || loop.fromUs !== null);
  return (
    <ActionButton
      action="stops"
      className={isSet ? 'transport__stops transport__stops--set' : 'transport__stops'}
      expanded={isOpen}
    />
  );
}

/**
 * Starts a hold so that the user picks the next event, reopens the list of choices, or ends the
 * hold.
 */
export function ManualSchedulingButton({
  showLabel = false,
}: {
  readonly showLabel?: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const panel = useStore(stores.view, (state) => state.panel);
  useSessionTick();
  const held = session.world.holding.length > 0;
  const label = t(
    held ? (panel === 'choosing' ? 'choosing.leave' : 'choosing.show') : 'choosing.take',
  );
  return (
    <ActionButton
      action="hold"
      showLabel={showLabel}
      className={showLabel ? '' : 'transport__seat'}
      label={label}
      pressed={held}
    />
  );
}
