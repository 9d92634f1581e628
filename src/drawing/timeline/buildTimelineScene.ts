/**
 * Builds the shapes to draw in the timeline for a range of time. The result is a pure function of
 * the run and the display settings.
 */
import { ticks } from 'd3';
import type { RunView } from '../../session/types';
import {
  KEY_EVENT_KINDS,
  EVENT_SYMBOL_STYLES,
  isEventSymbolAlwaysShown,
} from '../../narration/key-events/keyEvent';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import type { MessageHistogram } from './messageHistogram';
import { getHistogramBinLevel, HISTOGRAM_BINS_PER_TILE } from './messageHistogram';
import { estimateTextWidth } from '../fontMetrics';
import type { TimelineMessageIndex } from './messageIndex';
import type { TimelineMessageClassifier } from './messageClassifier';
import { buildTimelineMessageLine } from './messageLine';
import type { NodeStatusHistory } from './nodeStatusHistory';
import type {
  NodeTrafficHistogram,
  TimelineKeyEventMark,
  TimelineEventDot,
  TimelineEventDotKind,
  TimelineScene,
  TimelineViewOptions,
  TimelineMessageLine,
  TimelinePlotArea,
  NodeStatusSpanMark,
} from './types';
import { placeTimelineMessageLabels } from './messageLabels';
import { placeTimelineNodeNames, placeTimelineTermLabels } from './laneLabels';
import { getCutLinksChanges } from '../messages/messageProgress';

/**
 * If more messages than this are visible, the timeline shows histograms instead of one line per
 * message.
 */
export const MAX_TIMELINE_MESSAGE_LINES = 4000;
/**
 * If the visible time range has more messages than this, the timeline switches to histograms
 * without visiting them.
 */
const MAX_MESSAGES_TO_VISIT = 40_000;
const MAX_EVENT_DOTS = 6000;
const MIN_SPAN_PX = 3;
const MIN_MARKER_GAP_PX = 10;
/** Width of an event marker on the timeline. */
const MARKER_WIDTH_PX = 13;
const MAX_MARKER_SHIFT_PX = 40;
/** Left margin of the timeline, which holds the node names. */
const LEFT_PX = 72;
const LEFT_NARROW_PX = 52;
const NARROW_PX = 640;
const RIGHT_PX = 12;
const TOP_PX = 26;
const BOTTOM_PX = 24;
const TICK_SPACING_PX = 96;

/** The run and its indexes, from which the timeline is built. */
export interface TimelineSources {
  readonly run: RunView;
  readonly index: TimelineMessageIndex;
  readonly kinds: TimelineMessageClassifier;
  readonly spans: NodeStatusHistory;
  readonly bins: MessageHistogram;
}

function computeTimelinePlotArea(
  { width, height, window }: TimelineViewOptions,
  lanes: number,
): TimelinePlotArea {
  const bottom = Math.max(TOP_PX + 20, height - BOTTOM_PX);
  const left = width < NARROW_PX ? LEFT_NARROW_PX : LEFT_PX;
  const right = Math.max(left + 20, width - RIGHT_PX);
  const rowPx = (bottom - TOP_PX) / Math.max(1, lanes);
  return { width, height, left, top: TOP_PX, right, bottom, rowPx, window };
}

export function timeToTimelineX({ left, right, window }: TimelinePlotArea, us: number): number {
  return left + ((us - window.fromUs) / window.spanUs) * (right - left);
}

export function timelineLaneToY({ top, rowPx }: TimelinePlotArea, lane: number): number {
  return top + (lane + 0.5) * rowPx;
}

