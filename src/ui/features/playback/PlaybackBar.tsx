/**
 * The playback bar: time controls, the clock, the leader bar and speed. The frame loop updates the
 * clock, and React renders only the slow-changing state.
 */
import { ChevronDown, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { updateText } from '../../../render/updateText';
import { NARRATION_NAMESPACE } from '../../../narration/phraseFormat';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { formatNumber } from '../../../i18n/formatNumber';
import { ActionButton } from '../actions/ActionButton';
import { ErrorBoundary, useThrowToBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { formatSpeed } from '../menus/formatSpeed';
import { MenuButton } from '../menus/MenuButton';
import { hasRounds } from '../../../narration/rounds/rounds';
import { PAGE_ACTIONS } from '../../state/actions/pageActions';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { getClockUs } from '../../../session/clockTime';

export const loadPlaybackDialog = () => import('./PlaybackDialog');
export const PlaybackDialog = createLazyComponent(
  async () => (await loadPlaybackDialog()).PlaybackDialog,
);

const AnswerClock = createLazyComponent(async () => (await import('./AnswerClock')).AnswerClock);

interface PlaybackBarProps {
  readonly leaderBar?: ReactNode;
  /** Placed at the end of the row. */
  readonly children?: ReactNode;
}

export function PlaybackBar({ leaderBar, children }: PlaybackBarProps): ReactNode {
  return (
    <div className="transport card">
      <PlaybackButtons />
      <PlaybackClock />
      {leaderBar && <div className="transport__bar">{leaderBar}</div>}
      <SpeedControl />
      <div className="edge-tabs">
        <BreakpointsButton />
        {children}
      </div>
      <PlaybackDialogHost />
    </div>
  );
}

export function PlaybackDialogHost(): ReactNode {
  const { stores } = useApp();
  const dialog = useStore(stores.time, (state) => state.sheet);
  if (dialog === null) return null;
  return (
    <ErrorBoundary fallback={() => <DialogLoadFailure />}>
      <LazyBoundary>
        <PlaybackDialog open={dialog} />
      </LazyBoundary>
    </ErrorBoundary>
  );
}

/** Reports that a dialog failed to load or render, and closes it. */
function DialogLoadFailure(): ReactNode {
  const { stores } = useApp();
  useEffect(() => {
    notifyLoadFailed();
    stores.time.setState({ sheet: null });
  }, [stores]);
  return null;
}

/** Shows the virtual time and the event count, both updated by the frame loop. */
export function PlaybackClock(): ReactNode {
  const { t, i18n } = useTranslation();
  const times = useTimeFormatter();
  const { session, frames } = useApp();
  const fail = useThrowToBoundary();
  const time = useRef<HTMLSpanElement>(null);
  const count = useRef<HTMLSpanElement>(null);
  const { language } = i18n;
  useEffect(() => {
    let lastUs = -1;
    let lastEvent = -1;
    return frames.on(
      'picture',
      () => {
        const { event } = session.playhead;
        const us = getClockUs(session);
        if (us !== lastUs && time.current !== null) {
          updateText(time.current, times.clock(us));
          lastUs = us;
        }
        if (event !== lastEvent && count.current !== null) {
          updateText(count.current, t('time.event', { event: formatNumber(event, 0, language) }));
          lastEvent = event;
        }
      },
      fail,
    );
  }, [session, frames, language, times, t, fail]);
  return (
    <div className="transport__clock" data-rounds={times.unit !== 'ms'}>
      {times.unit !== 'ms' && (
        <LazyBoundary>
          <AnswerClock />
        </LazyBoundary>
      )}
      <span>
        <span className="visually-hidden">{t('time.clock')}</span>
        <span ref={time} data-clock translate="no" />
      </span>
      <span ref={count} className="transport__event" translate="no" />
    </div>
  );
}

export function PlaybackButtons(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const loops = useStore(stores.time, ({ loop }) => loop.fromUs !== null && loop.toUs !== null);
  return (
    <div className="transport__group transport__time" role="group" aria-label={t('time.controls')}>
      <StepButton direction="Back" />
      <ActionButton
        action="toggle"
        variant="primary"
        className="button--play"
        label={t(playing ? 'time.pause' : 'time.play')}
        icon={playing ? Pause : Play}
        {...((playing || loops) && { disabledReason: null })}
      />
      <StepButton direction="Forward" />
    </div>
  );
}

/** Moves by one step, which an exercise calls a round. */
function StepButton({ direction }: { readonly direction: 'Back' | 'Forward' }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  useSessionTick();
  const explainNoStep = useStore(app.stores.time, (state) => state.explainNoStep);
  const isRound = hasRounds(app.session) && explainNoStep === null;
  const reason = PAGE_ACTIONS[`event${direction}`].blocked(app);
  return (
    <ActionButton
      action={`story${direction}`}
      {...(isRound && { label: t(`time.round${direction}`) })}
      {...(isRound &&
        direction === 'Forward' && {
          showLabel: true,
          variant: 'outlined',
          className: 'transport__round',
        })}
      disabledReason={
        explainNoStep ? explainNoStep(direction === 'Back' ? -1 : 1) : reason && t(reason)
      }
    />
  );
}

/** The button that opens the Speed menu, above the current speed. Its tooltip gives the reason for that speed. */
export function SpeedControl(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const pace = useStore(stores.player, (state) => state.pace);
  const auto = useStore(stores.player, (state) => state.auto);
  const behind = useStore(stores.player, (state) => state.behind);
  const playing = useStore(stores.player, (state) => state.playing);
  const computing = useStore(stores.player, (state) => state.computing);
  const isAuto = pace === 'auto';
  const speed = formatSpeed(t, isAuto ? auto.msPerSecond : pace, times);
  const label = t('pace.button', { speed: isAuto ? t('button.autoPace') : speed });
  const status = computing === null ? speed : t('pace.computing', { percent: computing });
  const getReason = (): string => {
    if (playing && behind) return t('pace.behind');
    if (!isAuto) return label;
    // The default speed needs no explanation.
    return playing && auto.why !== 'default'
      ? t(auto.why, { ns: NARRATION_NAMESPACE })
      : t('pace.autoTip');
  };
  return (
    <div className="transport__pace" role="group" aria-label={t('pace.group')}>
      <MenuButton menu="speed" label={label} aria-label={label} tip={getReason()}>
        {t('pace.group')}
        <ChevronDown size={16} aria-hidden />
      </MenuButton>
      <span className="pace">{playing && behind ? t('pace.atLimit') : status}</span>
    </div>
  );
}

/**
 * The button that opens the breakpoints dialog. It is shown while a breakpoint or loop is set,
 * because either one changes how playback behaves.
 */
function BreakpointsButton(): ReactNode {
  const { stores } = useApp();
  const isOpen = useStore(stores.time, (state) => state.sheet === 'stops');
  const isSet = useStore(stores.time, ({ gate, loop }) => gate !== null || loop.fromUs !== null);
  if (!isSet) return null;
  return (
    <ActionButton
      action="stops"
      variant="outlined"
      className="transport__stops"
      expanded={isOpen}
    />
  );
}
