/**
 * Renders an animation's frames from a separate session instead of capturing the screen. The
 * session advances at the pace of normal playback, and the last frame is held briefly.
 */
import type { Algorithm, Micros } from '../../../engine/protocol';
import { captionOf } from '../../../export/caption';
import type { Look } from '../../../export/looks';
import { SLIDE, SLIDE_UNITS } from '../../../export/picture';
import { svgOf } from '../../../export/sheet';
import { speechOf } from '../../../export/speech';
import type { StageLook } from '../../../export/stage';
import { stageHeightIn, stageSheet, viewOf } from '../../../export/stage';
import { Shape, asPainted, makeShape } from '../../../export/tree';
import { cruise } from '../../../narration/cruise';
import { autoPace } from '../../../narration/pace';
import { wallSeconds } from '../../../narration/wallSeconds';
import { legendOf } from '../../../scene/legend';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { RunView, Session } from '../../../session/types';
import type { Pace } from '../../state/stores/playerStore';
import { inSlices } from '../../lib/inSlices';
import { staying } from '../stage/legendEntries';
import { Picture } from '../stage/picture';

export interface Stretch {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly pace: Pace;
}

export interface Shown extends Stretch {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  readonly look: Look;
  readonly stage: StageLook;
}

/** How long the last frame is held, so that viewers can see the outcome. */
export const REST_SECONDS = 1.5;

/** Longer animations are impractical for slides. */
export const SECONDS_MAX = 60;

/**
 * Returns the playback duration of a computed range. Above `MAX_ANIMATION_SECONDS` the result may
 * be only a lower bound.
 */
export function secondsOf(run: RunView, { fromUs, toUs, pace }: Stretch): number {
  if (pace !== 'auto') return (toUs - fromUs) / 1000 / pace + REST_SECONDS;
  const { routineUs } = run.algorithm.face.periods(run.params);
  // Check a cheap lower bound first, based on the idle pace, because stepping through hours of a
  // run is slow.
  const least = (toUs - fromUs) / routineUs;
  return (least > SECONDS_MAX ? least : wallSeconds(run, fromUs, toUs)) + REST_SECONDS;
}

const EVENTS_AT_A_TIME = 500;

/** Computes the run to the end of the range in slices. Returns null if the export is canceled. */
async function runTo(shown: Shown, isWanted: () => boolean): Promise<Session | null> {
  const session = createSession(shown.scenario, shown.algorithm);
  const isThere = await inSlices(() => session.computeTo(shown.toUs, EVENTS_AT_A_TIME), isWanted);
  if (!isThere) return null;
  session.seekUs(shown.fromUs);
  return session;
}

/** Yields `perSecond` SVG frames per second of animation. */
export async function* framesOf(
  shown: Shown,
  perSecond: number,
  isWanted: () => boolean,
): AsyncGenerator<string> {
  const session = await runTo(shown, isWanted);
  if (session === null) return;
  const { fromUs, toUs, pace, look } = shown;
  const speech = speechOf(shown.algorithm);
  const { width, height } = SLIDE_UNITS;
  const view = viewOf(speech, { width, height: stageHeightIn(height) }, shown.stage);
  const shape = new Shape('g');
  const picture = new Picture(
    asPainted(shape),
    ({ id }) => id,
    () => false,
    makeShape,
  );
  let legend: ReturnType<typeof staying> = [];
  let going = { exactUs: fromUs, msPerSecond: autoPace(session, fromUs).msPerSecond };
  const advanceTo = (us: Micros, most: number): boolean =>
    session.advanceTo(Math.min(us, toUs), most);
  for (let frame = 0; ; frame++) {
    const wallMs = (1000 * frame) / perSecond;
    picture.paint(session, view, wallMs);
    const { scene } = picture;
    if (scene === null) return;
    legend = staying(legend, legendOf(scene), wallMs);
    const caption = captionOf(session, speech, pace);
    const painted = { scene, shape: shape.cloneNode(true) };
    const sheet = stageSheet(session, speech, caption, painted, height, legend);
    yield svgOf(sheet, { look, transparent: false }, SLIDE.width / width);
    if (session.playhead.us >= toUs || going.exactUs >= toUs) return;
    if (pace === 'auto') going = cruise(session, going, 1 / perSecond, Infinity, advanceTo);
    else {
      const exactUs = going.exactUs + (pace * 1000) / perSecond;
      advanceTo(Math.floor(exactUs), Infinity);
      going = { ...going, exactUs };
    }
  }
}
