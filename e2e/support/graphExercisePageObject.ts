/** The page object for the New exercise form's fields for graphs, and for the exercise's answer. */
import type { Locator } from 'playwright/test';
import { chooseAlgorithm } from './algorithmPicker';
import type { ConclavePage } from './conclavePageObject';

export class GraphExercise {
  readonly realisticTiming: Locator;
  readonly edges: Locator;
  /** The text field for the initiators, while it names node 1 as its default. */
  readonly initiators: Locator;
  readonly chosenInitiators: Locator;
  readonly showAnswer: Locator;
  readonly answer: Locator;
  readonly reuse: Locator;
  readonly plotAgainstN: Locator;
  readonly plot: Locator;
  private readonly initiatorButtons: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.realisticTiming = page.getByRole('radio', { name: 'Realistic' });
    this.edges = page.getByRole('textbox', { name: 'Edges' });
    this.initiators = page.getByPlaceholder('Default: 1');
    this.initiatorButtons = page.getByRole('toolbar', { name: 'Choose: Starts the election' });
    this.chosenInitiators = this.initiatorButtons.getByRole('button', { pressed: true });
    this.showAnswer = conclave.button('Show the answer');
    this.answer = page.getByRole('region', { name: 'Answer', exact: true });
    this.reuse = conclave.button('Reuse the exercise');
    this.plotAgainstN = conclave.button('Plot against n');
    this.plot = conclave.dialog.getByRole('img');
  }

  async openForm(): Promise<void> {
    await chooseAlgorithm(this.conclave.page, 'New exercise…');
  }

  async chooseAlgorithm(name: string): Promise<void> {
    await this.conclave.page.getByRole('radio', { name }).click();
  }

  async chooseInitiator(name: string): Promise<void> {
    await this.initiatorButtons.getByRole('button', { name }).click();
  }

  winner(id: string): Locator {
    return this.conclave.page.getByRole('heading', { name: `Winner: ${id}` });
  }

  totalMessages(count: number): Locator {
    return this.answer.getByRole('row', { name: `Messages in total ${count}` });
  }
}
