/** The page object for the visible caption. `ConclavePage.caption` is what screen readers announce. */
import type { JSHandle, Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export interface Announcement {
  readonly text: string;
  readonly ms: number;
}

interface CaptionSize {
  readonly text: string;
  readonly lines: number;
  readonly clippedPx: number;
}

export class Caption {
  readonly text: Locator;
  /** The remedy for a split brain that outlasts its partition. */
  readonly startElection: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.text = conclave.page.locator('[data-caption]');
    this.startElection = conclave.page.getByRole('button', { name: /^Start an election on / });
  }

  /** The button that gets a stuck or ended run going again. */
  remedy(name: string): Locator {
    return this.conclave.button(name).last();
  }

  /** Measures the caption of each of the last events. It steps back within one task, so that no frame is drawn. */
  measureBackward(events: number): Promise<readonly CaptionSize[]> {
    return this.text.evaluate(async (element, count) => {
      const sizes: CaptionSize[] = [];
      while (sizes.length < count) {
        sizes.push({
          text: element.textContent,
          lines: Math.round(
            element.clientHeight / parseFloat(getComputedStyle(element).lineHeight),
          ),
          clippedPx: element.scrollHeight - element.clientHeight,
        });
        element.dispatchEvent(
          new KeyboardEvent('keydown', { key: ',', code: 'Comma', bubbles: true }),
        );
        // React renders in a microtask.
        await Promise.resolve();
      }
      return sizes;
    }, events);
  }

  /** Collects everything that screen readers announce from now on. */
  recordAnnouncements(): Promise<JSHandle<Announcement[]>> {
    return this.conclave.caption.evaluateHandle((status) => {
      const all: Announcement[] = [];
      new MutationObserver(() =>
        all.push({ text: status.textContent, ms: performance.now() }),
      ).observe(status, { childList: true, characterData: true, subtree: true });
      return all;
    });
  }
}
