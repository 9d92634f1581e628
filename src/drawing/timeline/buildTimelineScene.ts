/** Builds the timeline's display list for a time range. It shows nothing that has not been simulated. */
import { ticks } from 'd3';
import type { EventKind } from '../../engine/protocol';
import { EVENT_SYMBOL_STYLES } from '../../narration/key-events/keyEvent';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import { MIN_FONT_PX, estimateTextWidth } from '../fontMetrics';
import { getKeyEventMarkers } from '../leader-bar/keyEventMarkers';
import { shortenName } from '../steps/layoutLaneHeads';
import { layoutPartitions, listSpans, readLaneRole } from '../steps/layoutLanes';
import { layoutArrows, layoutTraffic } from './layoutMessages';
import { layoutTimeoutBars } from './layoutTimeoutBars';
import { listTimeouts } from './listTimeouts';
import { placeLabels } from './placeLabels';
import type { TimeWindow } from './timeWindow';
import type { TimelineDot, TimelineLine, TimelineMarks, TimelinePlot } from './types';
import type { TimelineScene, TimelineText, TimelineWording } from './types';

/** The symbols of key events are above the plot, and the axis is below it. */
export const TIMELINE_MARGIN = { top: 36, right: 24, bottom: 28, left: 28 };
const NAME_WIDTH = { min: 52, max: 170 };
const TICK_SPACING = 110;
const SYMBOL_WIDTH = 14;
/** A symbol moves at most this far to get clear of earlier ones. */
const MAX_SYMBOL_SHIFT = 40;
const MAX_DOTS = 2000;

const DOT_KINDS: { readonly [kind in EventKind]?: TimelineDot['kind'] } = {
  timer: 'timer',
  written: 'written',
  start: 'start',
  restart: 'start',
  request: 'request',
  act: 'request',
};

function createPlot(run: RunView, window: TimeWindow, width: number, height: number): TimelinePlot {
  // A loop within one instant has no length.
  const [fromUs, spanUs] = [window.fromUs, window.spanUs || 1000];
  const { ids } = run.world;
  const widths = ids.map((node) => estimateTextWidth(node, MIN_FONT_PX, true));
  const x = TIMELINE_MARGIN.left + Math.min(NAME_WIDTH.max, Math.max(NAME_WIDTH.min, ...widths));
  const y = TIMELINE_MARGIN.top;
  const [w, h] = [width - x - TIMELINE_MARGIN.right, height - y - TIMELINE_MARGIN.bottom];
  // The last lane needs room for its bars.
  const pitch = h / (ids.length + 0.1);
  const getX = (us: number): number => x + ((us - fromUs) / spanUs) * w;
  const getY = (node: string): number => y + (ids.indexOf(node) + 0.35) * pitch;
  return { x, y, w, h, fromUs, toUs: fromUs + spanUs, pitch, getX, getY };
}

function createVertical(
  kind: TimelineLine['kind'],
  x: number,
  y1: number,
  y2: number,
): TimelineLine {
  return { kind, from: { x, y: y1 }, to: { x, y: y2 } };
}

function layoutLanes(
  run: RunView,
  { fromUs, toUs, getX, getY }: TimelinePlot,
): Pick<TimelineMarks, 'lanes' | 'partitions'> & { readonly pauses: readonly TimelineLine[] } {
  const history = getRunHistory(run);
  const [first, until] = [run.trace.countAt(fromUs), run.trace.countAt(toUs)];
  const changes = [...history.factsIn(first, until), ...run.statusChanges]
    .filter(({ us }) => us > fromUs && us <= toUs)
    .map(({ us }) => us);
  const rows = [...new Set([fromUs, ...changes.sort((a, b) => a - b)])].map((us) => {
    const [count, y] = [run.trace.countAt(us), getX(us)];
    return { first: count, until: count, events: [], top: y, y, bottom: y };
  });
  const end = getX(Math.max(fromUs, Math.min(toUs, run.frontier.us)));
  const lanes = run.world.ids.map((node) => ({
    node,
    x: getY(node),
    spans: listSpans(rows, end, (events) => readLaneRole(run, node, events)),
  }));
  const pauses = lanes.flatMap(({ node, x: y }) =>
    listSpans(rows, end, (events) => history.node(node).paused.after(events))
      .filter(({ status }) => status)
      .map(({ y1, y2 }): TimelineLine => ({
        kind: 'paused',
        from: { x: y1, y },
        to: { x: y2, y },
      })),
  );
  return { lanes, pauses, partitions: layoutPartitions(run, lanes, rows, end) };
}

