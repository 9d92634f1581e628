/**
 * Builds the timeline's display list for a time window: message lines, spans, markers and labels.
 * The result is a pure function of the indexed run and the view settings.
 */
import { ticks } from 'd3';
import type { RunView } from '../../session/types';
import { BEATS, SIGNS, staysMarked } from '../../narration/beat';
import { beatsOf } from '../../narration/beats';
import type { Bins } from './bins';
import { levelFor, TILE_BINS } from './bins';
import type { Cone } from './cone';
import { textWidth } from '../fontMetrics';
import type { TimelineIndex } from './messageIndex';
import type { TimelineKinds } from './messageKinds';
import { lineOf } from './messageLine';
import type { TimelineSpans } from './spans';
import type {
  Band,
  BeatMark,
  Dot,
  DotKind,
  TimelinePicture,
  TimelineView,
  Light,
  Line,
  LoopMark,
  Plot,
  SpanMark,
} from './types';
import { placeMessages } from './messageWords';
import { placeNames, placeTries } from './nodeWords';
import { linkChanges } from '../flightProgress';

/** With more lines than this, histograms are drawn instead. */
export const LINES_MAX = 4000;
/**
 * With more messages than this in the window, histograms are drawn without first checking how many
 * are hidden.
 */
const FILTER_MAX = 40_000;
const DOTS_MAX = 6000;
const LEAST_SPAN_PX = 3;
const LEAST_MARK_GAP_PX = 10;
/** Width of a key event marker, and how far it may be shifted from its time to avoid a neighbor. */
const SIGN_PX = 13;
const NUDGE_MAX_PX = 40;
/** Margins for node names, key event markers and the time axis. */
const LEFT_PX = 72;
const LEFT_NARROW_PX = 52;
const NARROW_PX = 640;
const RIGHT_PX = 12;
const TOP_PX = 26;
const BOTTOM_PX = 24;
const TICK_ROOM_PX = 96;

/** The run and its indexes, from which the timeline is built. */
export interface TimelineSources {
  readonly run: RunView;
  readonly index: TimelineIndex;
  readonly kinds: TimelineKinds;
  readonly spans: TimelineSpans;
  readonly bins: Bins;
  readonly cone: Cone | null;
}

export function plotOf({ width, height, window }: TimelineView, lanes: number): Plot {
  const bottom = Math.max(TOP_PX + 20, height - BOTTOM_PX);
  const left = width < NARROW_PX ? LEFT_NARROW_PX : LEFT_PX;
  const right = Math.max(left + 20, width - RIGHT_PX);
  const rowPx = (bottom - TOP_PX) / Math.max(1, lanes);
  return { width, height, left, top: TOP_PX, right, bottom, rowPx, window };
}

export function xOf({ left, right, window }: Plot, us: number): number {
  return left + ((us - window.fromUs) / window.spanUs) * (right - left);
}

export function usOf({ left, right, window }: Plot, x: number): number {
  return window.fromUs + ((x - left) / (right - left)) * window.spanUs;
}

export function yOf({ top, rowPx }: Plot, lane: number): number {
  return top + (lane + 0.5) * rowPx;
}

export function timelinePicture(from: TimelineSources, view: TimelineView): TimelinePicture {
  const { run, index, kinds, cone } = from;
  const { ids } = run.world;
  const plot = plotOf(view, ids.length);
  const { fromUs, spanUs } = view.window;
  const toUs = fromUs + spanUs;
  if (cone !== null) {
    const slack = plot.window.spanUs * 0.02;
    cone.reach(run.trace.countAt(fromUs - slack), run.trace.countAt(toUs + slack));
  }
  const shown = chosen(from, plot);
  const isDense = shown === null;
  const lines = isDense ? [] : linesOf(from, plot, shown, view);
  const spans = spansOf(from, plot);
  const dots = isDense ? [] : dotsOf(from, plot);
  const { words: said, room } = placeMessages(lines, plot, view, (sent) => kinds.label(sent));
  const words = [...said, ...placeTries(from.spans, run, plot, view, room)];
  const unknown: number[] = [];
  for (const sent of shown ?? []) if (kinds.of(sent) === 0) unknown.push(sent);
  const rows = ids.map((_, lane) => yOf(plot, lane));
  return {
    plot,
    rows,
    lines,
    bands: isDense ? bandsOf(from, plot, view) : [],
    dots,
    spans,
    marks: marksIn(from, plot),
    words,
    names: placeNames(from.spans, run, rows, plot, view),
    ticks: ticksOf(plot, view),
    playheadX: xOf(plot, run.playhead.us),
    loop: loopOf(plot, view),
    knownX: xOf(plot, Math.min(run.frontier.us, index.events < run.trace.length ? 0 : Infinity)),
    dims: cone !== null,
    us: run.playhead.us,
    cursor: cursorOf(run, plot, view),
    unknown,
  };
}

