/** The page objects for the cluster view and its partitions. */
import type { JSHandle, Locator, Page } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import type { Box, Point } from './geometry';
import { getBoxes } from './geometry';
import { drag } from './gestures';
import { getMenuItem, openNodeMenuByKeyboard } from './menuHelpers';
import { expect } from './playwrightFixtures';

export class ClusterView {
  /** Shown only while the view is zoomed in. */
  readonly resetZoom: Locator;
  readonly toolbars: Locator;
  /** The visible labels of Raft's heartbeats and their replies. */
  readonly heartbeatLabels: Locator;
  /** The service's server that leads its Raft cluster. */
  readonly serviceLeaders: Locator;
  /** The entries in the log grid beside the cluster. */
  readonly logEntries: Locator;
  readonly legend: Locator;
  readonly fullLegendButton: Locator;
  readonly fullLegend: Locator;
  private readonly page: Page;

  constructor(private readonly conclave: ConclavePage) {
    const { page, stage } = conclave;
    this.page = page;
    this.resetZoom = conclave.button('Reset zoom');
    this.toolbars = page.getByRole('toolbar', { name: /^Actions for/ });
    this.heartbeatLabels = stage.getByText(/^AppendEntries(Reply)?\b/).locator('visible=true');
    this.serviceLeaders = stage.getByRole('button', { name: /^s\d: Raft leader/ });
    this.logEntries = stage.locator(
      ':is(.layer-logs .cell, .record-entry, .record-committed):visible',
    );
    this.legend = page.getByRole('list', { name: 'Legend', exact: true });
    this.fullLegendButton = conclave.button('Full legend');
    this.fullLegend = page.getByRole('dialog', { name: 'Full legend' });
  }

  /** The text beside a node. */
  label(id: string): Locator {
    return this.conclave.stage.locator(`[data-label="${id}"]`);
  }

  /** The ID inside the node. */
  name(id: string): Locator {
    return this.conclave.node(id).getByText(id, { exact: true });
  }

  /** An entry in the full legend's section about the leader bar. */
  leaderBarLegendEntry(text: string): Locator {
    return this.fullLegend.locator('.strip-key').getByText(text);
  }

  /** Collects every text that the legend shows from now on, however briefly. */
  recordLegendTexts(): Promise<JSHandle<Set<string>>> {
    return this.page.evaluateHandle(() => {
      const texts = new Set<string>();
      new MutationObserver(() => {
        for (const entry of document.querySelectorAll('.legend [data-entry] > span')) {
          texts.add(entry.textContent);
        }
      }).observe(document.body, { subtree: true, childList: true, characterData: true });
      return texts;
    });
  }

  async labelEveryMessage(): Promise<void> {
    await this.conclave.chooseFromMenu('Label every message');
  }

  /** Clicks a node and then an action in its toolbar. */
  async act(id: string, action: string): Promise<void> {
    await this.conclave.node(id).click();
    await this.conclave.toolbar(id).getByRole('button', { name: action, exact: true }).click();
    await expect(this.conclave.toolbar(id)).toHaveCount(0);
  }

  async crashByKeyboard(id: string): Promise<void> {
    await this.conclave.node(id).press('Enter');
    await this.conclave.toolbar(id).getByRole('button', { name: 'Crash' }).press('Enter');
  }

  async dragNode(id: string, dx: number, dy: number): Promise<void> {
    await drag(this.page, await this.conclave.getNodeCenter(id), dx, dy);
  }

  /** The hint that is shown while the arrow keys move a node. */
  moveHint(id: string): Locator {
    return this.page.getByText(`Use the arrow keys to move ${id}`);
  }

  async startMoveByKeyboard(id: string): Promise<void> {
    await openNodeMenuByKeyboard(this.conclave, id);
    await getMenuItem(this.page, /^Move with arrow keys/).press('Enter');
    await expect(this.moveHint(id)).toBeVisible();
    await expect(this.conclave.node(id)).toBeFocused();
  }

  async resetPosition(id: string): Promise<void> {
    await this.conclave.node(id).click({ button: 'right' });
    await getMenuItem(this.page, 'Reset position').click();
  }

