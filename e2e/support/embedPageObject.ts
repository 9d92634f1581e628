/** The page object for the embedded view, on its own or in an iframe. */
import type { FrameLocator, Locator, Page } from 'playwright/test';
import { TextAlternativePage } from './textAlternativePageObject';

export class EmbedPage {
  readonly body: Locator;
  readonly description: TextAlternativePage;
  readonly play: Locator;
  readonly pause: Locator;
  readonly leaderBar: Locator;
  readonly linkToApp: Locator;
  readonly versionWarning: Locator;
  readonly error: Locator;

  constructor(scope: FrameLocator | Page) {
    this.body = scope.locator('body');
    this.description = new TextAlternativePage(scope);
    this.play = scope.getByRole('button', { name: 'Play' });
    this.pause = scope.getByRole('button', { name: 'Pause' });
    this.leaderBar = scope.getByRole('slider');
    this.linkToApp = scope.getByRole('link', { name: 'Open in Conclave' });
    this.versionWarning = scope.getByText('saved by a different version of Conclave');
    this.error = scope.getByRole('alert');
  }
}
