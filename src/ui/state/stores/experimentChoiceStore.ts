/** What the Experiments dialog shows. Other features can ask for a chart without loading its code. */
import { createStoredStore } from '../../lib/storedStore';
import { pageStore } from './globalUiStore';

export const EXPERIMENT_KINDS = ['runs', 'sweep', 'complexity'] as const;

interface ExperimentChoice {
  readonly kind: (typeof EXPERIMENT_KINDS)[number];
  /** The first metric by default. */
  readonly metric?: string;
  /** True from a request until the dialog has started the runs. */
  readonly isRequested?: boolean;
  /** Undefined until the dialog has been open in this tab. */
  readonly isOpen?: boolean;
}

const initial: ExperimentChoice = { kind: 'runs' };

export const experimentChoiceStore = createStoredStore<ExperimentChoice>({
  key: 'experimentChoice',
  lifetime: 'tab',
  initial,
  parse: (stored) => {
    const choice = stored as ExperimentChoice;
    return EXPERIMENT_KINDS.includes(choice.kind) ? choice : initial;
  },
});

export function chooseExperiment(change: Partial<ExperimentChoice>): void {
  experimentChoiceStore.save({ ...experimentChoiceStore.read(), ...change });
}

export function openExperiments(choice: Partial<ExperimentChoice>): void {
  chooseExperiment(choice);
  pageStore.setState({ dialog: 'batch' });
}
