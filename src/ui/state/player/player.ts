/**
 * Converts wall-clock time to simulated time and moves the playhead on each frame. It carries
 * fractional microseconds between frames, eases speed changes and spreads long seeks over several
 * frames. It does not draw.
 */
import type { Micros } from '../../../engine/protocol';
import { marking } from '../../../narration/beats';
import { chronicleOf } from '../../../narration/chronicle';
import { cruise } from '../../../narration/cruise';
import type { AutoPace } from '../../../narration/pace';
import { autoPace, eased } from '../../../narration/pace';
import type { Session } from '../../../session/types';
import type { Frame, FrameLoop } from '../../lib/frame';
import type { Stores } from '../stores/stores';
import { atEnd } from './end';
import { createLooping } from './looping';
import { readablePace } from './pace';

/** About 6 ms of work with all properties checked. */
export const EVENTS_PER_FRAME = 2000;

/**
 * A long seek simulates events in batches until the frame's time budget or batch limit is reached.
 */
const EVENTS_AT_A_TIME = 1000;
const COMPUTING_MS = 8;
const TIMES_PER_FRAME = 16;

/** The regular interval between panel updates during playback. */
export const TICK_EVERY_MS = 250;
/**
 * A shorter interval for when a role or belief has changed, so that the caption keeps up with the
 * cluster view.
 */
const TICK_NEWS_MS = 80;

export interface Player {
  /**
   * Seeks on the next frame, and only the latest call counts. Past the frontier, the playhead waits
   * until the events in between have been simulated.
   */
  seekUs(us: Micros): void;
  stay(): void;
  seeking(): boolean;
  close(): void;
}

export interface PlayerPorts {
  readonly session: Session;
  readonly stores: Stores;
  readonly frames: FrameLoop;
  /** Called when playback reaches the end of the run or a seek completes. */
  readonly onSettled: () => void;
  /** Wall-clock time in ms. Used only to budget frames, and never affects the run. */
  readonly now?: () => number;
  /** Overrides how the Auto speed is computed, for when it depends on more than this run. */
  readonly paceAt?: typeof autoPace;
}

