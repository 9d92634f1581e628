/**
 * Draws the timeline in the frame loop, manages its visible range, positions the bracket on the
 * leader bar and does hit testing. Independent of React. It updates the store a few times per
 * second at most.
 */
import type { TimelineColors } from '../../../render/timeline/timelineStyles';
import { TimelinePainter } from '../../../render/timeline/timelinePainter';
import { MessageHistogram } from '../../../drawing/timeline/messageHistogram';
import { CausalCone } from '../../../drawing/timeline/causalCone';
import type { TimelineHit, TimelineHitTolerance } from '../../../drawing/timeline/timelineHitTest';
import { hitTestTimeline } from '../../../drawing/timeline/timelineHitTest';
import { TimelineMessageIndex } from '../../../drawing/timeline/messageIndex';
import { TimelineMessageClassifier } from '../../../drawing/timeline/messageClassifier';
import { buildTimelineScene, timelineXToTime } from '../../../drawing/timeline/buildTimelineScene';
import { NodeStatusHistory } from '../../../drawing/timeline/nodeStatusHistory';
import type { TimelineScene, TimelineViewOptions } from '../../../drawing/timeline/types';
import type { TimeWindowPreset, TimeWindow } from '../../../drawing/timeline/timeWindow';
import {
  clampTimeWindowSpan,
  easePlayheadPositionInWindow,
  panTimeWindow,
  getMessageLevelTimeSpanUs,
  getPresetTimeWindow,
  PLAYHEAD_POSITION_IN_WINDOW,
  alignWindowToPlayhead,
  getFractionOfTimeWindow,
  scrollTimeIntoView,
  zoomTimeWindow,
} from '../../../drawing/timeline/timeWindow';
import type { App } from '../../state/context/appContext';
import { getCssZoom } from '../../lib/cssZoom';
import type { FrameTiming } from '../../lib/frameLoop';
import type { RunStores } from '../../state/stores/createRunStores';
import { clearTimelineEventReferences } from '../../state/stores/timelineStore';

/** Maximum number of events indexed per frame, which takes a few ms on a slow machine. */
const EVENTS_PER_FRAME = 8000;
/**
 * The maximum number of messages whose kind is looked up per frame. Each lookup replays part of the
 * run.
 */
const RESOLVE_PER_FRAME = 96;
/** Minimum wall-clock time between updates of the visible range in the store. */
const PUBLISH_INTERVAL_MS = 250;
/**
 * The rightmost position of the playhead when auto-scrolling starts, as a fraction of the visible
 * range.
 */
const MAX_PLAYHEAD_FRACTION = 0.96;

export interface TimelineDrawingOptions {
  readonly canvas: HTMLCanvasElement;
  readonly bracket: HTMLElement;
  readonly colors: () => TimelineColors;
  readonly words: Pick<TimelineViewOptions, 'axis' | 'attempt'>;
}

export class TimelineController {
  picture: TimelineScene | null = null;
  index!: TimelineMessageIndex;
  kinds!: TimelineMessageClassifier;
  private spans!: NodeStatusHistory;
  private bins!: MessageHistogram;
  private cone: CausalCone | null = null;
  private options: TimelineDrawingOptions | null = null;
  private painter: TimelinePainter | null = null;
  private window: TimeWindow;
  private width = 0;
  private height = 0;
  /** Device pixels per canvas CSS pixel. */
  private scale = 1;
  private playheadFraction = PLAYHEAD_POSITION_IN_WINDOW;
  /**
   * Whether the timeline scrolls with the playhead. Panning during playback turns this off until
   * the user picks a zoom preset or presses Play.
   */
  private followsPlayhead = true;
  private wasPlaying = false;
  private lastUs = -1;
  private opened = -1;
  private key = '';
  private publishedMs = -Infinity;
  private wantsPreset = true;
  private readonly stores: RunStores;

  constructor(private readonly app: App) {
    const { session, stores } = app;
    this.stores = stores;
    this.resetIndexes();
    this.window = getPresetTimeWindow('election', session, stores.span.getState().us);
  }

  /** Discards the cached indexes after another run is opened or the run's later events change. */
  private resetIndexes(): void {
    const { session } = this.app;
    this.index = new TimelineMessageIndex(session, session.revision);
    this.kinds = new TimelineMessageClassifier(session);
    this.spans = new NodeStatusHistory(session);
    this.bins = new MessageHistogram(this.index);
    this.cone = null;
  }