export function buildTimelineScene(
  sources: TimelineSources,
  view: TimelineViewOptions,
): TimelineScene {
  const { run, kinds } = sources;
  const { ids } = run.world;
  const plot = computeTimelinePlotArea(view, ids.length);
  const shown = getVisibleMessages(sources, plot);
  const isDense = shown === null;
  const lines = isDense ? [] : buildLines(sources, plot, shown);
  const spans = buildStatusSpans(sources, plot);
  const dots = isDense ? [] : buildEventDots(sources, plot);
  const { words: messageLabels, room } = placeTimelineMessageLabels(lines, plot, (sent) =>
    kinds.label(sent),
  );
  const words = [
    ...messageLabels,
    ...placeTimelineTermLabels(sources.spans, run, plot, view, room),
  ];
  const unknown: number[] = [];
  for (const sent of shown ?? []) if (kinds.getKindId(sent) === 0) unknown.push(sent);
  const rows = ids.map((_, lane) => timelineLaneToY(plot, lane));
  return {
    plot,
    lines,
    bands: isDense ? buildHistograms(sources, plot) : [],
    dots,
    spans,
    marks: buildKeyEventMarks(sources, plot),
    words,
    names: placeTimelineNodeNames(sources.spans, run, rows, plot, view),
    ticks: buildAxisTicks(plot, view),
    playheadX: timeToTimelineX(plot, run.playhead.us),
    unknown,
  };
}

/** Returns the messages to draw as lines, in send order, or null if there are too many. */
function getVisibleMessages(
  { index }: TimelineSources,
  plot: TimelinePlotArea,
): readonly number[] | null {
  const { fromUs, spanUs } = plot.window;
  const count = index.countSendsUntil(fromUs + spanUs) - index.countSendsUntil(fromUs - 1);
  if (count > MAX_MESSAGES_TO_VISIT) return null;
  const found: number[] = [];
  index.forEachInFlight(fromUs, fromUs + spanUs, (sent) => {
    if (found.length > MAX_TIMELINE_MESSAGE_LINES || index.from[sent] === index.to[sent]) return;
    found.push(sent);
  });
  return found.length > MAX_TIMELINE_MESSAGE_LINES ? null : found;
}

function buildLines(
  sources: TimelineSources,
  plot: TimelinePlotArea,
  shown: readonly number[],
): readonly TimelineMessageLine[] {
  const changes = getCutLinksChanges(sources.run, sources.run.frontier.event);
  return shown.map((sent) => buildTimelineMessageLine(sources, plot, sent, changes));
}

const DOT_KIND_BY_EVENT: { readonly [kind: string]: TimelineEventDotKind } = {
  timer: 'timer',
  written: 'written',
  start: 'start',
  restart: 'start',
  request: 'asked',
  act: 'asked',
};

function buildEventDots(
  { run, index }: TimelineSources,
  plot: TimelinePlotArea,
): readonly TimelineEventDot[] {
  const { trace } = run;
  const first = trace.countAt(plot.window.fromUs - 1);
  const last = Math.min(index.events, trace.countAt(plot.window.fromUs + plot.window.spanUs));
  if (last - first > MAX_EVENT_DOTS) return [];
  const dots: TimelineEventDot[] = [];
  for (let event = first; event < last; event++) {
    const kind = DOT_KIND_BY_EVENT[trace.kind(event)];
    if (kind === undefined) continue;
    const y = timelineLaneToY(plot, trace.actorOf(event));
    dots.push({ event, x: timeToTimelineX(plot, trace.timeUs(event)), y, kind });
  }
  return dots;
}