export function createPlayer(ports: PlayerPorts): Player {
  const { session, stores, frames, onSettled, now = () => performance.now(), paceAt } = ports;
  let goalUs: Micros | null = null;
  /** Simulated ms per real second, easing toward the target speed. */
  let runningAt = autoPace(session, session.playhead.us).msPerSecond;
  /** The playhead's time, including the fraction of a microsecond that the playhead cannot hold. */
  let exactUs = session.playhead.us;
  const looping = createLooping({ session, stores });
  /** Stops at the end of the loop or at the first breakpoint hit. */
  const advanceTo = (us: Micros, eventsMax: number): boolean =>
    (stores.time.getState().gate ?? session).advanceTo(looping.clamp(us), eventsMax);

  const seekOn = (): boolean => {
    if (goalUs === null) return false;
    const goal = goalUs;
    if (goal <= session.frontier.us || computeTo(session, goal, now)) {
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
  const cruiseOn = (seconds: number): boolean => {
    const from = { exactUs, msPerSecond: runningAt };
    const now = cruise(session, from, seconds, EVENTS_PER_FRAME, advanceTo, paceAt);
    exactUs = now.exactUs;
    runningAt = now.msPerSecond;
    tellAuto(stores, now.auto);
    return now.arrived;
  };
  const runOn = (pace: number, seconds: number): boolean => {
    runningAt = eased(runningAt, pace, seconds);
    exactUs += runningAt * 1000 * seconds;
    return advanceTo(Math.floor(exactUs), EVENTS_PER_FRAME);
  };
  /**
   * Playback pauses at the scenario's highlight so that the user can read the caption. Lessons and
   * loops have their own stopping points.
   */
  const stoppedAtPoint = (from: number): boolean => {
    if (looping.mayTurn() || stores.lesson.getState().standing !== null) return false;
    const event = marking.reached?.(session, from, session.playhead.event) ?? null;
    if (event === null) return false;
    session.seekEvent(event);
    exactUs = session.playhead.us;
    stores.player.setState({ playing: false });
    onSettled();
    return true;
  };
  const playOn = ({ elapsedMs }: Frame): boolean => {
    const { playing, pace } = stores.player.getState();
    if (!playing) return false;
    if (looping.turn(elapsedMs) === 'rests') return true;
    if (Math.abs(exactUs - session.playhead.us) >= 1) exactUs = session.playhead.us;
    const from = session.playhead.event;
    const reached = pace === 'auto' ? cruiseOn(elapsedMs / 1000) : runOn(pace, elapsedMs / 1000);
    if (!reached) exactUs = session.playhead.us;
    // A breakpoint paused playback.
    if (!stores.player.getState().playing) return true;
    if (stoppedAtPoint(from)) return true;
    if (reached === stores.player.getState().behind) stores.player.setState({ behind: !reached });
    if (atEnd(session) && !looping.mayTurn()) {
      stores.player.setState({ playing: false });
      onSettled();
    }
    return true;
  };
  const off = frames.on('player', (frame) => seekOn() || playOn(frame));
  const offTick = tickWhilePlaying(ports, () => goalUs);

  return {
    seekUs(us) {
      goalUs = Math.max(0, Math.floor(us));
      frames.invalidate();
    },
    stay() {
      goalUs = null;
      if (stores.player.getState().computing !== null) stores.player.setState({ computing: null });
      exactUs = session.playhead.us;
    },
    seeking: () => goalUs !== null,
    close() {
      off();
      offTick();
    },
  };
}

/** Triggers periodic panel updates during playback or a long seek. */
function tickWhilePlaying(
  { session, frames, stores, paceAt = autoPace }: PlayerPorts,
  goalUs: () => Micros | null,
): () => void {
  let lastTickMs = -Infinity;
  let lastEvent = 0;
  return frames.on('after', ({ wallMs }) => {
    const { playing, pace, tick } = stores.player.getState();
    // While paused, the toolbar shows the speed that Auto would use from here.
    if (!playing && pace === 'auto') tellAuto(stores, paceAt(session, session.playhead.us));
    const goal = goalUs();
    if (!playing && goal === null) return;
    const { event } = session.playhead;
    const sinceMs = wallMs - lastTickMs;
    const isNews = (): boolean =>
      goal === null && chronicleOf(session).factsIn(Math.min(lastEvent, event), event).length > 0;
    if (sinceMs >= TICK_EVERY_MS || (sinceMs >= TICK_NEWS_MS && isNews())) {
      lastTickMs = wallMs;
      lastEvent = event;
      stores.player.setState({ tick: tick + 1, computing: percentTo(session, goal) });
    }
  });
}

/** Simulates for part of a frame. Returns true once the goal or the end of the run is reached. */
function computeTo(session: Session, goal: Micros, now: () => number): boolean {
  const from = now();
  for (let time = 0; time < TIMES_PER_FRAME; time++) {
    if (session.computeTo(goal, EVENTS_AT_A_TIME)) return true;
    if (now() - from >= COMPUTING_MS) return false;
  }
  return false;
}

/** Returns null if no seek is in progress. */
function percentTo({ frontier }: Session, goalUs: Micros | null): number | null {
  return goalUs === null ? null : Math.min(100, Math.floor((100 * frontier.us) / goalUs));
}

/** Updates the store only when the displayed speed or its reason changes. */
function tellAuto(stores: Stores, { msPerSecond, why }: AutoPace): void {
  const { auto } = stores.player.getState();
  const readable = readablePace(msPerSecond);
  if (auto.msPerSecond !== readable || auto.why !== why) {
    stores.player.setState({ auto: { msPerSecond: readable, why } });
  }
}