  /** Waits until the node's center is within 2 px of a point. */
  async expectNodeAt(id: string, { x, y }: Point): Promise<void> {
    await expect
      .poll(async () => {
        const center = await this.conclave.getNodeCenter(id);
        return Math.hypot(center.x - x, center.y - y);
      })
      .toBeLessThan(2);
  }

  /** Returns the distance between two nodes on the screen. */
  async getDistance(a: string, b: string): Promise<number> {
    const [one, two] = [await this.conclave.getNodeCenter(a), await this.conclave.getNodeCenter(b)];
    return Math.hypot(one.x - two.x, one.y - two.y);
  }

  getNodeBoxes(): Promise<readonly Box[]> {
    return getBoxes(this.conclave.nodes);
  }

  /** Turns the mouse wheel over a point. A negative `delta` zooms in. */
  async turnWheel({ x, y }: Point, delta: number, turns = 1): Promise<void> {
    await this.page.mouse.move(x, y);
    for (let turn = 0; turn < turns; turn += 1) await this.page.mouse.wheel(0, delta);
  }

  /** Returns the smallest rendered font size, in CSS px. */
  getSmallestFontSize(): Promise<number> {
    return this.conclave.stage.evaluate((svg) => {
      const sizes = [...svg.querySelectorAll('text')]
        .filter((text) => text.textContent !== '' && text.checkVisibility())
        .map((text) => {
          const scale = Math.abs(text.getScreenCTM()?.d ?? 1);
          return Number.parseFloat(getComputedStyle(text).fontSize) * scale;
        });
      return Math.min(...sizes);
    });
  }

  /** Returns one SVG path for each edge of the graph. */
  async getEdges(): Promise<string[]> {
    return (await this.readPath('stage-link--edge')).split('M').slice(1);
  }

  async countSpanningTreeEdges(): Promise<number> {
    return (await this.readPath('tree-edge')).split('Z').length - 1;
  }

  private async readPath(className: string): Promise<string> {
    const path = this.page.locator(`:is(.layer-ground, .layer-ties) .${className}`);
    return (await path.getAttribute('d')) ?? '';
  }
}

export class PartitionControls {
  readonly partition: Locator;
  readonly heal: Locator;
  /** What the line that is being drawn would cut. */
  readonly preview: Locator;
  /** What K would do. */
  readonly prompt: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.partition = conclave.button('Partition');
    this.heal = conclave.button('Heal');
    this.preview = conclave.page.getByText(/Release to cut /);
    this.prompt = conclave.page.getByText(/Press K to cut off /);
  }

  /** Returns a point near one end of the gap, because a lone node can cover its middle. */
  async findGap(): Promise<Point> {
    return this.conclave.stage.locator('.stage-gap').evaluate((gap: SVGPathElement) => {
      const end = gap.getPointAtLength(0).matrixTransform(gap.getScreenCTM()!);
      const { x, y, width, height } = gap.getBoundingClientRect();
      return { x: 0.7 * end.x + 0.3 * (x + width / 2), y: 0.7 * end.y + 0.3 * (y + height / 2) };
    });
  }

  /** Drags a line between a node and the cluster's center, without releasing the mouse button. */
  async startLineAround(id: string): Promise<void> {
    const boxes = await new ClusterView(this.conclave).getNodeBoxes();
    const center = {
      x: boxes.reduce((sum, { x, width }) => sum + x + width / 2, 0) / boxes.length,
      y: boxes.reduce((sum, { y, height }) => sum + y + height / 2, 0) / boxes.length,
    };
    const node = await this.conclave.getNodeCenter(id);
    // The line is halfway to the center, perpendicular to the radius, and long enough to cross all of
    // the node's links.
    const half = { x: (node.x + center.x) / 2, y: (node.y + center.y) / 2 };
    const away = { x: -(node.y - center.y) * 1.5, y: (node.x - center.x) * 1.5 };
    const { mouse } = this.conclave.page;
    await mouse.move(half.x - away.x, half.y - away.y);
    await mouse.down();
    await mouse.move(half.x + away.x, half.y + away.y, { steps: 8 });
  }
}