  /** Starts drawing, and returns a function that stops it. */
  start(parts: TimelineDrawingOptions): () => void {
    const { frames } = this.app;
    const context = parts.canvas.getContext('2d', { alpha: false });
    if (context === null) return () => undefined;
    this.options = parts;
    this.painter = new TimelinePainter(context, (px) => {
      const tile = document.createElement('canvas');
      tile.width = tile.height = px;
      return tile;
    });
    this.wantsPreset = true;
    this.key = '';
    const size = new ResizeObserver(() => this.measure(parts.canvas));
    size.observe(parts.canvas);
    this.measure(parts.canvas);
    const off = frames.on('picture', (frame) => this.frame(frame));
    const wake = (): void => frames.invalidate();
    const cleanups = [
      this.stores.timeline.subscribe(wake),
      this.stores.selection.subscribe(wake),
      this.stores.time.subscribe(wake),
    ];
    return () => {
      off();
      size.disconnect();
      for (const stop of cleanups) stop();
      parts.bracket.hidden = true;
      this.stores.time.setState({ timelineWindow: null });
      this.options = null;
    };
  }

  /** Forces a repaint, for example after the colors or texts change. */
  repaint(): void {
    this.key = '';
    this.app.frames.invalidate();
  }

  private measure(canvas: HTMLCanvasElement): void {
    this.width = canvas.clientWidth;
    this.height = canvas.clientHeight;
    this.scale = window.devicePixelRatio * getCssZoom(canvas);
    canvas.width = Math.max(1, Math.round(this.width * this.scale));
    canvas.height = Math.max(1, Math.round(this.height * this.scale));
    this.repaint();
  }

  // Switches the visible range to a preset.

  show(preset: TimeWindowPreset): void {
    this.stores.timeline.setState({ preset });
    this.wantsPreset = true;
    this.app.frames.invalidate();
  }

  /**
   * Zooms around canvas position `x`. If `x` is null, zooms around the playhead if it is visible,
   * or else the center.
   */
  zoom(factor: number, x: number | null): void {
    const { us } = this.app.session.playhead;
    const share = getFractionOfTimeWindow(this.window, us);
    const middle = this.window.fromUs + this.window.spanUs / 2;
    const around = share >= 0 && share <= 1 ? us : middle;
    const at = x === null || this.picture === null ? around : timelineXToTime(this.picture.plot, x);
    this.move(zoomTimeWindow(this.window, factor, at), this.followsPlayhead);
  }

  pan(share: number): void {
    this.move(panTimeWindow(this.window, share), false);
  }

  /** Moves the visible range, or one of its ends, by `us` when the bracket is dragged. */
  shift(part: 'whole' | 'from' | 'to', us: number): void {
    const { fromUs, spanUs } = this.window;
    const toUs = fromUs + spanUs;
    if (part === 'whole') this.move({ fromUs: Math.max(0, fromUs + us), spanUs }, false);
    else if (part === 'to') this.move({ fromUs, spanUs: clampTimeWindowSpan(spanUs + us) }, false);
    else {
      const span = Math.min(toUs, clampTimeWindowSpan(spanUs - us));
      this.move({ fromUs: toUs - span, spanUs: span }, false);
    }
  }

  pxToRangeFraction(px: number): number {
    const plot = this.picture?.plot;
    return plot === undefined ? 0 : px / Math.max(1, plot.right - plot.left);
  }

  /** Scrolls the event into view. */
  reveal(event: number): void {
    this.window = scrollTimeIntoView(this.window, this.app.session.trace.timeUs(event));
    this.repaint();
  }

  private move(window: TimeWindow, rides: boolean): void {
    this.window = window;
    this.followsPlayhead = rides;
    // Auto-scrolling resumes from the playhead's current position, to avoid a jump.
    this.playheadFraction = Math.min(
      MAX_PLAYHEAD_FRACTION,
      getFractionOfTimeWindow(window, this.app.session.playhead.us),
    );
    this.stores.timeline.setState({ preset: null });
    this.app.frames.invalidate();
  }

  hit(x: number, y: number, reach: TimelineHitTolerance): TimelineHit | null {
    return this.picture === null ? null : hitTestTimeline(this.picture, this, x, y, reach);
  }

  // Renders one frame. Returns true if another frame is needed.

