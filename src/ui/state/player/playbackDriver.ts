/**
 * Converts wall-clock time to simulated time and moves the playhead on each frame. It carries
 * fractional microseconds between frames, eases speed changes and spreads long seeks over several
 * frames. `StepPacer` says where it stops. It does not draw.
 * Automatic speed slows down at once and speeds up gradually, because a vote is in flight for only
 * 5 to 15 virtual ms.
 */
import type { Micros } from '../../../engine/protocol';
import { getRunHistory } from '../../../narration/runHistoryIndex';
import { listOutcomes } from '../../../narration/outcomes/findOutcomes';
import { advanceAutoPlayback } from '../../../narration/pacing/advanceAutoPlayback';
import type { AutoPlaybackSpeed } from '../../../narration/pacing/autoPlaybackSpeed';
import {
  computeAutoPlaybackSpeed,
  easePlaybackSpeed,
} from '../../../narration/pacing/autoPlaybackSpeed';
import type { Session } from '../../../session/types';
import type { FrameTiming, FrameLoop } from '../../lib/frameLoop';
import { closeNotice, noticeStore, showNotice } from '../stores/noticeStore';
import type { RunStores } from '../stores/createRunStores';
import { createReadingPauseTimer } from './readingPauseTimer';
import { isAtRunEnd } from './isAtRunEnd';
import { createLoopController } from './playbackLoopController';
import { roundSpeedForDisplay } from './playbackSpeed';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { Movement } from './stepAnimation';
import { createStepAnimation } from './stepAnimation';
import { StepPacer } from './stepPacer';
import type { GuideReader } from '../stores/guideTypes';

/** The number of events that take about 6 ms to simulate with all properties checked. */
export const MAX_EVENTS_PER_FRAME = 2000;

/**
 * A long seek simulates events in batches until the frame's time budget or batch limit is reached.
 * Batches are small, because the first events are many times slower, until the engine is compiled.
 */
const SEEK_BATCH_SIZE = 100;
const SEEK_BUDGET_MS = 8;
const MAX_SEEK_BATCHES_PER_FRAME = 160;
/** A seek across this many events probably ends in a chapter that has not been read yet. */
const FAR_SEEK_EVENTS = 20_000;

/** The regular interval between panel updates during playback. */
export const PANEL_UPDATE_INTERVAL_MS = 250;
/**
 * A shorter panel update interval, used after a node changes its role or its known leader, so that
 * the caption keeps up with the cluster view.
 */
const URGENT_TICK_INTERVAL_MS = 80;

export interface PlaybackDriver {
  /**
   * Seeks on the next frame, and only the latest call counts. If the time has not been simulated
   * yet, the playhead waits until it has.
   */
  seekUs(us: Micros): void;
  /** Moves the playhead smoothly, forward or backward, while playback stays paused. */
  animate(movement: Movement): void;
  /** Jumps to the end of the current animation, if there is one. */
  finishAnimation(): void;
  cancelSeek(): void;
  isSeeking(): boolean;
  close(): void;
}

export interface PlaybackDriverDependencies {
  readonly session: Session;
  readonly stores: RunStores;
  readonly guide: GuideReader;
  readonly frames: FrameLoop;
  /** Called when playback reaches the end of the run or a seek completes. */
  readonly onSettled: () => void;
  /** Overrides how the Auto speed is computed, for when it depends on more than this run. */
  readonly paceAt?: typeof computeAutoPlaybackSpeed;
}

