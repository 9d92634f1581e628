/** The page objects for presentation mode and the speaker notes window. */
import type { Locator, Page, ViewportSize } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';
import { resize } from './screens';

export class PresentationPage {
  readonly toolbar: Locator;
  readonly more: Locator;
  readonly tooltip: Locator;
  readonly crashLeader: Locator;
  readonly partition: Locator;
  readonly heal: Locator;
  readonly blackout: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.toolbar = page.getByRole('toolbar', { name: 'Presentation mode' });
    this.more = conclave.button('More options');
    this.tooltip = this.toolbar.locator('[data-tooltip-dock]');
    this.crashLeader = conclave.button('Crash leader');
    this.partition = conclave.button('Partition');
    this.heal = conclave.button('Heal');
    this.blackout = page.getByRole('status', { name: /^The screen is blacked out/ });
  }

  async enter(): Promise<void> {
    await this.conclave.page.keyboard.press('f');
    await expect(this.toolbar).toBeVisible();
  }

  async enterFromMenu(): Promise<void> {
    await this.conclave.chooseFromMenu('Present');
    await expect(this.toolbar).toBeVisible();
  }

  async choose(item: string): Promise<void> {
    await this.more.click();
    await this.conclave.menuItem(item).click();
  }

  async leave(): Promise<void> {
    await this.conclave.page.keyboard.press('f');
    await expect(this.toolbar).toHaveCount(0);
  }

  /** Presents on another screen size. Chromium refuses to resize a fullscreen window. */
  async resize(screen: ViewportSize): Promise<void> {
    await this.leave();
    await expect.poll(() => this.isFullscreen()).toBe(false);
    await resize(this.conclave.page, screen);
    await this.enter();
  }

  isFullscreen(): Promise<boolean> {
    return this.conclave.page.evaluate(() => document.fullscreenElement !== null);
  }

  async expectCursorHidden(): Promise<void> {
    await expect(this.conclave.page.locator('body')).toHaveCSS('cursor', 'none');
  }

  /**
   * Presses Page Down until the lesson shows this title. Returns the titles on the way, and the lesson
   * texts and captions that did not fit their boxes.
   */
  findClippedTextsUntil(lastTitle: string): Promise<{ titles: string[]; clipped: string[] }> {
    return this.conclave.page.evaluate(async (last) => {
      const [titles, clipped] = [new Set<string>(), new Set<string>()];
      for (;;) {
        await new Promise(requestAnimationFrame);
        // The font is fitted after the frame's callbacks.
        await new Promise((resolve) => setTimeout(resolve));
        titles.add(document.querySelector('#room-title')!.textContent);
        for (const one of document.querySelectorAll('.room__text, .caption__text'))
          if (one.scrollHeight > one.clientHeight + 1) clipped.add(one.textContent);
        if (titles.has(last)) return { titles: [...titles], clipped: [...clipped] };
        const key = { key: 'PageDown', code: 'PageDown', bubbles: true };
        document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', key));
      }
    }, lastTitle);
  }

  async openSpeakerNotes(): Promise<SpeakerNotesPage> {
    const { page } = this.conclave;
    const [window] = await Promise.all([
      page.context().waitForEvent('page'),
      page.keyboard.press('o'),
    ]);
    const notes = new SpeakerNotesPage(window);
    await expect(notes.next).toBeVisible();
    return notes;
  }
}

export class SpeakerNotesPage {
  readonly content: Locator;
  readonly next: Locator;
  /** One button for each scene of the lesson. */
  readonly scenes: Locator;

  constructor(readonly page: Page) {
    this.content = page.getByRole('main');
    this.next = page.getByRole('button', { name: 'Next', exact: true });
    this.scenes = page.getByRole('navigation', { name: 'Scenes' }).getByRole('button');
  }

  position(scene: number, of: number): Locator {
    return this.page.getByText(`Scene ${scene} of ${of}`);
  }

  /** Returns the "Up next" text, once the current scene has loaded. */
  async readUpNext(): Promise<string> {
    const upNext = this.page.getByRole('status').filter({ hasText: 'Up next' });
    await expect(upNext).not.toContainText('is loading');
    return (await upNext.textContent()) ?? '';
  }
}
