/**
 * Paints the timeline on a canvas from a precomputed layout. Lines of one style are stroked
 * together, so thousands of lines cost only a few calls.
 */
import { groupBy } from '../../lib/collections/groupBy';
import { TIMELINE_FONT_PX } from '../../drawing/timeline/messageLabels';
import type {
  TimelineEventDot,
  TimelineScene,
  TimelineMessageLine,
  NodeStatusSpanMark,
  TimelineLabel,
} from '../../drawing/timeline/types';
import { paintTrafficHistograms } from './trafficHistogramPainter';
import type { TimelineColors } from './timelineStyles';
import { paintTimelineLabelBackgrounds, paintTimelineLabel } from './labelPainter';
import {
  MESSAGE_DASH_PATTERNS,
  MESSAGE_END_ICON_PATHS,
  getKeyEventIconColors,
  getMessageShapePath,
  getTimelineSpanHalfHeight,
  getTimelineMessageColor,
} from './timelineStyles';

const TAU = 2 * Math.PI;
/** Above this many lines, arrowheads are omitted for delivered and in-flight messages. */
const MAX_LINES_WITH_ARROWHEADS = 900;
const MAX_LINES_WITH_SHAPES = 160;
/** Labels for future events are faded, unless they start within this many px of the playhead. */
const PLAYHEAD_TOLERANCE_PX = 4;
/**
 * Opacity of the lines for routine messages, such as heartbeats, when the timeline is not crowded.
 */
const ROUTINE_ALPHA = 0.62;
const DENSE_ROUTINE_ALPHA = 0.38;
const DENSE_LINE_COUNT = 300;

export class TimelinePainter {
  private hatch: CanvasPattern | null = null;

  /** `makeTile` creates a small canvas for hatching. `makePath` creates a `Path2D`. */
  constructor(
    private readonly context: CanvasRenderingContext2D,
    private readonly makeTile: (px: number) => HTMLCanvasElement,
    private readonly makePath: (d: string) => Path2D,
  ) {}

  paint(scene: TimelineScene, colors: TimelineColors): void {
    const { context } = this;
    const { width, height, left, right, bottom } = scene.plot;
    context.fillStyle = colors.ground;
    context.fillRect(0, 0, width, height);
    context.lineCap = 'round';
    context.lineJoin = 'round';
    context.font = `${TIMELINE_FONT_PX}px`;
    this.axis(scene, colors);
    context.save();
    context.beginPath();
    context.rect(left - 8, 0, right - left + 20, bottom + 2);
    context.clip();
    this.guides(scene, colors);
    paintTrafficHistograms(context, scene, colors.muted);
    this.spans(scene, colors);
    this.lines(scene, colors);
    this.dots(scene.dots, colors);
    this.marks(scene, colors);
    const isKnown = ({ x, sinceX = x }: TimelineLabel): boolean =>
      sinceX <= scene.playheadX + PLAYHEAD_TOLERANCE_PX;
    if (scene.bands.length > 0) paintTimelineLabelBackgrounds(context, scene.words, colors);
    for (const label of scene.words)
      if (!isKnown(label)) paintTimelineLabel(context, label, colors);
    this.fadeFuture(scene, colors);
    for (const label of scene.words) if (isKnown(label)) paintTimelineLabel(context, label, colors);
    this.paintPlayhead(scene, colors);
    context.restore();
    for (const name of scene.names) {
      context.font = `${name.small === true ? TIMELINE_FONT_PX : 15}px`;
      paintTimelineLabel(context, name, colors);
    }
  }

  /** Draws an icon path at a position, rotated by `angle`. */
  private drawIcon(
    d: string,
    x: number,
    y: number,
    angle: number,
    paint: { stroke?: string; fill?: string; width?: number },
  ): void {
    const { context } = this;
    const path = this.makePath(d);
    context.save();
    context.translate(x, y);
    context.rotate(angle);
    if (paint.fill !== undefined) {
      context.fillStyle = paint.fill;
      context.fill(path);
    }
    if (paint.stroke !== undefined) {
      context.strokeStyle = paint.stroke;
      context.lineWidth = paint.width ?? 1.6;
      context.stroke(path);
    }
    context.restore();
  }

