/**
 * Exports the timeline as an image by running the app's canvas painter on a context that produces
 * SVG.
 */
import { spokenWord } from '../narration/attempts';
import { BEATS } from '../narration/beat';
import { beatsOf } from '../narration/beats';
import { TimelinePainter } from '../render/timeline/painter';
import { Bins } from '../scene/timeline/bins';
import { TimelineIndex } from '../scene/timeline/messageIndex';
import { TimelineKinds } from '../scene/timeline/messageKinds';
import { timelinePicture } from '../scene/timeline/picture';
import { TimelineSpans } from '../scene/timeline/spans';
import type { TimelinePicture, TimelineView } from '../scene/timeline/types';
import type { Window } from '../scene/timeline/window';
import type { RunView } from '../session/types';
import { drawInto } from './fromReact';
import type { Look } from './looks';
import { tokens } from './looks';
import { KeptPath, SvgPen } from './pen';
import type { Drawing } from './sheet';
import { signKey } from './signKey';
import type { Speech } from './speech';
import { Shape, add } from './tree';

const ID = 'timeline';

/**
 * Message types are found by replay, so the timeline is built again once the visible ones are
 * resolved.
 */
function pictureOf(run: RunView, view: TimelineView): TimelinePicture {
  const index = new TimelineIndex(run, run.revision);
  index.extend(Infinity);
  const kinds = new TimelineKinds(run);
  const spans = new TimelineSpans(run);
  spans.extend();
  const sources = { run, index, kinds, spans, bins: new Bins(index), cone: null };
  const first = timelinePicture(sources, view);
  if (first.unknown.length === 0) return first;
  for (const sent of first.unknown) kinds.resolve(sent);
  return timelinePicture(sources, view);
}

const MARGIN = 24;
const KEY_GAP = 8;
/** Top padding that keeps the event symbols away from the edge. */
const TOP = 8;

export function timelineDrawing(
  run: RunView,
  speech: Speech,
  look: Look,
  { width, height }: { readonly width: number; readonly height: number },
  window: Window,
): Drawing {
  const { t, words } = speech;
  const inSight = beatsOf(run).all.filter(
    (beat) => beat.us >= window.fromUs && beat.us <= window.fromUs + window.spanUs,
  );
  const key = signKey(
    new Set(inSight.map(({ kind }) => BEATS[kind].sign)),
    speech,
    width - 2 * MARGIN,
  );
  const plotHeight = height - TOP - key.height - KEY_GAP - (key.height > 0 ? MARGIN / 2 : 0);
  const picture = pictureOf(run, {
    window,
    width,
    height: plotHeight,
    message: null,
    cursor: null,
    selectedNode: null,
    hiddenKey: '',
    axis: speech.fineAxis,
    attempt: (attempt) => {
      const badge = spokenWord(run);
      return badge === null ? '' : t('timeline.attempt', { word: words(badge), attempt });
    },
    initials: false,
    loop: { fromUs: null, toUs: null },
  });
  const colour = tokens(look);
  const token = (name: string): string => colour[`--${name}`] ?? '';
  const shape = new Shape('g');
  const pen = new SvgPen(add(shape, 'g', { transform: `translate(0 ${TOP})` }), ID);
  const painter = new TimelinePainter(
    pen as unknown as CanvasRenderingContext2D,
    (px) => pen.tile(px) as unknown as HTMLCanvasElement,
    (d) => new KeptPath(d) as unknown as Path2D,
  );
  painter.paint(
    picture,
    {
      ground: token('ground'),
      ink: token('ink'),
      muted: token('muted'),
      edge: token('edge'),
      line: token('line'),
      lead: token('lead'),
      blue: token('blue'),
      green: token('green'),
      alarm: token('alarm'),
      focus: token('focus'),
      font: '',
    },
    1,
  );
  const below = add(shape, 'g', {
    transform: `translate(${MARGIN} ${TOP + plotHeight + KEY_GAP})`,
  });
  drawInto(below, key.drawn);
  return {
    shape,
    width,
    height,
    title: run.scenario.name ?? '',
    text: t('timeline.region'),
  };
}
