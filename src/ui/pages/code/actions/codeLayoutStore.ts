/** The selected tabs of the Code page, and the pane that it shows when there is no room for all three. */
import { createStore } from 'zustand/vanilla';
import { isSmallPage } from '../../../lib/pageWidth';

export type PaneId = 'instructions' | 'code' | 'run';
export type InstructionsTab = 'task' | 'tests' | 'api' | 'tutorial';
export type RunTab = 'run' | 'state' | 'steps' | 'console';

interface CodeLayout {
  readonly pane: PaneId;
  readonly instructionsTab: InstructionsTab;
  readonly runTab: RunTab;
  /** A line that the editor has yet to go to. */
  readonly requestedLine: number | null;
}

export const codeLayoutStore = createStore<CodeLayout>(() => ({
  pane: 'instructions',
  instructionsTab: 'task',
  runTab: 'run',
  requestedLine: null,
}));

export const showPane = (pane: PaneId): void => codeLayoutStore.setState({ pane });

/** A larger page always shows the code, and keeps the pane beside it. */
export const showLine = (requestedLine: number): void =>
  codeLayoutStore.setState({ requestedLine, ...(isSmallPage() && { pane: 'code' }) });

export const showInstructions = (instructionsTab: InstructionsTab): void =>
  codeLayoutStore.setState({ pane: 'instructions', instructionsTab });

export const showRunTab = (runTab: RunTab): void =>
  codeLayoutStore.setState({ pane: 'run', runTab });