function buildStatusSpans(
  { run, spans }: TimelineSources,
  plot: TimelinePlotArea,
): readonly NodeStatusSpanMark[] {
  const { fromUs, spanUs } = plot.window;
  const marks: NodeStatusSpanMark[] = [];
  run.world.ids.forEach((id, lane) => {
    const y = timelineLaneToY(plot, lane);
    spans.visit(
      id,
      fromUs,
      fromUs + spanUs,
      run.frontier.us,
      ({ fromUs: at, look, paused }, to) => {
        const x1 = Math.max(plot.left - 4, timeToTimelineX(plot, at));
        const least = look === 'leads' || look === 'claims' ? MIN_SPAN_PX : 0;
        const x2 = Math.min(plot.right + RIGHT_PX, Math.max(x1 + least, timeToTimelineX(plot, to)));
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
function buildKeyEventMarks(
  { run, index }: TimelineSources,
  plot: TimelinePlotArea,
): readonly TimelineKeyEventMark[] {
  const found: TimelineKeyEventMark[] = [];
  let lastX = -Infinity;
  let freeFrom = -Infinity;
  for (const keyEvent of getKeyEvents(run).all) {
    const { us, event, until, kind, nodes } = keyEvent;
    if (us < plot.window.fromUs || us > plot.window.fromUs + plot.window.spanUs) continue;
    const x = timeToTimelineX(plot, us);
    if (!isEventSymbolAlwaysShown(keyEvent) && x - lastX < MIN_MARKER_GAP_PX) continue;
    lastX = x;
    const signX = freeFrom - x > MAX_MARKER_SHIFT_PX ? x : Math.max(x, freeFrom);
    freeFrom = signX + MARKER_WIDTH_PX;
    const ys = nodes
      .map((id) => index.lane(id))
      .filter((lane) => lane >= 0)
      .map((lane) => timelineLaneToY(plot, lane));
    const { symbol } = KEY_EVENT_KINDS[kind];
    const look = EVENT_SYMBOL_STYLES[symbol];
    found.push({ event, until, x, signX, sign: symbol, look, ys });
  }
  return found;
}

function buildHistograms(
  { run, bins }: TimelineSources,
  plot: TimelinePlotArea,
): NodeTrafficHistogram[] {
  const { fromUs, spanUs } = plot.window;
  const lanes = run.world.ids.length;
  const minBinPx = lanes > 15 ? 4 : 2;
  const level = getHistogramBinLevel(spanUs, plot.right - plot.left, minBinPx);
  const tiles = bins.getTiles(level, fromUs, fromUs + spanUs);
  const [first] = tiles;
  if (first === undefined) return [];
  const counts = tiles.length * HISTOGRAM_BINS_PER_TILE;
  let maxCount = 1;
  for (const tile of tiles) for (const count of tile.counts) if (count > maxCount) maxCount = count;
  const binPx =
    timeToTimelineX(plot, first.fromUs + first.binUs) - timeToTimelineX(plot, first.fromUs);
  return run.world.ids.map((_, lane) => {
    const heights = new Float32Array(counts);
    tiles.forEach((tile, at) => {
      for (let bin = 0; bin < HISTOGRAM_BINS_PER_TILE; bin++) {
        const count = tile.counts[lane * HISTOGRAM_BINS_PER_TILE + bin] as number;
        heights[at * HISTOGRAM_BINS_PER_TILE + bin] = count === 0 ? 0 : Math.sqrt(count / maxCount);
      }
    });
    return {
      y: timelineLaneToY(plot, lane),
      binPx,
      x: timeToTimelineX(plot, first.fromUs),
      heights,
    };
  });
}

/** Returns round tick times, spaced so that their labels never overlap. */
function buildAxisTicks(plot: TimelinePlotArea, view: TimelineViewOptions): TimelineScene['ticks'] {
  const { fromUs, spanUs } = plot.window;
  const wanted = Math.max(2, Math.floor((plot.right - plot.left) / TICK_SPACING_PX));
  const at = ticks(fromUs / 1000, (fromUs + spanUs) / 1000, wanted);
  const stepUs = at.length > 1 ? ((at[1] as number) - (at[0] as number)) * 1000 : spanUs;
  let freeFrom = plot.left - 12;
  return at.flatMap((ms) => {
    const us = Math.round(ms * 1000);
    const text = view.axis(us, stepUs, (at.at(-1) ?? ms) * 1000);
    const x = timeToTimelineX(plot, us);
    const half = estimateTextWidth(text, 13) / 2;
    if (x - half < freeFrom || x + half > plot.width - 2) return [];
    freeFrom = x + half + 8;
    return [{ x, text }];
  });
}
