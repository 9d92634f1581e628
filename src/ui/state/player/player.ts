/**
 * Moves the playhead: the bridge from wall time to virtual time. Lives in the frame loop, keeps what
 * is left of a microsecond between frames, eases changes of pace and catches up with a far seek a
 * bounded number of events at a time. Never draws.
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

/** Events computed in one frame at most, all properties checked: about 6 ms of work. */
export const EVENTS_PER_FRAME = 2000;

/** A far seek computes so many events at a time until this much of a frame is spent, not more often. */
const EVENTS_AT_A_TIME = 1000;
const COMPUTING_MS = 8;
const TIMES_PER_FRAME = 16;

/** Panels look again at most this often while playing. */
export const TICK_EVERY_MS = 250;
/** So soon after the last time when a role or a belief has changed: the sentence must not stay behind its picture. */
const TICK_NEWS_MS = 80;

export interface Player {
  /**
   * Seeks in the next frame; only the last of many counts. Past the frontier the playhead waits until
   * what lies between is computed, a part of each frame.
   */
  seekUs(us: Micros): void;
  /** Forgets a seek under way. */
  stay(): void;
  /** True while a seek is on its way. */
  seeking(): boolean;
  close(): void;
}

export interface PlayerPorts {
  readonly session: Session;
  readonly stores: Stores;
  readonly frames: FrameLoop;
  /** The playhead reached the end of the run, or a seek arrived. */
  readonly onSettled: () => void;
  /** Wall ms, to share out a frame; nothing of a run depends on it. */
  readonly now?: () => number;
  /** What Auto goes by, if that is not this run alone. */
  readonly paceAt?: typeof autoPace;
}

export function createPlayer(ports: PlayerPorts): Player {
  const { session, stores, frames, onSettled, now = () => performance.now(), paceAt } = ports;
  let goalUs: Micros | null = null;
  /** Virtual ms per wall second, on its way to the pace wanted. */
  let runningAt = autoPace(session, session.playhead.us).msPerSecond;
  /** Virtual us, with the fraction a whole playhead cannot hold. */
  let exactUs = session.playhead.us;
  const looping = createLooping({ session, stores });
  /** No further than the loop; with breakpoints no further than the first that is met. */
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
  /** Auto: asked again and again within the frame, so that no message flies by unseen. */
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
  /** Play rests where the scenario comes to its point, so that one can read it; a lesson and a loop have ends of their own. */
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
    // A breakpoint has stopped it.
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

/** Panels look again now and then while the run plays or computes its way to a goal. */
function tickWhilePlaying(
  { session, frames, stores, paceAt = autoPace }: PlayerPorts,
  goalUs: () => Micros | null,
): () => void {
  let lastTickMs = -Infinity;
  let lastEvent = 0;
  return frames.on('after', ({ wallMs }) => {
    const { playing, pace, tick } = stores.player.getState();
    // Standing still, the bar says what Auto would run at from here.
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

/** Computes on for a part of a frame; true once the goal, or the end of the run, is known. */
function computeTo(session: Session, goal: Micros, now: () => number): boolean {
  const from = now();
  for (let time = 0; time < TIMES_PER_FRAME; time++) {
    if (session.computeTo(goal, EVENTS_AT_A_TIME)) return true;
    if (now() - from >= COMPUTING_MS) return false;
  }
  return false;
}

/** How much of the way to a goal has been computed; null without a goal. */
function percentTo({ frontier }: Session, goalUs: Micros | null): number | null {
  return goalUs === null ? null : Math.min(100, Math.floor((100 * frontier.us) / goalUs));
}

/** Auto in the bar changes only when the figure one reads changes. */
function tellAuto(stores: Stores, { msPerSecond, why }: AutoPace): void {
  const { auto } = stores.player.getState();
  const readable = readablePace(msPerSecond);
  if (auto.msPerSecond !== readable || auto.why !== why) {
    stores.player.setState({ auto: { msPerSecond: readable, why } });
  }
}