export function createPlaybackDriver(ports: PlaybackDriverDependencies): PlaybackDriver {
  const { session, stores, frames, onSettled, paceAt } = ports;
  let goalUs: Micros | null = null;
  /** Simulated ms per real second, easing toward the target speed. */
  let currentSpeed = computeAutoPlaybackSpeed(session, session.playhead.us).msPerSecond;
  /** The playhead's time, including the fraction of a microsecond that the playhead cannot hold. */
  let exactUs = session.playhead.us;
  const animation = createStepAnimation(session, stores.player, onSettled);
  const loop = createLoopController({ session, stores });
  const waitForReading = createReadingPauseTimer(session, stores.player);
  const pacer = new StepPacer({
    session,
    stores,
    guide: ports.guide,
    // Stops at the end of the loop or at the first breakpoint hit.
    advanceTo: (us, eventsMax) =>
      (stores.time.getState().gate ?? session).advanceTo(loop.clamp(us), eventsMax),
    isLooping: loop.canWrapAround,
    isShared: paceAt !== undefined,
    onHighlight: () => pauseAtHighlight(ports),
  });
  const { advanceTo } = pacer;

  let hasReadAhead = false;
  /** Reads the goal's chapter for the caption, in a frame of its own. Returns false if there is no need. */
  const readAhead = (goal: Micros): boolean => {
    const event = session.trace.countAt(goal);
    const isFar = Math.abs(event - session.playhead.event) >= FAR_SEEK_EVENTS;
    hasReadAhead = !hasReadAhead && isFar && !stores.player.getState().playing;
    if (hasReadAhead) listOutcomes(session, event, event);
    return hasReadAhead;
  };
  const continueSeek = (): boolean => {
    if (goalUs === null) return false;
    const goal = goalUs;
    if ((goal <= session.frontier.us || computeTo(session, goal)) && !readAhead(goal)) {
      session.seekUs(goal);
      goalUs = null;
      stores.player.setState({ computing: null });
      onSettled();
    }
    return true;
  };
  /**
   * Recomputes the Auto speed several times per frame, so that no message passes too quickly to
   * see.
   */
  const advanceAtAutoSpeed = (seconds: number): boolean => {
    const from = { exactUs, msPerSecond: currentSpeed };
    const now = advanceAutoPlayback(
      session,
      from,
      seconds,
      MAX_EVENTS_PER_FRAME,
      advanceTo,
      paceAt,
    );
    exactUs = now.exactUs;
    currentSpeed = now.msPerSecond;
    updateAutoSpeed(session, stores, now.auto);
    return now.arrived;
  };
  const advanceAtFixedSpeed = (pace: number, seconds: number): boolean => {
    currentSpeed = easePlaybackSpeed(currentSpeed, pace, seconds);
    exactUs += currentSpeed * 1000 * seconds;
    return advanceTo(Math.floor(exactUs), MAX_EVENTS_PER_FRAME);
  };
  const advancePlayback = ({ elapsedMs, wallMs }: FrameTiming): boolean => {
    const { playing, pace } = stores.player.getState();
    if (waitForReading(wallMs)) return true;
    if (!playing) {
      pacer.reset();
      return false;
    }
    if (loop.update(elapsedMs) === 'rests') return true;
    if (Math.abs(exactUs - session.playhead.us) >= 1) exactUs = session.playhead.us;
    const scheduledUs = pacer.beginFrame(elapsedMs);
    const reached =
      scheduledUs !== null
        ? scheduledUs < session.playhead.us || advanceTo(scheduledUs, MAX_EVENTS_PER_FRAME)
        : pace === 'auto'
          ? advanceAtAutoSpeed(elapsedMs / 1000)
          : advanceAtFixedSpeed(pace, elapsedMs / 1000);
    if (!reached) exactUs = session.playhead.us;
    // A breakpoint or a highlight paused playback.
    if (!stores.player.getState().playing) return true;
    pacer.endFrame();
    const behind = !reached && !pacer.hasStopped;
    if (behind !== stores.player.getState().behind) stores.player.setState({ behind });
    if (isAtRunEnd(session) && !loop.canWrapAround()) {
      stores.player.setState({ playing: false });
      onSettled();
    }
    return true;
  };
  const unsubscribe = frames.on('player', (frame) => {
    const elapsedMs = frame.elapsedMs * (ports.guide.getState().getSpeed?.() ?? 1);
    return (
      continueSeek() || animation.advance(elapsedMs) || advancePlayback({ ...frame, elapsedMs })
    );
  });
  const unsubscribeTick = tickWhilePlaying(ports, () => goalUs);

  return {
    seekUs(us) {
      animation.cancel();
      goalUs = Math.max(0, Math.floor(us));
      frames.invalidate();
    },
    animate(movement) {
      animation.start(movement);
      frames.invalidate();
    },
    finishAnimation: animation.finish,
    cancelSeek() {
      animation.cancel();
      goalUs = null;
      if (stores.player.getState().computing !== null) stores.player.setState({ computing: null });
      exactUs = session.playhead.us;
    },
    isSeeking: () => goalUs !== null,
    close() {
      unsubscribe();
      unsubscribeTick();
    },
  };
}

