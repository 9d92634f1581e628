/**
 * Builds the shapes to draw in the timeline for a range of time. The result is a pure function of
 * the run and the display settings.
 */
import { ticks } from 'd3';
import type { SentMessageRecord } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import {
  KEY_EVENT_KINDS,
  EVENT_SYMBOL_STYLES,
  isEventSymbolAlwaysShown,
} from '../../narration/key-events/keyEvent';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { countSentUntil } from '../../narration/key-events/notableEvents';
import { formatMessageLabel } from '../../narration/formatMessageName';
import { countMessagesByBin, getHistogramBinLevel } from './messageHistogram';
import { estimateTextWidth } from '../fontMetrics';
import { buildTimelineMessageLines } from './messageLine';
import { NodeStatusHistory } from './nodeStatusHistory';
import type {
  NodeTrafficHistogram,
  TimelineKeyEventMark,
  TimelineEventDot,
  TimelineEventDotKind,
  TimelineScene,
  TimelineViewOptions,
  TimelinePlotArea,
  NodeStatusSpanMark,
} from './types';
import { placeTimelineMessageLabels } from './messageLabels';
import { placeTimelineNodeNames, placeTimelineTermLabels } from './laneLabels';
import { getSentMessageAppearance } from '../messages/messageAppearance';

/**
 * If more messages than this are visible, the timeline shows histograms instead of one line per
 * message.
 */
export const MAX_TIMELINE_MESSAGE_LINES = 4000;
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

export function buildTimelineScene(run: RunView, view: TimelineViewOptions): TimelineScene {
  const { ids } = run.world;
  const history = new NodeStatusHistory(run);
  const plot = computeTimelinePlotArea(view, ids.length);
  const shown = getVisibleMessages(run, plot);
  const isDense = shown === null;
  const lines = isDense ? [] : buildTimelineMessageLines(run, plot, shown);
  const spans = buildStatusSpans(run, history, plot);
  const dots = isDense ? [] : buildEventDots(run, plot);
  const { words: messageLabels, room } = placeTimelineMessageLabels(lines, plot, ({ sent, kind }) =>
    formatMessageLabel(
      kind.face.carries === undefined ? kind : getSentMessageAppearance(run, sent),
    ),
  );
  const words = [...messageLabels, ...placeTimelineTermLabels(history, run, plot, view, room)];
  const rows = ids.map((_, lane) => timelineLaneToY(plot, lane));
  return {
    plot,
    lines,
    bands: isDense ? buildHistograms(run, plot) : [],
    dots,
    spans,
    marks: buildKeyEventMarks(run, plot),
    words,
    names: placeTimelineNodeNames(history, run, rows, plot, view),
    ticks: buildAxisTicks(plot, view),
    playheadX: timeToTimelineX(plot, run.playhead.us),
  };
}

/** Returns the messages to draw as lines, in send order, or null if there are too many. */
function getVisibleMessages(
  run: RunView,
  { window }: TimelinePlotArea,
): readonly SentMessageRecord[] | null {
  const found: SentMessageRecord[] = [];
  const end = countSentUntil(run, window.fromUs + window.spanUs);
  for (let sent = 0; sent < end; sent++) {
    const message = run.trace.sent(sent);
    const { from, to, endedBy, endedUs } = message;
    if (from === to || (endedBy >= 0 && endedUs < window.fromUs)) continue;
    if (found.push(message) > MAX_TIMELINE_MESSAGE_LINES) return null;
  }
  return found;
}

const DOT_KIND_BY_EVENT: { readonly [kind: string]: TimelineEventDotKind } = {
  timer: 'timer',
  written: 'written',
  start: 'start',
  restart: 'start',
  request: 'asked',
  act: 'asked',
};

function buildEventDots(run: RunView, plot: TimelinePlotArea): readonly TimelineEventDot[] {
  const { trace } = run;
  const first = trace.countAt(plot.window.fromUs - 1);
  const last = trace.countAt(plot.window.fromUs + plot.window.spanUs);
  if (last - first > MAX_EVENT_DOTS) return [];
  const dots: TimelineEventDot[] = [];
  for (let event = first; event < last; event++) {
    const kind = DOT_KIND_BY_EVENT[trace.kind(event)];
    if (kind === undefined) continue;
    const y = timelineLaneToY(plot, trace.actorOf(event));
    dots.push({ x: timeToTimelineX(plot, trace.timeUs(event)), y, kind });
  }
  return dots;
}

function buildStatusSpans(
  run: RunView,
  spans: NodeStatusHistory,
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
function buildKeyEventMarks(run: RunView, plot: TimelinePlotArea): readonly TimelineKeyEventMark[] {
  const found: TimelineKeyEventMark[] = [];
  let lastX = -Infinity;
  let freeFrom = -Infinity;
  for (const keyEvent of getKeyEvents(run).all) {
    const { us, kind, nodes } = keyEvent;
    if (us < plot.window.fromUs || us > plot.window.fromUs + plot.window.spanUs) continue;
    const x = timeToTimelineX(plot, us);
    if (!isEventSymbolAlwaysShown(keyEvent) && x - lastX < MIN_MARKER_GAP_PX) continue;
    lastX = x;
    const signX = freeFrom - x > MAX_MARKER_SHIFT_PX ? x : Math.max(x, freeFrom);
    freeFrom = signX + MARKER_WIDTH_PX;
    const ys = nodes
      .map((id) => run.world.ids.indexOf(id))
      .filter((lane) => lane >= 0)
      .map((lane) => timelineLaneToY(plot, lane));
    const { symbol } = KEY_EVENT_KINDS[kind];
    const look = EVENT_SYMBOL_STYLES[symbol];
    found.push({ x, signX, sign: symbol, look, ys });
  }
  return found;
}

function buildHistograms(run: RunView, plot: TimelinePlotArea): NodeTrafficHistogram[] {
  const { window, left, right } = plot;
  const minBinPx = run.world.ids.length > 15 ? 4 : 2;
  const binUs = 1 << getHistogramBinLevel(window.spanUs, right - left, minBinPx);
  const { fromUs, counts } = countMessagesByBin(run, window, binUs);
  const maxCount = Math.max(1, ...counts.map((ofLane) => Math.max(...ofLane)));
  const x = timeToTimelineX(plot, fromUs);
  return counts.map((ofLane, lane) => ({
    y: timelineLaneToY(plot, lane),
    binPx: timeToTimelineX(plot, fromUs + binUs) - x,
    x,
    heights: Float32Array.from(ofLane, (count) => Math.sqrt(count / maxCount)),
  }));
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
