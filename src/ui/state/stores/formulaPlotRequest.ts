/** Lets other features open the plot of messages against formulas without loading its code. */
import { createStore } from 'zustand/vanilla';
import { pageStore } from './globalUiStore';

/** True from the request until the form of the "Run many times" dialog has started the sweep. */
export const formulaPlotRequestStore = createStore<boolean>(() => false);

export function openFormulaPlot(): void {
  formulaPlotRequestStore.setState(true);
  pageStore.setState({ dialog: 'batch' });
}