  private frame({ elapsedMs, wallMs }: FrameTiming): boolean {
    const { options, painter } = this;
    const { session } = this.app;
    if (options === null || painter === null || this.width < 60 || this.height < 60) return false;
    if (session.revision !== this.index.revision) {
      this.resetIndexes();
      clearTimelineEventReferences(this.stores.timeline);
    }
    const isIndexComplete = this.index.extend(EVENTS_PER_FRAME);
    this.spans.extend();
    if (session.playhead.event === session.frontier.event)
      this.kinds.recordInFlight(session.flights());
    this.moveWindow(elapsedMs);
    this.follow();
    const view = this.view(options);
    const key = this.getRenderKey(view);
    if (key !== this.key) {
      this.key = key;
      this.picture = buildTimelineScene({ ...this.sources(), cone: this.getCausalCone() }, view);
      painter.paint(this.picture, options.colors(), this.scale);
      options.canvas.dataset['lines'] = String(this.picture.lines.length);
      options.canvas.dataset['loopMarks'] = this.picture.loop.map(({ name }) => name).join('');
      this.moveBracket(options.bracket);
    }
    const hasUnresolved = this.resolve();
    const isPublishPending = this.publish(wallMs);
    return !isIndexComplete || hasUnresolved || isPublishPending;
  }

  private sources() {
    const { index, kinds, spans, bins } = this;
    return { run: this.app.session, index, kinds, spans, bins };
  }

  private view(parts: TimelineDrawingOptions): TimelineViewOptions {
    const { cursor, hidden } = this.stores.timeline.getState();
    const { message, node } = this.stores.selection.getState();
    this.kinds.hide(hidden);
    return {
      window: this.window,
      width: this.width,
      height: this.height,
      message,
      cursor,
      selectedNode: node,
      hiddenKey: [...hidden].join('\n'),
      ...parts.words,
      initials: this.width < 640,
      loop: this.stores.time.getState().loop,
    };
  }

  /** Returns a key that changes only when the timeline needs to be redrawn. */
  private getRenderKey(view: TimelineViewOptions): string {
    const { session } = this.app;
    const { event, cursor } = this.stores.timeline.getState();
    const { playhead, frontier } = session;
    const { playing, tick } = this.stores.player.getState();
    const times = [view.window.fromUs, playhead.us, frontier.us];
    const halfPixelUs = view.window.spanUs / (2 * view.width * this.scale);
    // During playback, a move of less than half a pixel waits for the next update of the panels.
    const progress = playing
      ? [...times.map((us) => Math.round(us / halfPixelUs)), tick]
      : [...times, playhead.event, frontier.event, this.index.events, this.kinds.known];
    return [
      ...progress,
      view.window.spanUs,
      view.width,
      view.height,
      view.hiddenKey,
      session.revision,
      view.message,
      view.selectedNode,
      event?.event,
      cursor?.event,
      cursor?.lane,
      view.loop.fromUs,
      view.loop.toUs,
    ].join(' ');
  }

  private getCausalCone(): CausalCone | null {
    const { event } = this.stores.timeline.getState();
    if (event === null || event.event >= this.index.events) return (this.cone = null);
    if (this.cone?.event !== event.event) this.cone = new CausalCone(this.index, event.event);
    return this.cone;
  }

  private moveWindow(elapsedMs: number): void {
    const { session } = this.app;
    const { playing, opened } = this.stores.player.getState();
    const { us } = session.playhead;
    if (opened !== this.opened) {
      this.opened = opened;
      this.wantsPreset = true;
      this.stores.timeline.setState(({ preset }) => ({ preset: preset ?? 'election' }));
      clearTimelineEventReferences(this.stores.timeline);
    }
    const { preset } = this.stores.timeline.getState();
    const runSpanUs = this.stores.span.getState().us;
    const isRun = preset === 'run' && this.window.spanUs !== runSpanUs;
    if (preset !== null && (this.wantsPreset || isRun)) {
      this.window = getPresetTimeWindow(preset, session, runSpanUs);
      this.followsPlayhead = true;
      this.playheadFraction = Math.min(
        MAX_PLAYHEAD_FRACTION,
        getFractionOfTimeWindow(this.window, us),
      );
      // Record the playhead time as already handled, so that the timeline stays on the election
      // even if the playhead is long past it.
      this.lastUs = us;
    }
    this.wantsPreset = false;
    this.applyRequestedRange(us);
    if (playing && !this.wasPlaying) this.followsPlayhead = true;
    this.wasPlaying = playing;
    if (playing && this.followsPlayhead && preset !== 'run') this.scrollWithPlayhead(us, elapsedMs);
    else if (us !== this.lastUs && !playing) this.revealPlayhead(us, runSpanUs);
    this.lastUs = us;
  }