/** Returns the messages to draw as lines, in send order, or null if there are too many. */
function chosen({ index, kinds }: TimelineSources, plot: Plot): readonly number[] | null {
  const { fromUs, spanUs } = plot.window;
  const count = index.sendsUntil(fromUs + spanUs) - index.sendsUntil(fromUs - 1);
  if (count > FILTER_MAX) return null;
  const found: number[] = [];
  index.crossing(fromUs, fromUs + spanUs, (sent) => {
    if (found.length > LINES_MAX || index.from[sent] === index.to[sent]) return;
    if (kinds.shows(sent, index.types[index.type[sent] as number] as string)) found.push(sent);
  });
  return found.length > LINES_MAX ? null : found;
}

function light(cone: Cone | null, lit: ReturnType<Cone['of']>): Light {
  if (cone === null) return 1;
  return lit === 'none' ? 0 : 2;
}

function linesOf(
  from: TimelineSources,
  plot: Plot,
  shown: readonly number[],
  { message }: TimelineView,
): readonly Line[] {
  const { cone, run } = from;
  const changes = linkChanges(run, run.frontier.event);
  return shown.map((sent) => ({
    ...lineOf(from, plot, sent, changes),
    light: light(cone, cone?.ofSend(sent) ?? 'none'),
    picked: sent === message,
  }));
}

const DOTS: { readonly [kind: string]: DotKind } = {
  timer: 'timer',
  written: 'written',
  start: 'start',
  restart: 'start',
  deliver: 'handled',
  request: 'asked',
  act: 'asked',
};

function dotsOf({ run, cone, index, kinds }: TimelineSources, plot: Plot): readonly Dot[] {
  const { trace } = run;
  const first = trace.countAt(plot.window.fromUs - 1);
  const last = Math.min(index.events, trace.countAt(plot.window.fromUs + plot.window.spanUs));
  if (last - first > DOTS_MAX) return [];
  const dots: Dot[] = [];
  for (let event = first; event < last; event++) {
    const kind = DOTS[trace.kind(event)];
    if (kind === undefined) continue;
    if (kind === 'handled') {
      const sent = trace.messageOf(event);
      const type = sent < 0 ? '' : (index.types[index.type[sent] as number] as string);
      if (sent >= 0 && !kinds.shows(sent, type)) continue;
    }
    const y = yOf(plot, trace.actorOf(event));
    const lit = light(cone, cone?.of(event) ?? 'none');
    dots.push({ event, x: xOf(plot, trace.timeUs(event)), y, kind, light: lit });
  }
  return dots;
}

function spansOf({ run, spans }: TimelineSources, plot: Plot): readonly SpanMark[] {
  const { fromUs, spanUs } = plot.window;
  const marks: SpanMark[] = [];
  run.world.ids.forEach((id, lane) => {
    const y = yOf(plot, lane);
    spans.visit(
      id,
      fromUs,
      fromUs + spanUs,
      run.frontier.us,
      ({ fromUs: at, look, paused }, to) => {
        const x1 = Math.max(plot.left - 4, xOf(plot, at));
        const least = look === 'leads' || look === 'claims' ? LEAST_SPAN_PX : 0;
        const x2 = Math.min(plot.right + RIGHT_PX, Math.max(x1 + least, xOf(plot, to)));
        if (x2 > x1) marks.push({ x1, x2, y, look, paused });
      },
    );
  });
  return marks;
}

/**
 * Builds the key event markers. Faults, elections and violations always get one. Minor events are
 * skipped if they are too close to the previous marker.
 */
