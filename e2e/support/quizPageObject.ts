/** The page object for Quiz me. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class QuizPanel {
  readonly root: Locator;
  readonly question: Locator;
  readonly options: Locator;
  readonly rule: Locator;

  constructor({ page }: ConclavePage) {
    this.root = page.getByRole('complementary', { name: 'Quiz me' });
    this.question = this.root.getByRole('group', { name: /^What does/ });
    this.options = this.question.getByRole('button');
    this.rule = this.root.getByRole('heading', { name: 'The rule' });
  }
}
