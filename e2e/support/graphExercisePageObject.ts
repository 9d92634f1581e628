/** The page object for entering a graph as an exercise, reusing it and plotting its cost. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class GraphExercise {
  readonly edges: Locator;
  readonly chosenStarters: Locator;
  readonly reuse: Locator;
  readonly plotAgainstN: Locator;
  readonly plot: Locator;

  constructor(conclave: ConclavePage) {
    const { dialog } = conclave;
    this.edges = dialog.getByRole('textbox', { name: 'Edges' });
    this.chosenStarters = dialog
      .getByRole('toolbar', { name: 'Choose: Starts the election' })
      .getByRole('button', { pressed: true });
    this.reuse = conclave.button('Reuse the exercise');
    this.plotAgainstN = conclave.button('Plot against n');
    this.plot = dialog.getByRole('img');
  }
}
