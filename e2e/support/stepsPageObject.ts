/** The page object for the Steps tab. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

export class StepsPage {
  readonly body: Locator;
  /** The playback bar's button. */
  readonly opener: Locator;
  readonly list: Locator;
  readonly rows: Locator;
  readonly currentRow: Locator;
  /** The faded rows after the playhead. */
  readonly laterRows: Locator;
  readonly scroller: Locator;
  readonly diagram: Locator;
  /** The names of the messages in a presentation. */
  readonly legend: Locator;
  readonly card: Locator;
  readonly filterButton: Locator;
  readonly search: Locator;
  readonly everyEvent: Locator;
  readonly goToCurrent: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.body = conclave.page.getByRole('tabpanel', { name: 'Steps' });
    this.opener = conclave.button('Steps');
    this.list = this.body.getByRole('listbox', { name: 'Steps' });
    this.rows = this.list.getByRole('option');
    this.currentRow = this.list.getByRole('option', { selected: true });
    this.laterRows = this.list.locator('[data-later]');
    this.scroller = this.body.locator('.steps__scroller');
    this.diagram = this.body.locator('.steps__diagram');
    this.legend = this.body.locator('.steps__legend');
    this.card = this.body.locator('.steps__card');
    this.filterButton = this.button('Filter');
    this.search = this.body.getByRole('searchbox', { name: 'Search steps' });
    this.everyEvent = this.body.getByRole('checkbox', { name: 'Show every event' });
    this.goToCurrent = this.button('Go to the current step');
  }

  /** Opens Steps with its button, or from More options on a phone, unless it is open. */
  async open(): Promise<this> {
    await expect(this.conclave.leaderBar.or(this.body).first()).toBeVisible();
    if (!(await this.body.isVisible())) await this.conclave.chooseFromMenu('Steps');
    await expect(this.filterButton).toBeVisible();
    return this;
  }

  button(name: string | RegExp): Locator {
    return this.body.getByRole('button', { name, exact: true });
  }

  row(text: string | RegExp): Locator {
    return this.rows.filter({ hasText: text });
  }

  /** Clicks the middle of an arrow. The center of its bounding box may miss a curve. */
  async clickArrow(arrow: Locator): Promise<void> {
    await arrow.scrollIntoViewIfNeeded();
    const { x, y } = await arrow.locator('.seq__line').evaluate((line: SVGPathElement) => {
      const middle = line.getPointAtLength(line.getTotalLength() / 2);
      const point = middle.matrixTransform(line.getScreenCTM()!);
      return { x: point.x, y: point.y };
    });
    await this.conclave.page.mouse.click(x, y);
  }
}
