/** Makes automatic playback wait at the main steps of an election, and keeps their captions up. */
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import {
  findMainStep,
  isMainStepInRun,
  isMainStepSuperseded,
} from '../../../narration/pacing/mainSteps';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { Session } from '../../../session/types';
import type { RunStores } from '../stores/createRunStores';
import { pageStore } from '../stores/globalUiStore';
import { notifyLoadFailed } from '../stores/noticeStore';
import type { ScheduledPlayback } from './scheduledPlayback';
import { createShortCaptionGuard } from './shortCaptionGuard';

/** How long a caption stays after the wait, so that no other flashes up before the next step. */
const LINGER_MS = 5000;

/** Even a short caption needs the time to find its nodes in the picture. */
const MIN_STEP_MS = 2500;

export interface MainStepPauses {
  /** Call first. On the way to a scenario's highlight, its schedule replaces the other methods. */
  readonly followSchedule: ScheduledPlayback;
  /** Call on each frame in which playback does not wait. Removes a caption that is out of date. */
  expire(elapsedMs: number): void;
  /** If playback has passed a main step since event `from`, or cut a caption short, goes back and returns true. */
  waitIfPassed(from: number): boolean;
}

export function createMainStepPauses(
  session: Session,
  { player, lesson }: RunStores,
  advanceTo: Session['advanceTo'],
): MainStepPauses {
  let remainingMs = 0;
  const guard = createShortCaptionGuard(session, player);
  // Lessons and presentations wait at key events instead.
  const isEnabled = (): boolean => {
    const { playing, pace } = player.getState();
    return (
      playing &&
      !hasRounds(session) &&
      pace === 'auto' &&
      lesson.getState().active === null &&
      !pageStore.getState().present
    );
  };
  let scheduled: ScheduledPlayback | undefined;
  let loading: Promise<void> | undefined;
  return {
    followSchedule(elapsedMs) {
      const { point, program } = session.scenario;
      // A highlight with steps pauses at each, and a program may be too slow to run twice.
      if (point === undefined || point.steps || program || !isEnabled()) return false;
      loading ??= import('./scheduledPlayback').then(({ createScheduledPlayback }) => {
        scheduled = createScheduledPlayback(session, player, advanceTo);
      }, notifyLoadFailed);
      if (!scheduled?.(elapsedMs)) return false;
      remainingMs = 0;
      guard.observe(elapsedMs, false);
      return true;
    },
    expire(elapsedMs) {
      const { mainStep, tick } = player.getState();
      guard.observe(elapsedMs, mainStep === null && isEnabled());
      if (mainStep === null) return;
      remainingMs -= elapsedMs;
      const isInRun = isMainStepInRun(session, mainStep);
      if (remainingMs <= 0 || !isEnabled() || !isInRun || isMainStepSuperseded(session, mainStep))
        player.setState({ mainStep: null, tick: tick + 1 });
    },
    waitIfPassed(from) {
      const mainStep = isEnabled() ? findMainStep(session, from, session.playhead.event) : null;
      if (guard.waitIfCutShort(mainStep !== null)) return true;
      if (mainStep === null) return false;
      session.seekEvent(mainStep.event + 1);
      remainingMs = LINGER_MS;
      const ms = Math.max(MIN_STEP_MS, getSkimmingTimeMs(session, mainStep.phrase));
      const readingPause = { ms };
      player.setState(({ tick }) => ({ mainStep, readingPause, tick: tick + 1 }));
      return true;
    },
  };
}