  /**
   * Scrolls the playhead into view. With the Election zoom preset, seeking into another election
   * zooms to fit that election.
   */
  private revealPlayhead(us: number, runSpanUs: number): void {
    const scrolled = scrollTimeIntoView(this.window, us);
    if (scrolled === this.window) return;
    const isElection = this.stores.timeline.getState().preset === 'election';
    const fitted = isElection ? getPresetTimeWindow('election', this.app.session, runSpanUs) : null;
    this.window =
      fitted !== null && getFractionOfTimeWindow(fitted, us) <= 1
        ? scrollTimeIntoView(fitted, us)
        : scrolled;
  }

  /** Applies a range requested by a share link. */
  private applyRequestedRange(us: number): void {
    const { requestedTimelineWindow } = this.stores.time.getState();
    if (requestedTimelineWindow === null) return;
    this.move(
      { ...requestedTimelineWindow, spanUs: clampTimeWindowSpan(requestedTimelineWindow.spanUs) },
      true,
    );
    this.lastUs = us;
    this.stores.time.setState({ requestedTimelineWindow: null, timelineWindow: this.window });
  }

  private scrollWithPlayhead(us: number, elapsedMs: number): void {
    const share = getFractionOfTimeWindow(this.window, us);
    if (share < 0) this.window = scrollTimeIntoView(this.window, us);
    if (share <= PLAYHEAD_POSITION_IN_WINDOW) return;
    if (this.stores.timeline.getState().preset === 'election') {
      // Widen the visible time range before scrolling, because a range that fits a short election
      // would scroll too fast to read.
      const { fromUs, spanUs } = this.window;
      const widerUs = Math.min(
        getMessageLevelTimeSpanUs(this.app.session),
        (us - fromUs) / PLAYHEAD_POSITION_IN_WINDOW,
      );
      this.window = { fromUs, spanUs: Math.max(spanUs, widerUs) };
    }
    this.playheadFraction = easePlayheadPositionInWindow(
      Math.min(MAX_PLAYHEAD_FRACTION, Math.max(PLAYHEAD_POSITION_IN_WINDOW, this.playheadFraction)),
      elapsedMs,
    );
    this.window = alignWindowToPlayhead(this.window, us, this.playheadFraction);
  }

  /** Pauses the run when the followed message is delivered or lost. */
  private follow(): void {
    const { following } = this.stores.timeline.getState();
    if (following === null) return;
    const { session, controls } = this.app;
    const end = this.index.end[following] ?? -1;
    const isOver = following < this.index.sends && end >= 0 && session.playhead.event > end;
    if (!isOver && this.stores.player.getState().playing) return;
    this.stores.timeline.setState({ following: null });
    if (isOver) controls.seekEvent(end + 1);
  }

  /** Resolves the kinds of a batch of unknown messages. Returns true if another frame is needed. */
  private resolve(): boolean {
    const unknown = this.picture?.unknown ?? [];
    let left = RESOLVE_PER_FRAME;
    for (const sent of unknown) {
      if (this.kinds.getKindId(sent) !== 0) continue;
      if (left-- === 0) return true;
      this.kinds.resolve(sent);
    }
    return left < RESOLVE_PER_FRAME;
  }

  private moveBracket(bracket: HTMLElement): void {
    const spanUs = this.stores.span.getState().us;
    const { fromUs, spanUs: shown } = this.window;
    const left = Math.min(1, fromUs / spanUs);
    const right = Math.min(1, (fromUs + shown) / spanUs);
    bracket.hidden = false;
    bracket.style.left = `${(100 * left).toFixed(3)}%`;
    bracket.style.width = `${(100 * (right - left)).toFixed(3)}%`;
  }

  /**
   * Writes the visible range and message kinds to the store, throttled. Returns true if the update
   * was postponed.
   */
  private publish(wallMs: number): boolean {
    const { fromUs, spanUs } = this.window;
    const dense = (this.picture?.bands.length ?? 0) > 0;
    const now = this.stores.timeline.getState();
    const isSame =
      now.fromUs === fromUs &&
      now.spanUs === spanUs &&
      now.kinds.length === this.kinds.all.length &&
      now.kinds.at(-1) === this.kinds.all.at(-1) &&
      now.dense === dense;
    if (isSame) return false;
    if (wallMs - this.publishedMs < PUBLISH_INTERVAL_MS) return true;
    this.publishedMs = wallMs;
    this.stores.timeline.setState({ fromUs, spanUs, kinds: [...this.kinds.all], dense });
    this.stores.time.setState({ timelineWindow: this.window });
    return false;
  }
}
