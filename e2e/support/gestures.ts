/** Mouse, touch and keyboard gestures. */
import type { CDPSession, Locator, Page } from 'playwright/test';
import type { Point } from './geometry';
import { getBox, getCenter, waitForPaint } from './geometry';
import { expect } from './playwrightFixtures';

/** Presses the mouse button at `from` and moves by the given distance, without releasing it. */
export async function startDrag(page: Page, from: Point, dx: number, dy: number): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + dx, from.y + dy, { steps: 4 });
}

export async function drag(page: Page, from: Point, dx: number, dy: number): Promise<void> {
  await startDrag(page, from, dx, dy);
  await page.mouse.up();
}

/** Drags an element by its center. */
export async function dragElement(element: Locator, dx: number, dy: number): Promise<void> {
  await drag(element.page(), getCenter(await getBox(element)), dx, dy);
}

export async function pressRepeatedly(page: Page, key: string, times: number): Promise<void> {
  for (let time = 0; time < times; time += 1) await page.keyboard.press(key);
}

/** Presses `key` until `target` has the focus, at most `limit` times. */
export async function moveFocusTo(target: Locator, key: string, limit: number): Promise<void> {
  for (let presses = 0; presses < limit; presses += 1) {
    if (await target.evaluate((one) => one === document.activeElement)) return;
    await target.page().keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

/** Sends real touch events through the Chrome DevTools Protocol. */
export class TouchInput {
  private constructor(
    private readonly page: Page,
    private readonly cdp: CDPSession,
  ) {}

  static async of(page: Page): Promise<TouchInput> {
    return new TouchInput(page, await page.context().newCDPSession(page));
  }

  async press(...fingers: readonly Point[]): Promise<void> {
    for (let count = 1; count <= fingers.length; count += 1) {
      await this.send('touchStart', fingers.slice(0, count));
    }
  }

  /** Lifts all fingers. The browser merges touches within a frame, so this waits for the next. */
  async lift(): Promise<void> {
    await this.send('touchEnd', []);
    await waitForPaint(this.page);
  }

  /** Presses, moves in ten steps and lifts one finger for each point of `from`. */
  async swipe(from: readonly Point[], to: readonly Point[]): Promise<void> {
    await this.press(...from);
    for (let step = 1; step <= 10; step += 1) {
      const fingers = from.map(({ x, y }, index) => ({
        x: x + ((to[index]?.x ?? x) - x) * (step / 10),
        y: y + ((to[index]?.y ?? y) - y) * (step / 10),
      }));
      await this.send('touchMove', fingers);
    }
    await this.lift();
  }

  private async send(
    type: 'touchStart' | 'touchMove' | 'touchEnd',
    fingers: readonly Point[],
  ): Promise<void> {
    const touchPoints = fingers.map(({ x, y }, id) => ({ x, y, id }));
    await this.cdp.send('Input.dispatchTouchEvent', { type, touchPoints });
  }
}
