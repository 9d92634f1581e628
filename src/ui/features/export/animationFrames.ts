/**
 * Renders an animation's frames from a separate session instead of capturing the screen. The
 * session advances at the pace of normal playback, and waits at each comment and at the last frame.
 */
import { listShownComments } from '../../../comments/placeComments';
import type { PlacedComment } from '../../../comments/placeComments';
import type { Algorithm, Micros } from '../../../engine/protocol';
import { addBugLabel } from '../../../export/bugLabel';
import { buildImageCaption } from '../../../export/imageCaption';
import type { ExportTheme } from '../../../export/inlineSvgStyles';
import { SLIDE_SIZE_PX, SLIDE_VIEWBOX_SIZE } from '../../../export/renderRunSvg';
import { renderSvgDocument } from '../../../export/svgDocument';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { loadFigures } from '../../../render/loadFigures';
import type { StageExportOptions } from '../../../export/clusterViewImage';
import {
  getExportedStageHeight,
  drawStageWithLegendAndCaption,
  createStaticSceneOptions,
} from '../../../export/clusterViewImage';
import { SvgNode, castToDomSvgElement, createHeadlessSvgElement } from '../../../export/svgTree';
import { advanceAutoPlayback } from '../../../narration/pacing/advanceAutoPlayback';
import { computeAutoPlaybackSpeed } from '../../../narration/pacing/autoPlaybackSpeed';
import { getReadingTimeMs } from '../../../narration/pacing/captionReadingTime';
import { computeAutoPlaybackSeconds } from '../../../narration/pacing/playbackDuration';
import { buildStageLegend } from '../../../drawing/legend/buildLegend';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { RunView, Session } from '../../../session/types';
import type { PlaybackSpeed } from '../../state/stores/playerStore';
import { runInTimeSlices } from '../../lib/timeSlicing';
import { mergeLegendEntries } from '../legend/legendEntries';
import { StageRenderer } from '../stage/stageRenderer';

export interface AnimationRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly pace: PlaybackSpeed;
}

export interface AnimationSource extends AnimationRange {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  readonly look: ExportTheme;
  readonly stage: StageExportOptions;
}

/** How long the last frame is held, so that viewers can see the outcome. */
export const FINAL_FRAME_HOLD_SECONDS = 1.5;

/** Longer animations are impractical for slides. */
export const MAX_ANIMATION_SECONDS = 60;

const MIN_COMMENT_SECONDS = 2;

const getReadingSeconds = ({ comment }: PlacedComment): number =>
  Math.max(MIN_COMMENT_SECONDS, getReadingTimeMs(comment.say) / 1000);

const listCommentsIn = (run: RunView, { fromUs, toUs }: AnimationRange): PlacedComment[] =>
  listShownComments(run).filter(({ us }) => fromUs <= us && us <= toUs);

/**
 * Estimates how many seconds it takes to play a time range. Above `MAX_ANIMATION_SECONDS` the
 * result may be only a lower bound.
 */
export function estimateAnimationSeconds(run: RunView, range: AnimationRange): number {
  const { fromUs, toUs, pace } = range;
  const heldSeconds = listCommentsIn(run, range).reduce(
    (sum, one) => sum + getReadingSeconds(one),
    FINAL_FRAME_HOLD_SECONDS,
  );
  if (pace !== 'auto') return (toUs - fromUs) / 1000 / pace + heldSeconds;
  const { routineUs } = run.algorithm.presentation.periods(run.params);
  // First check a cheap lower bound, based on the playback speed of an idle cluster, because
  // stepping through hours of a run is slow.
  const lowerBound = (toUs - fromUs) / routineUs;
  return (
    (lowerBound > MAX_ANIMATION_SECONDS
      ? lowerBound
      : computeAutoPlaybackSeconds(run, fromUs, toUs)) + heldSeconds
  );
}

const EVENTS_PER_SLICE = 500;

/** Computes the run to the end of the range in slices. Returns null if the export is canceled. */
async function prepareSession(
  source: AnimationSource,
  isWanted: () => boolean,
): Promise<Session | null> {
  await loadFigures();
  const session = createSession(source.scenario, source.algorithm);
  const isComputed = await runInTimeSlices(
    () => session.computeTo(source.toUs, EVENTS_PER_SLICE),
    isWanted,
  );
  if (!isComputed) return null;
  session.seekUs(source.fromUs);
  return session;
}

/** Yields `perSecond` SVG frames per second of animation. */
export async function* renderAnimationFrames(
  source: AnimationSource,
  perSecond: number,
  isWanted: () => boolean,
): AsyncGenerator<string> {
  const session = await prepareSession(source, isWanted);
  if (session === null) return;
  const { fromUs, toUs, pace, look } = source;
  const speech = createExportTextFormatter(source);
  const { width, height } = SLIDE_VIEWBOX_SIZE;
  const view = createStaticSceneOptions(
    speech,
    { width, height: getExportedStageHeight(height) },
    source.stage,
  );
  const shape = new SvgNode('g');
  const renderer = new StageRenderer(
    castToDomSvgElement(shape),
    ({ id }) => id,
    () => false,
    createHeadlessSvgElement,
  );
  let legend: ReturnType<typeof mergeLegendEntries> = [];
  let playback = {
    exactUs: fromUs,
    msPerSecond: computeAutoPlaybackSpeed(session, fromUs).msPerSecond,
  };
  const advanceTo = (us: Micros, maxEvents: number): boolean =>
    session.advanceTo(Math.min(us, toUs), maxEvents);
  const comments = listCommentsIn(session, source);
  let heldFrames = 0;
  for (let frame = 0; ; frame++) {
    // A frame may have passed the comment's step.
    if (heldFrames === 0 && comments[0] !== undefined && comments[0].us <= session.playhead.us) {
      const placed = comments.shift()!;
      session.seekEvent(placed.until);
      playback = { ...playback, exactUs: placed.us };
      heldFrames = Math.ceil(getReadingSeconds(placed) * perSecond);
    }
    const wallMs = (1000 * frame) / perSecond;
    renderer.paint(session, heldFrames > 0 ? view : { ...view, resting: undefined }, wallMs);
    const { scene } = renderer;
    if (scene === null) return;
    legend = mergeLegendEntries(legend, buildStageLegend(scene), wallMs);
    const caption = buildImageCaption(session, speech, heldFrames > 0 ? null : pace, {
      seenBy: source.stage.seenBy,
    });
    const painted = { scene, shape: shape.cloneNode(true) };
    const layout = drawStageWithLegendAndCaption(session, speech, caption, painted, height, legend);
    yield renderSvgDocument(
      addBugLabel(layout, session, true),
      { look, transparent: false },
      SLIDE_SIZE_PX.width / width,
    );
    if (heldFrames > 0 && (--heldFrames > 0 || comments[0]?.us === session.playhead.us)) continue;
    if (session.playhead.us >= toUs || playback.exactUs >= toUs) return;
    if (pace === 'auto')
      playback = advanceAutoPlayback(session, playback, 1 / perSecond, Infinity, advanceTo);
    else {
      const exactUs = playback.exactUs + (pace * 1000) / perSecond;
      advanceTo(Math.floor(exactUs), Infinity);
      playback = { ...playback, exactUs };
    }
  }
}