  private axis({ plot, ticks }: TimelineScene, colors: TimelineColors): void {
    const { context } = this;
    context.strokeStyle = colors.line;
    context.lineWidth = 1;
    context.beginPath();
    for (const { x } of ticks) {
      context.moveTo(Math.round(x) + 0.5, plot.top - 2);
      context.lineTo(Math.round(x) + 0.5, plot.bottom + 4);
    }
    context.stroke();
    context.fillStyle = colors.muted;
    context.textAlign = 'center';
    for (const { x, text } of ticks) context.fillText(text, x, plot.bottom + 14);
  }

  /** Draws a vertical guide from each key event marker down to the affected nodes. */
  private guides({ marks, plot }: TimelineScene, colors: TimelineColors): void {
    const { context } = this;
    context.lineWidth = 1;
    for (const { x, sign, ys } of marks) {
      const isSevere = sign === 'violation' || sign === 'crash' || sign === 'partition';
      if (sign === 'other' || (ys.length === 0 && !isSevere)) continue;
      context.globalAlpha = 0.8;
      context.strokeStyle = isSevere || sign === 'fault' ? colors.alarm : colors.edge;
      context.setLineDash(isSevere ? [] : [2, 4]);
      context.beginPath();
      context.moveTo(x, plot.top - 6);
      context.lineTo(x, ys.length === 0 || sign === 'partition' ? plot.bottom : Math.max(...ys));
      context.stroke();
    }
    context.setLineDash([]);
    context.globalAlpha = 1;
  }

  private spans({ spans, plot }: TimelineScene, colors: TimelineColors): void {
    const half = getTimelineSpanHalfHeight(plot.rowPx);
    for (const span of spans) this.span(span, half, colors);
  }

  private span(
    { x1, x2, y, look, paused }: NodeStatusSpanMark,
    half: number,
    colors: TimelineColors,
  ): void {
    const { context } = this;
    const stroke = (color: string, width: number, dash: readonly number[]): void => {
      context.strokeStyle = color;
      context.lineWidth = width;
      context.setLineDash([...dash]);
      context.lineCap = 'butt';
      context.beginPath();
      context.moveTo(x1, y);
      context.lineTo(x2, y);
      context.stroke();
      context.setLineDash([]);
      context.lineCap = 'round';
    };
    const box = (fill: string | CanvasPattern, rim: string): void => {
      context.fillStyle = colors.ground;
      context.fillRect(x1, y - half, x2 - x1, 2 * half);
      context.fillStyle = fill;
      context.fillRect(x1, y - half, x2 - x1, 2 * half);
      context.strokeStyle = rim;
      context.lineWidth = half > 2 ? 1.5 : 1;
      context.strokeRect(x1, y - half, x2 - x1, 2 * half);
    };
    if (look === 'leads') box(colors.lead, colors.ink);
    else if (look === 'claims') box(colors.ground, colors.ink);
    else if (look === 'stands') box(this.hatching(colors.muted), colors.edge);
    else if (look === 'down') stroke(colors.muted, 1.5, [2, 5]);
    else stroke(colors.edge, 1.5, []);
    // A paused node's row is drawn with vertical stripes.
    if (paused) stroke(colors.ink, Math.max(4, 2 * half + 2), [2, 7]);
  }

  private hatching(color: string): CanvasPattern | string {
    if (this.hatch === null) {
      const tile = this.makeTile(6);
      const tileContext = tile.getContext('2d');
      if (tileContext !== null) {
        tileContext.strokeStyle = color;
        tileContext.lineWidth = 1.4;
        tileContext.beginPath();
        for (const from of [-6, 0, 6]) {
          tileContext.moveTo(from, 6);
          tileContext.lineTo(from + 6, 0);
        }
        tileContext.stroke();
      }
      this.hatch = this.context.createPattern(tile, 'repeat');
    }
    return this.hatch ?? color;
  }

