/**
 * Presents by two presses, on and back: through a lesson from its first scene to its end, or through the beats of a
 * single run. What a scene shows is the conductor's; here is only the order in which a room gets to see it.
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

/** Virtual us that are computed at a time while the next beat is looked for. */
const LOOK_US = 1000;
/** How far one looks for it, and how far for the solution of a task. */
const FAR_US = 60_000_000;
const TASK_US = 10_000_000;

/** What the next press does to the lesson that stands; null: there is none, and it goes to the next beat of the run. */
export function pressNow({ session, stores }: App): NextPress | null {
  const { standing, coming } = stores.lesson.getState();
  if (standing === null) return coming ? 'wait' : null;
  const isComing = standing.onStage !== null && session.scenario !== standing.onStage;
  if (isComing) return 'wait';
  const over = standing.end !== null || atEnd(session);
  return nextPress(standing, { playing: stores.player.getState().playing, over });
}

/** On: whatever comes next. */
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

/** Back: takes away what the last press on has shown, whatever that was. */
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

/** Another scene, from its start. */
export function goToScene(app: App, at: number): void {
  lighten();
  toScene(app, at);
}

/** Makes the screen of the room black, or shows the picture again. Meanwhile nothing happens. */
export function darken({ controls }: App): void {
  controls.pause();
  roomStore.setState(({ dark }) => ({ dark: !dark }));
}

/** True if the screen was black: that is all that a press does then. */
function lighten(): boolean {
  const { dark } = roomStore.getState();
  if (dark) roomStore.setState({ dark: false });
  return dark;
}

/** Plays to the next beat, or to the end of the scene; at once for whoever wants no motion. */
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

/** True if nothing happens after that beat any more: then the run rests where the scene ends. */
function isLast({ session, stores }: App, { us, until }: Beat): boolean {
  const { run = null } = stores.lesson.getState().standing ?? {};
  const last = run?.until?.event ?? Infinity;
  return until >= last || us >= (untilUsOf(session.scenario) ?? Infinity);
}

/** Where the run was going to rest, it stands at once: in a task that is where it is solved. */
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

/** The next beat before that instant; the run is computed no further than it must be. */
function nextBeat(session: Session, endUs: number): Beat | null {
  const from = session.playhead.event;
  let beat = beatsOf(session).next(from);
  while (beat === null && session.ended === null && session.frontier.us < endUs) {
    session.computeTo(Math.min(session.frontier.us + LOOK_US, endUs), Infinity);
    beat = beatsOf(session).next(from);
  }
  return beat;
}
