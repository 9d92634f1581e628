/** The page object for the Compare dialog and for clusters side by side. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { parseNodeIdFromAriaLabel } from './conclavePageObject';
import { expect } from './playwrightFixtures';
import { chooseOption } from './select';

export class ComparisonPage {
  readonly exit: Locator;
  /** What screen readers are told about the clusters' results. */
  readonly status: Locator;
  readonly clusters: Locator;
  readonly table: Locator;
  /** The time label of the playhead. */
  readonly clock: Locator;
  readonly outageLabels: Locator;
  readonly showAnswers: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.exit = page.getByRole('button', { name: 'Exit comparison' });
    this.status = page.getByRole('status', { name: 'Status of the clusters' });
    this.clusters = page.locator('.compare__cluster');
    this.table = page.getByRole('table');
    this.clock = page.locator('.strip__head rect');
    this.outageLabels = page.locator('.strip__nobody, .strip__wait');
    this.showAnswers = page.getByRole('button', { name: 'Show the answers' });
  }

  /** Compares the open run with one or more choices, given by their labels. Null keeps the default. */
  async start(...choices: readonly (string | null)[]): Promise<void> {
    const { page, dialog } = this.conclave;
    await page.keyboard.press('v');
    for (const _ of choices.slice(1)) await this.conclave.button('Add another cluster').click();
    for (const [at, label] of choices.entries())
      if (label !== null)
        await chooseOption(dialog.getByRole('combobox', { name: 'Compare with' }).nth(at), label);
    await dialog.getByRole('button', { name: /^Compare .* with/ }).click();
    await expect(this.clusters).toHaveCount(choices.length + 1);
  }

  async openAllFive(): Promise<void> {
    const { page } = this.conclave;
    await page.getByRole('button', { name: /^Algorithm/ }).click();
    await page.getByRole('menuitem', { name: 'Compare all five' }).click();
    await expect(this.clusters).toHaveCount(5);
  }

  cluster(name: string): Locator {
    return this.conclave.page.getByRole('region', { name, exact: true });
  }

  /** The nodes of a cluster whose accessible names match. */
  nodes(cluster: string, name: string | RegExp): Locator {
    return this.cluster(cluster).getByRole('button', { name });
  }

  leader(cluster: string): Locator {
    return this.nodes(cluster, /is the leader/);
  }

  async readLeader(cluster: string): Promise<string> {
    await expect(this.leader(cluster)).toHaveCount(1);
    return parseNodeIdFromAriaLabel(await this.leader(cluster).getAttribute('aria-label'));
  }

  async pauseLeader(cluster: string): Promise<void> {
    await this.leader(cluster).click();
    await this.cluster(cluster).getByRole('button', { name: 'Pause', exact: true }).click();
  }

  /** Checks that the status headings are these, and that nothing lies over them. */
  async expectUncoveredHeadings(...texts: string[]): Promise<void> {
    const headings = this.conclave.page.locator('.compare__heading h2').filter({ visible: true });
    await expect(headings).toHaveText(texts);
    const covered = await headings.evaluateAll((all) =>
      all.flatMap((one) => {
        const { left, top, width, height } = one.getBoundingClientRect();
        return [0.05, 0.5, 0.95]
          .filter(
            (at) => !one.contains(document.elementFromPoint(left + at * width, top + height / 2)),
          )
          .map((at) => `${one.textContent} at ${at}`);
      }),
    );
    expect(covered).toEqual([]);
  }

  /** The sentence below a cluster. */
  line(cluster: string): Locator {
    return this.cluster(cluster).locator('.compare__line');
  }

  /** Returns a cluster's row in the table, keyed by column heading. */
  async readMetrics(name: string): Promise<{ readonly [heading: string]: string }> {
    const headings = await this.table.getByRole('columnheader').allTextContents();
    const header = this.conclave.page.getByRole('rowheader', { name });
    const row = this.table.getByRole('row').filter({ has: header });
    const cells = await row.getByRole('cell').allTextContents();
    return Object.fromEntries(headings.map((heading, index) => [heading, cells[index] ?? '']));
  }

  /** Adds the comparison to the draft lesson, and previews that lesson. */
  async previewAsLesson(): Promise<void> {
    await this.conclave.page.keyboard.press('Shift+L');
    await this.conclave.button('Preview').click();
  }
}