  private lines({ lines }: TimelineScene, colors: TimelineColors): void {
    const { context } = this;
    const linesByStyle = groupBy(lines, ({ kind }) => kind.key);
    const routineAlpha = lines.length > DENSE_LINE_COUNT ? DENSE_ROUTINE_ALPHA : ROUTINE_ALPHA;
    const inOrder = [...linesByStyle.values()].sort(
      (a, b) => getPaintOrder(a[0]) - getPaintOrder(b[0]),
    );
    for (const list of inOrder) {
      const { kind } = list[0] as TimelineMessageLine;
      context.globalAlpha = kind.routine ? routineAlpha : 1;
      context.strokeStyle = getTimelineMessageColor(kind.face.color, colors);
      context.lineWidth = kind.routine ? 1 : 1.6;
      if (kind.face.shape === 'announce') context.lineWidth += 0.8;
      context.setLineDash(kind.routine ? [] : [...MESSAGE_DASH_PATTERNS[kind.face.shape]]);
      context.beginPath();
      for (const { x1, y1, kneeX, x2, y2 } of list) {
        context.moveTo(x1, y1);
        context.lineTo(kneeX, y2);
        if (kneeX !== x2) context.lineTo(x2, y2);
      }
      context.stroke();
      context.setLineDash([]);
      this.paintInboxWaits(list, colors);
      for (const line of list) this.paintLineEnd(line, lines.length, colors);
    }
    context.globalAlpha = 1;
    this.shapes(lines, colors);
  }

  /**
   * Draws a small shape near the start of each non-routine message line, the same shape as in the
   * cluster view.
   */
  private shapes(lines: readonly TimelineMessageLine[], colors: TimelineColors): void {
    const significant = lines.filter(({ kind }) => !kind.routine);
    if (significant.length > MAX_LINES_WITH_SHAPES) return;
    for (const { kind, x1, y1, kneeX, y2 } of significant) {
      const [dx, dy] = [kneeX - x1, y2 - y1];
      const length = Math.hypot(dx, dy);
      if (length < 40) continue;
      const share = 16 / length;
      const color = getTimelineMessageColor(kind.face.color, colors);
      const angle = kind.face.shape === 'request' ? Math.atan2(dy, dx) : 0;
      const d = getMessageShapePath(kind.face.shape);
      this.drawIcon(d, x1 + dx * share, y1 + dy * share, angle, {
        fill: kind.face.shape === 'announce' ? colors.lead : colors.ground,
        stroke: color,
      });
    }
  }

  /**
   * Draws a dotted line along the receiver's row for the time that a message waits in its inbox.
   */
  private paintInboxWaits(list: readonly TimelineMessageLine[], colors: TimelineColors): void {
    const { context } = this;
    if (list.every(({ x2, waitsX }) => x2 === waitsX)) return;
    context.strokeStyle = colors.ink;
    context.lineWidth = 2;
    context.setLineDash([1, 4]);
    context.beginPath();
    for (const { x2, y2, waitsX } of list) {
      if (waitsX === x2) continue;
      context.moveTo(x2, y2 - 7);
      context.lineTo(waitsX, y2 - 7);
    }
    context.stroke();
    context.setLineDash([]);
  }

