/** The page object for the description of the run that screen readers get. */
import type { FrameLocator, Locator, Page } from 'playwright/test';

export const findLiveRegions = (scope: Locator | Page): Locator =>
  scope.locator('[aria-live], [role=status], [role=log], [role=alert]');

export const findImages = (page: Page): Locator => page.getByRole('img');

export class TextAlternativePage {
  readonly region: Locator;
  readonly nodeStates: Locator;
  /** One line for each node. */
  readonly nodes: Locator;
  readonly links: Locator;
  /** One line for each message in flight. */
  readonly messages: Locator;

  constructor(scope: FrameLocator | Page) {
    this.region = scope.getByRole('region', { name: 'Text description of the run' });
    this.nodeStates = this.region.getByRole('list', { name: 'Node states' });
    this.nodes = this.nodeStates.getByRole('listitem');
    this.links = this.region.getByRole('list', { name: 'Network links' });
    this.messages = this.region
      .getByRole('list', { name: 'Messages in flight' })
      .getByRole('listitem');
  }

  async readEvent(): Promise<number> {
    return Number(/after event (\d+)\./.exec((await this.region.textContent()) ?? '')?.[1]);
  }

  async readLeader(): Promise<string | null> {
    return /Leader: (\w+)\./.exec((await this.region.textContent()) ?? '')?.[1] ?? null;
  }
}
