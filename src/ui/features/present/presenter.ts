/**
 * Next and Back navigation for presentations, through a whole lesson or through the key events of a
 * single run. This module only decides the order. The lesson controller decides what each scene
 * shows.
 */
import type { Beat } from '../../../narration/beat';
import { beatsOf } from '../../../narration/beats';
import { untilUsOf } from '../../../scenario/shift';
import type { Session } from '../../../session/types';
import type { App } from '../../state/context/app';
import { wantsStillness } from '../../state/persistence/theme';
import {
  look,
  reveal,
  showUnanswered,
  stopAt,
  taskState,
  toScene,
  toSceneSeen,
} from '../lesson/conductor';
import type { Standing } from '../../state/stores/lessonStore';
import { isAsked } from '../../state/stores/lessonStore';
import { atEnd } from '../../state/player/end';
import { nextPress } from './presses';
import type { NextPress } from './presses';
import { roomStore } from './roomStore';

/** Virtual time to compute per step while searching for the next key event. */
const LOOK_US = 1000;
/** Search limits in virtual time, for the next key event and for a task's solution. */
const FAR_US = 60_000_000;
const TASK_US = 10_000_000;

/**
 * Returns what Next does in the current lesson. Null means that no lesson is open, so Next steps to
 * the next key event.
 */
export function pressNow({ session, stores }: App): NextPress | null {
  const { standing, coming } = stores.lesson.getState();
  if (standing === null) return coming ? 'wait' : null;
  const isComing = standing.onStage !== null && session.scenario !== standing.onStage;
  if (isComing) return 'wait';
  const over = standing.end !== null || atEnd(session);
  return nextPress(standing, { playing: stores.player.getState().playing, over });
}

export async function goOn(app: App): Promise<void> {
  if (lighten()) return;
  const press = pressNow(app);
  const { standing } = app.stores.lesson.getState();
  if (press === 'wait') return;
  if (standing === null) app.controls.beatForward();
  else if (press === 'play') await play(app, standing);
  else if (press === 'hurry') hurry(app, standing);
  else if (press === 'reveal') reveal(app, true);
  else if (press === 'scene' || press === 'end') toScene(app, standing.at + 1);
}

/** Undoes whatever the last Next showed. */
export function goBack(app: App): void {
  if (lighten()) return;
  const { session, stores } = app;
  const { standing } = stores.lesson.getState();
  if (pressNow(app) === 'wait') return;
  if (standing === null) {
    app.controls.beatBack();
    return;
  }
  const { at, run, loaded, revealed } = standing;
  const scene = loaded.lesson.scenes[at];
  const from = run?.from ?? null;
  const { playhead } = session;
  const isMoved = from !== null && (playhead.event > from.event || playhead.us > from.us);
  if (scene === undefined || !isMoved) {
    if (at > 0) toSceneSeen(app, at - 1);
  } else if (scene.ask !== undefined && revealed) reveal(app, false);
  else {
    const beat = beatsOf(session).previous(playhead.event);
    if (scene.task === undefined && beat !== null && beat.until > from.event)
      stopAt(app, { event: beat.until, us: beat.us });
    else toScene(app, at);
    look(app);
  }
}

/** Opens a scene at its start. */
export function goToScene(app: App, at: number): void {
  lighten();
  toScene(app, at);
}

/** Pauses playback, and blanks or restores the audience's screen. */
export function darken({ controls }: App): void {
  controls.pause();
  roomStore.setState(({ dark }) => ({ dark: !dark }));
}

/** Returns true if the screen was black, in which case the key press does nothing else. */
function lighten(): boolean {
  const { dark } = roomStore.getState();
  if (dark) roomStore.setState({ dark: false });
  return dark;
}

/**
 * Plays to the next key event or the end of the scene. Jumps there if the user prefers reduced
 * motion.
 */
async function play(app: App, standing: Standing): Promise<void> {
  const { session, stores, controls, frames } = app;
  if (isAsked(standing) && !(await showUnanswered(app))) return;
  if (wantsStillness()) {
    hurry(app, standing);
    return;
  }
  const from = session.playhead.event;
  controls.play();
  const off = frames.on('player', () => {
    if (stores.player.getState().playing) {
      const beat = beatsOf(session).next(from);
      if (beat === null || beat.until > session.playhead.event || isLast(app, beat)) return;
      stopAt(app, { event: beat.until, us: beat.us });
    }
    off();
  });
}

/** True if the scene ends with this key event, so playback stops there anyway. */
function isLast({ session, stores }: App, { us, until }: Beat): boolean {
  const { run = null } = stores.lesson.getState().standing ?? {};
  const last = run?.until?.event ?? Infinity;
  return until >= last || us >= (untilUsOf(session.scenario) ?? Infinity);
}

/** Jumps to where playback would have paused. In a task, that is where the task is solved. */
function hurry(app: App, { loaded, at }: Standing): void {
  const { session, controls } = app;
  const hasTask = loaded.lesson.scenes[at]?.task !== undefined;
  const farUs = session.playhead.us + (hasTask ? TASK_US : FAR_US);
  const endUs = Math.min(farUs, untilUsOf(session.scenario) ?? Infinity);
  const isThere = (): boolean =>
    !hasTask || atEnd(session) || session.playhead.us >= endUs || taskState(app)?.solved === true;
  do {
    const beat = nextBeat(session, endUs);
    if (beat === null || (!hasTask && isLast(app, beat))) session.seekUs(endUs);
    else session.seekEvent(beat.until);
  } while (!isThere());
  controls.pause();
  look(app);
}

/** Finds the next key event before `endUs`, computing no more of the run than necessary. */
function nextBeat(session: Session, endUs: number): Beat | null {
  const from = session.playhead.event;
  let beat = beatsOf(session).next(from);
  while (beat === null && session.ended === null && session.frontier.us < endUs) {
    session.computeTo(Math.min(session.frontier.us + LOOK_US, endUs), Infinity);
    beat = beatsOf(session).next(from);
  }
  return beat;
}
