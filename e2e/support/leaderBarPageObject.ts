/** The page object for the leader bar, which is also the seek slider. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import type { Point } from './geometry';
import { getBox } from './geometry';
import { drag } from './gestures';
import { expect } from './playwrightFixtures';

/** Where the bar's rows are, as a share of its height. */
const ROWS = { leaders: 0.55, markers: 0.12 };

export class LeaderBar {
  readonly slider: Locator;
  /** The parts of the bar that have a tooltip. */
  readonly tooltipTriggers: Locator;
  readonly tooltip: Locator;
  readonly loopHandles: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.slider = conclave.leaderBar;
    this.tooltipTriggers = this.slider.locator('[data-tip]');
    this.tooltip = conclave.page.locator('.tooltip');
    this.loopHandles = conclave.page.locator('[data-loop]');
  }

  /** Returns the time at the bar's right end. */
  async getSpanMs(): Promise<number> {
    return Number(await this.slider.getAttribute('aria-valuemax'));
  }

  async getPlayheadMs(): Promise<number> {
    return Number(await this.slider.getAttribute('aria-valuenow'));
  }

  /** Waits for the text that a screen reader announces as the slider's value. */
  async expectDescription(text: RegExp): Promise<void> {
    await expect(this.slider).toHaveAttribute('aria-valuetext', text);
  }

  async clickAt(ms: number, row: keyof typeof ROWS = 'leaders'): Promise<void> {
    const { x, y } = await this.getPoint(ms, row);
    await this.conclave.page.mouse.click(x, y);
  }

  async dragBetween(fromMs: number, toMs: number): Promise<void> {
    const [from, to] = [await this.getPoint(fromMs), await this.getPoint(toMs)];
    await drag(this.conclave.page, from, to.x - from.x, 0);
  }

  async dragLoopEnd(px: number): Promise<void> {
    const { page } = this.conclave;
    const { x, y } = await getBox(page.locator('[data-loop=B] rect'));
    await drag(page, { x: x + 9, y: y + 9 }, px, 0);
  }

  private async getPoint(ms: number, row: keyof typeof ROWS = 'leaders'): Promise<Point> {
    const { x, y, width, height } = await getBox(this.slider);
    return { x: x + (ms / (await this.getSpanMs())) * width, y: y + height * ROWS[row] };
  }
}
