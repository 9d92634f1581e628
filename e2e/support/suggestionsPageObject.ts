/** The page object for the suggestions that appear next to the caption. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class SuggestionsPage {
  /** Every onboarding suggestion that is shown. */
  readonly all: Locator;
  readonly seeWhy: Locator;
  readonly share: Locator;
  readonly continueLesson: Locator;
  readonly dismiss: Locator;
  /** Offered when the run is stuck because nodes are down. */
  readonly restartNode: Locator;

  constructor(conclave: ConclavePage) {
    const find = (name: RegExp): Locator => conclave.page.getByRole('button', { name });
    this.all = find(/^(Continue lesson|See why|Share this run)/);
    this.seeWhy = find(/^See why n\d won\.$/);
    this.share = find(/^Share this run as a link\.$/);
    this.continueLesson = find(/^Continue lesson/);
    this.dismiss = conclave.button('Not now');
    this.restartNode = find(/^Restart n\d$/);
  }
}
