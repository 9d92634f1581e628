/** The page object for the timeline. */
import type { Locator } from 'playwright/test';
import {
  computeTimelinePlotArea,
  timeToTimelineX,
  timelineLaneToY,
} from '../../src/drawing/timeline/buildTimelineScene';
import type { TimelineViewOptions } from '../../src/drawing/timeline/types';
import { getBox } from './geometry';
import { drag } from './gestures';
import { parseFirstDisplayedTimeMs } from './parseDisplayedTime';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

export class TimelinePage {
  readonly region: Locator;
  /** The grid with one row per node. It receives keyboard input. */
  readonly grid: Locator;
  readonly divider: Locator;
  readonly list: Locator;
  readonly listItems: Locator;
  readonly opener: Locator;
  readonly closeButton: Locator;
  readonly zoomIn: Locator;
  readonly listToggle: Locator;
  readonly filterToggle: Locator;
  readonly heartbeatFilter: Locator;
  /** The note that is shown while an event is selected. */
  readonly selectionNote: Locator;
  /** The card of the selected message. */
  readonly message: Locator;
  readonly goToSend: Locator;
  readonly followMessage: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.region = page.getByRole('region', { name: /^Timeline/ });
    this.grid = this.region.getByRole('grid');
    this.divider = this.region.getByRole('separator');
    this.list = this.region.getByRole('list', { name: 'Events in this time range' });
    this.listItems = this.list.getByRole('button');
    this.opener = conclave.button('Timeline');
    this.closeButton = this.button('Close the timeline');
    this.zoomIn = this.button('Zoom in');
    this.listToggle = this.button('Event list');
    this.filterToggle = this.button('Filter and legend');
    this.heartbeatFilter = this.region.getByRole('checkbox', { name: /heartbeat/ });
    this.selectionNote = this.region.getByText('Causes and effects are highlighted.');
    this.message = this.region.getByRole('group', { name: /^n\d>n\d#\d+/ });
    this.goToSend = this.button('Go to send');
    this.followMessage = this.button('Follow');
  }

  /** Opens the timeline and waits until it is drawn. */
  async open(): Promise<void> {
    await this.conclave.openTimeline();
    await expect(this.region.locator('canvas[data-lines]')).toBeAttached();
  }

  button(name: string): Locator {
    return this.region.getByRole('button', { name, exact: true });
  }

  /** The button that selects a preset time range. */
  range(name: 'Detail' | 'Election' | 'Run'): Locator {
    return this.button(name);
  }

  /** Drags the bracket that marks the time range on the leader bar, or one of its ends. */
  async dragBracket(part: 'whole' | 'from' | 'to', px: number): Promise<void> {
    const { page } = this.conclave;
    const { x, y, width } = await getBox(page.locator(`.timeline-bracket__grip--${part}`));
    await drag(page, { x: x + width / 2, y: y + 8 }, px, 0);
  }

  async getHeight(): Promise<number> {
    return Number(await this.divider.getAttribute('aria-valuenow'));
  }

  async getMaxHeight(): Promise<number> {
    return Number(await this.divider.getAttribute('aria-valuemax'));
  }

  /** Returns the length of the visible time range. */
  async getSpanMs(): Promise<number> {
    const { fromMs, toMs } = await this.window();
    return toMs - fromMs;
  }

  /** Returns the number of messages drawn as lines. */
  async lines(): Promise<number> {
    return Number(await this.region.locator('canvas').getAttribute('data-lines'));
  }

  picture(): Promise<string> {
    return this.region.locator('canvas').evaluate((one: HTMLCanvasElement) => one.toDataURL());
  }

  /** Returns the visible loop markers, such as `AB`. */
  async loop(): Promise<string> {
    return (await this.region.locator('canvas').getAttribute('data-loop-marks')) ?? '';
  }

  /** The visible time range, read from its label: "1,100 ms to 1,500 ms (400 ms)". */
  async window(): Promise<{ readonly fromMs: number; readonly toMs: number }> {
    const label = this.region.getByRole('group', { name: /^(\d+ min )?[\d,.]+ m?s to .+ \(.+\)$/ });
    const name = (await label.getAttribute('aria-label')) ?? '';
    const [from = '', to = ''] = name.split(' to ');
    return {
      fromMs: parseFirstDisplayedTimeMs(from) ?? NaN,
      toMs: parseFirstDisplayedTimeMs(to) ?? NaN,
    };
  }

  /**
   * Returns the description of the timeline event that has the keyboard cursor, or an empty string
   * if no event has it.
   */
  async getCursorDescription(): Promise<string> {
    const id = await this.grid.getAttribute('aria-activedescendant');
    if (id === null) return '';
    return (await this.grid.locator(`#${id}`).textContent()) ?? '';
  }

  /** Returns the viewport coordinates of time `ms` in the given row of the timeline. */
  async getPointOnLane(ms: number, lane: number, lanes: number): Promise<{ x: number; y: number }> {
    const box = await getBox(this.grid.locator('canvas'));
    const { fromMs, toMs } = await this.window();
    const window = { fromUs: fromMs * 1000, spanUs: (toMs - fromMs) * 1000 };
    const view = { width: box.width, height: box.height, window } as TimelineViewOptions;
    const plot = computeTimelinePlotArea(view, lanes);
    return { x: box.x + timeToTimelineX(plot, ms * 1000), y: box.y + timelineLaneToY(plot, lane) };
  }
}
