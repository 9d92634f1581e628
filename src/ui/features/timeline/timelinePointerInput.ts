/**
 * Mouse, pen and touch input on the timeline: click to select, drag to pan, and wheel or pinch to
 * zoom.
 */
import {
  MOUSE_HIT_TOLERANCE,
  TOUCH_HIT_TOLERANCE,
} from '../../../drawing/timeline/timelineHitTest';
import type { TimelineHit } from '../../../drawing/timeline/timelineHitTest';
import type { App } from '../../state/context/appContext';
import { getPointerPositionInElement } from '../../lib/cssZoom';
import {
  selectTimelineEvent,
  selectTimelineMessage,
  getEventTimelineLane,
  clearOneTimelineSelection,
} from './timelineActions';
import type { TimelineController } from './timelineController';

/** Movement below this threshold is a click. */
const DRAG_THRESHOLD_PX = 5;
const ZOOM_PER_WHEEL_PX = 0.0016;

interface ActivePointer {
  x: number;
  readonly fromX: number;
  readonly fromY: number;
}

export class TimelinePointerInput {
  private readonly fingers = new Map<number, ActivePointer>();
  private dragged = false;

  constructor(
    private readonly app: App,
    private readonly driver: TimelineController,
  ) {}

  /**
   * Returns a function that removes the listeners. The wheel listener is not passive, so that it
   * can prevent scrolling.
   */
  listen(plot: HTMLElement | null): () => void {
    if (plot === null) return () => undefined;
    const at = (event: MouseEvent) => getPointerPositionInElement(plot, event);
    const off = new AbortController();
    const { signal } = off;
    plot.addEventListener(
      'wheel',
      (event) => {
        event.preventDefault();
        const isPan = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
        const by = event.deltaX === 0 ? event.deltaY : event.deltaX;
        if (isPan) this.driver.pan(this.driver.pxToRangeFraction(by));
        else this.driver.zoom(Math.exp(event.deltaY * ZOOM_PER_WHEEL_PX), at(event).x);
      },
      { signal, passive: false },
    );
    plot.addEventListener(
      'pointerdown',
      (event) => {
        if (event.button !== 0) return;
        plot.setPointerCapture(event.pointerId);
        const { x, y } = at(event);
        if (this.fingers.size === 0) this.dragged = false;
        this.fingers.set(event.pointerId, { x, fromX: x, fromY: y });
      },
      { signal },
    );
    plot.addEventListener('pointermove', (event) => this.move(event, at(event)), { signal });
    plot.addEventListener(
      'pointerup',
      (event) => {
        const was = this.fingers.delete(event.pointerId);
        if (was && !this.dragged && this.fingers.size === 0) this.press(event, at(event));
      },
      { signal },
    );
    plot.addEventListener('pointercancel', (event) => this.fingers.delete(event.pointerId), {
      signal,
    });
    plot.addEventListener('pointerleave', () => this.point(null), { signal });
    return () => off.abort();
  }

  private move(event: PointerEvent, { x, y }: { x: number; y: number }): void {
    const finger = this.fingers.get(event.pointerId);
    if (finger === undefined) {
      if (event.pointerType !== 'touch') this.point(this.driver.hit(x, y, MOUSE_HIT_TOLERANCE));
      return;
    }
    const far = Math.hypot(x - finger.fromX, y - finger.fromY);
    if (!this.dragged && far < DRAG_THRESHOLD_PX) return;
    this.dragged = true;
    const other = [...this.fingers.values()].find((one) => one !== finger);
    if (other === undefined) this.driver.pan(this.driver.pxToRangeFraction(finger.x - x));
    else {
      const before = Math.max(12, Math.abs(other.x - finger.x));
      const after = Math.max(12, Math.abs(other.x - x));
      this.driver.zoom(before / after, (other.x + x) / 2);
    }
    finger.x = x;
  }

  private press(event: PointerEvent, { x, y }: { x: number; y: number }): void {
    const { app, driver } = this;
    const hit = driver.hit(
      x,
      y,
      event.pointerType === 'mouse' ? MOUSE_HIT_TOLERANCE : TOUCH_HIT_TOLERANCE,
    );
    if (hit === null) {
      clearOneTimelineSelection(app);
      return;
    }
    if (hit.on === 'message') return selectTimelineMessage(app, hit.sent);
    if (hit.on === 'event') return selectTimelineEvent(app, driver, hit.event, hit.lane);
    if (hit.event < app.session.trace.length) {
      const lane = getEventTimelineLane(driver, hit.event);
      if (lane !== null) selectTimelineEvent(app, driver, hit.event, lane);
    }
    app.controls.seekEvent(hit.until);
  }

  private point(hit: TimelineHit | null): void {
    const { pointed } = this.app.stores.timeline.getState();
    const same =
      pointed?.on === hit?.on &&
      (pointed === null ||
        hit === null ||
        (pointed.on === 'message'
          ? hit.on === 'message' && pointed.sent === hit.sent
          : hit.on !== 'message' && pointed.event === hit.event));
    if (!same) this.app.stores.timeline.setState({ pointed: hit });
  }
}