/** If the lanes are too close for every name, leaders and nodes that are down come first. */
function layoutNames(run: RunView, { x, getY }: TimelinePlot): readonly TimelineText[] {
  const all = run.world.ids.map((node): TimelineText => {
    const role = readLaneRole(run, node, run.playhead.event);
    const kind = role === 'leads' ? 'leader' : role === 'down' ? 'down' : 'name';
    return { kind, text: shortenName(node, NAME_WIDTH.max), x: x - 12, y: getY(node) };
  });
  const names: TimelineText[] = [];
  for (const kind of ['leader', 'down', 'name'])
    for (const name of all)
      if (name.kind === kind && names.every(({ y }) => Math.abs(y - name.y) >= MIN_FONT_PX))
        names.push(name);
  return names;
}

function layoutKeyEvents(
  run: RunView,
  plot: TimelinePlot,
): Pick<TimelineMarks, 'symbols' | 'lines'> {
  const symbols: TimelineMarks['symbols'][number][] = [];
  const lines: TimelineLine[] = [];
  const keyEvents = getKeyEvents(run).all;
  let freeX = -Infinity;
  for (const [at, { us, kind, always }] of getKeyEventMarkers(run).entries()) {
    const x = plot.getX(us);
    if (us < plot.fromUs || us > plot.toUs || (!always && x < freeX)) continue;
    const symbolX = freeX - x > MAX_SYMBOL_SHIFT ? x : Math.max(x, freeX);
    freeX = Math.max(freeX, symbolX + SYMBOL_WIDTH);
    const look = EVENT_SYMBOL_STYLES[kind];
    symbols.push({ kind, look, x: symbolX, y: plot.y - 14 });
    const ys = keyEvents[at]!.nodes.filter((node) => run.world.ids.includes(node)).map(plot.getY);
    if (kind === 'crash' || kind === 'repair' || kind === 'fault')
      symbols.push(...ys.map((y) => ({ kind, look, x, y })));
    const isSevere = kind === 'violation' || kind === 'crash' || kind === 'partition';
    const bottom = kind === 'partition' || ys.length === 0 ? plot.y + plot.h : Math.max(...ys);
    if (isSevere || (kind !== 'other' && ys.length > 0))
      lines.push(createVertical(isSevere ? 'fault' : 'guide', x, plot.y - 6, bottom));
  }
  return { symbols, lines };
}

function layoutDots({ trace, world }: RunView, plot: TimelinePlot): readonly TimelineDot[] {
  const dots: TimelineDot[] = [];
  const until = trace.countAt(plot.toUs);
  for (let event = trace.countAt(plot.fromUs - 1); event < until; event++) {
    const kind = DOT_KINDS[trace.kind(event)];
    if (kind === undefined) continue;
    const [x, y] = [plot.getX(trace.timeUs(event)), plot.getY(world.ids[trace.actorOf(event)]!)];
    if (dots.push({ kind, x, y }) > MAX_DOTS) return [];
  }
  return dots;
}

export function buildTimelineScene(
  run: RunView,
  window: TimeWindow,
  { width, height }: { readonly width: number; readonly height: number },
  wording: TimelineWording,
): TimelineScene {
  const plot = createPlot(run, window, width, height);
  const { fromUs, toUs, getX } = plot;
  const bottom = plot.y + plot.h;
  const times = ticks(fromUs, toUs, Math.floor(plot.w / TICK_SPACING));
  const axis = times.map((us): TimelineText => {
    const text = wording.fineAxis(us, (times[1] ?? toUs) - times[0]!, times.at(-1)!);
    const x = Math.min(getX(us), width - 2 - estimateTextWidth(text, MIN_FONT_PX) / 2);
    return { kind: 'tick', text, x, y: bottom + 14 };
  });
  const { lanes, pauses, partitions } = layoutLanes(run, plot);
  const fitting = layoutArrows(run, plot);
  const arrows = fitting ?? [];
  const timeouts = layoutTimeoutBars(run, listTimeouts(run, fromUs, toUs), arrows, plot, wording);
  const labels = placeLabels(run, plot, { ...timeouts, arrows }, wording);
  const keyEvents = layoutKeyEvents(run, plot);
  const { us } = run.playhead;
  return {
    plot,
    lanes,
    partitions,
    bars: timeouts.bars,
    arrows,
    lines: [
      ...times.map((time) => createVertical('grid', getX(time), plot.y, bottom + 4)),
      ...(fitting === null ? layoutTraffic(run, plot) : []),
      ...keyEvents.lines,
      ...pauses,
      ...timeouts.lines,
      ...labels.lines,
      ...(us >= fromUs && us <= toUs ? [createVertical('playhead', getX(us), plot.y, bottom)] : []),
    ],
    dots: fitting === null ? [] : layoutDots(run, plot),
    symbols: keyEvents.symbols,
    texts: [...layoutNames(run, plot), ...axis, ...timeouts.texts, ...labels.texts],
  };
}