/** Pauses at the scenario's most important moment, with a notice that closes as soon as the playhead moves on. */
function pauseAtHighlight({ session, stores, onSettled }: PlaybackDriverDependencies): void {
  stores.player.setState({ playing: false });
  onSettled();
  const resume = (): void => {
    stores.player.setState({ playing: true });
    onSettled();
  };
  const { next: id } = noticeStore.getState();
  const way = { key: 'notice.continue', go: resume };
  const key = session.scenario.point ? 'notice.pausedAtHighlight' : 'notice.pausedAtComment';
  showNotice({ key, values: {}, tone: 'info', way });
  const { event } = session.playhead;
  const unsubscribe = stores.player.subscribe(({ playing }) => {
    if (!playing && session.playhead.event === event) return;
    closeNotice(id);
    unsubscribe();
  });
}

/** Triggers periodic panel updates during playback or a long seek. */
function tickWhilePlaying(
  { session, frames, stores, paceAt = computeAutoPlaybackSpeed }: PlaybackDriverDependencies,
  goalUs: () => Micros | null,
): () => void {
  let lastTickMs = -Infinity;
  let lastEvent = 0;
  return frames.on('after', ({ wallMs }) => {
    const { playing, pace, tick } = stores.player.getState();
    // While paused, the toolbar shows the speed that Auto would use from here.
    if (!playing && pace === 'auto')
      updateAutoSpeed(session, stores, paceAt(session, session.playhead.us));
    const goal = goalUs();
    if (!playing && goal === null) return;
    const { event } = session.playhead;
    const sinceMs = wallMs - lastTickMs;
    const hasNewFacts = (): boolean =>
      goal === null && getRunHistory(session).factsIn(Math.min(lastEvent, event), event).length > 0;
    if (
      sinceMs >= PANEL_UPDATE_INTERVAL_MS ||
      (sinceMs >= URGENT_TICK_INTERVAL_MS && hasNewFacts())
    ) {
      lastTickMs = wallMs;
      lastEvent = event;
      stores.player.setState({ tick: tick + 1, computing: getSeekPercent(session, goal) });
    }
  });
}

/** Simulates for part of a frame. Returns true once the goal or the end of the run is reached. */
function computeTo(session: Session, goal: Micros): boolean {
  const from = performance.now();
  for (let time = 0; time < MAX_SEEK_BATCHES_PER_FRAME; time++) {
    if (session.computeTo(goal, SEEK_BATCH_SIZE)) return true;
    if (performance.now() - from >= SEEK_BUDGET_MS) return false;
  }
  return false;
}

/** Returns null if no seek is in progress. */
function getSeekPercent({ frontier }: Session, goalUs: Micros | null): number | null {
  return goalUs === null ? null : Math.min(100, Math.floor((100 * frontier.us) / goalUs));
}

/** Updates the store only when the displayed speed or its reason changes. */
function updateAutoSpeed(
  session: Session,
  stores: RunStores,
  { msPerSecond, why }: AutoPlaybackSpeed,
): void {
  const { auto } = stores.player.getState();
  const readable = hasRounds(session) ? msPerSecond : roundSpeedForDisplay(msPerSecond);
  if (auto.msPerSecond !== readable || auto.why !== why) {
    stores.player.setState({ auto: { msPerSecond: readable, why } });
  }
}