  private paintLineEnd(line: TimelineMessageLine, count: number, colors: TimelineColors): void {
    const { end, kind, x1, y1, kneeX, x2, y2, waitsX } = line;
    const isPlain = end === 'delivered' || end === 'flying';
    if (isPlain && count > MAX_LINES_WITH_ARROWHEADS) return;
    const angle = kneeX === x2 ? Math.atan2(y2 - y1, x2 - x1) : 0;
    const color = getTimelineMessageColor(kind.face.color, colors);
    if (end === 'delivered') {
      this.drawIcon(MESSAGE_END_ICON_PATHS.delivered, x2, y2, angle, { fill: color });
      if (waitsX !== x2) this.drawIcon(MESSAGE_END_ICON_PATHS.waiting, x2, y2 - 7, 0, box(colors));
    } else if (end === 'flying')
      this.drawIcon(MESSAGE_END_ICON_PATHS.flying, x2, y2, angle, { stroke: color });
    else if (end === 'waiting')
      this.drawIcon(MESSAGE_END_ICON_PATHS.waiting, x2, y2 - 7, 0, box(colors));
    else {
      this.drawIcon(MESSAGE_END_ICON_PATHS[end], x2, y2, 0, { stroke: colors.ground, width: 4.5 });
      // A lost routine message is drawn muted instead of in the alarm color.
      const paint = kind.routine
        ? { stroke: colors.muted, width: 1.6 }
        : { stroke: colors.alarm, width: 2.2 };
      this.drawIcon(MESSAGE_END_ICON_PATHS[end], x2, y2, 0, paint);
    }
  }

  private dots(dots: readonly TimelineEventDot[], colors: TimelineColors): void {
    const { context } = this;
    for (const { x, y, kind } of dots) {
      context.strokeStyle = colors.ink;
      context.lineWidth = 1.5;
      context.fillStyle = colors.ground;
      context.beginPath();
      if (kind === 'timer') context.arc(x, y, 3, 0, TAU);
      else if (kind === 'written') context.rect(x - 3, y - 3, 6, 6);
      else if (kind === 'asked') context.rect(x - 1.5, y - 6, 3, 12);
      else {
        context.moveTo(x - 2, y - 5);
        context.lineTo(x + 6, y);
        context.lineTo(x - 2, y + 5);
        context.closePath();
      }
      context.fill();
      context.stroke();
    }
  }

  private marks({ marks, plot }: TimelineScene, colors: TimelineColors): void {
    const y = plot.top - 13;
    for (const { x, signX, sign, look, ys } of marks) {
      const paint = getKeyEventIconColors(look, colors);
      this.drawIcon(look.path, signX, y, 0, paint);
      const isOnNode = sign === 'crash' || sign === 'repair' || sign === 'fault';
      if (!isOnNode || plot.rowPx < 12) continue;
      for (const at of ys) {
        this.drawIcon(look.path, x, at, 0, { stroke: colors.ground, width: 5 });
        this.drawIcon(look.path, x, at, 0, paint);
      }
    }
  }

  /** Fades the part of the timeline that lies after the playhead. */
  private fadeFuture({ playheadX, plot }: TimelineScene, colors: TimelineColors): void {
    const from = Math.max(plot.left - 8, playheadX);
    if (from > plot.right + 12) return;
    this.context.globalAlpha = 0.55;
    this.context.fillStyle = colors.ground;
    this.context.fillRect(from, 0, plot.right + 12 - from, plot.bottom + 2);
    this.context.globalAlpha = 1;
  }

  private paintPlayhead({ playheadX, plot }: TimelineScene, colors: TimelineColors): void {
    const { context } = this;
    context.strokeStyle = colors.ink;
    context.lineWidth = 2;
    context.beginPath();
    context.moveTo(playheadX, 3);
    context.lineTo(playheadX, plot.bottom + 2);
    context.stroke();
    context.fillStyle = colors.ink;
    context.beginPath();
    context.arc(playheadX, 4, 4, 0, TAU);
    context.fill();
  }
}

/** Returns a message line's z-order: routine messages lie below the others. */
function getPaintOrder(line: TimelineMessageLine | undefined): number {
  return line?.kind.routine === false ? 1 : 0;
}

function box(colors: TimelineColors): { stroke: string; fill: string } {
  return { stroke: colors.ink, fill: colors.ground };
}