function marksIn({ run, cone, index }: TimelineSources, plot: Plot): readonly BeatMark[] {
  const found: BeatMark[] = [];
  let lastX = -Infinity;
  let freeFrom = -Infinity;
  for (const beat of beatsOf(run).all) {
    const { us, event, until, kind, nodes } = beat;
    if (us < plot.window.fromUs || us > plot.window.fromUs + plot.window.spanUs) continue;
    const x = xOf(plot, us);
    if (!staysMarked(beat) && x - lastX < LEAST_MARK_GAP_PX) continue;
    lastX = x;
    const signX = freeFrom - x > NUDGE_MAX_PX ? x : Math.max(x, freeFrom);
    freeFrom = signX + SIGN_PX;
    const ys = nodes
      .map((id) => index.lane(id))
      .filter((lane) => lane >= 0)
      .map((lane) => yOf(plot, lane));
    const lit = event < run.trace.length ? (cone?.of(event) ?? 'none') : 'none';
    const { sign } = BEATS[kind];
    const look = SIGNS[sign];
    found.push({ event, until, x, signX, sign, look, ys, light: light(cone, lit) });
  }
  return found;
}

function bandsOf(
  { run, index, kinds, bins }: TimelineSources,
  plot: Plot,
  view: TimelineView,
): Band[] {
  const { fromUs, spanUs } = plot.window;
  const lanes = run.world.ids.length;
  const leastPx = lanes > 15 ? 4 : 2;
  const level = levelFor(spanUs, plot.right - plot.left, leastPx);
  bins.under(view.hiddenKey);
  const shows = (sent: number): boolean =>
    kinds.shows(sent, index.types[index.type[sent] as number] as string);
  const tiles = bins.cover(level, fromUs, fromUs + spanUs, shows);
  const [first] = tiles;
  if (first === undefined) return [];
  const counts = tiles.length * TILE_BINS;
  let most = 1;
  for (const tile of tiles) for (const count of tile.counts) if (count > most) most = count;
  const binPx = xOf(plot, first.fromUs + first.binUs) - xOf(plot, first.fromUs);
  return run.world.ids.map((_, lane) => {
    const heights = new Float32Array(counts);
    tiles.forEach((tile, at) => {
      for (let bin = 0; bin < TILE_BINS; bin++) {
        const count = tile.counts[lane * TILE_BINS + bin] as number;
        heights[at * TILE_BINS + bin] = count === 0 ? 0 : Math.sqrt(count / most);
      }
    });
    return { y: yOf(plot, lane), binPx, x: xOf(plot, first.fromUs), heights };
  });
}

/** Returns round tick times, spaced so that their labels never overlap. */
function ticksOf(plot: Plot, view: TimelineView): TimelinePicture['ticks'] {
  const { fromUs, spanUs } = plot.window;
  const wanted = Math.max(2, Math.floor((plot.right - plot.left) / TICK_ROOM_PX));
  const at = ticks(fromUs / 1000, (fromUs + spanUs) / 1000, wanted);
  const stepUs = at.length > 1 ? ((at[1] as number) - (at[0] as number)) * 1000 : spanUs;
  let freeFrom = plot.left - 12;
  return at.flatMap((ms) => {
    const us = Math.round(ms * 1000);
    const text = view.axis(us, stepUs);
    const x = xOf(plot, us);
    const half = textWidth(text, 13) / 2;
    if (x - half < freeFrom || x + half > plot.width - 2) return [];
    freeFrom = x + half + 8;
    return [{ x, text }];
  });
}

/** Returns the ends of the playback loop that lie within the window. */
function loopOf(plot: Plot, { loop }: TimelineView): readonly LoopMark[] {
  const { fromUs, spanUs } = plot.window;
  const mark = (name: 'A' | 'B', us: number | null, inward: 1 | -1): readonly LoopMark[] =>
    us === null || us < fromUs || us > fromUs + spanUs ? [] : [{ name, x: xOf(plot, us), inward }];
  return [...mark('A', loop.fromUs, 1), ...mark('B', loop.toUs, -1)];
}

function cursorOf(
  run: RunView,
  plot: Plot,
  { cursor }: TimelineView,
): { readonly x: number; readonly y: number } | null {
  if (cursor === null || cursor.event >= run.trace.length) return null;
  return { x: xOf(plot, run.trace.timeUs(cursor.event)), y: yOf(plot, cursor.lane) };
}
