/** The UI state that ends with a run, and the UI state that ends with a mode. */
import { closeActionMenu } from '../stores/actionMenuStore';
import { resetBreakpoints } from '../stores/breakpointStore';
import type { RunStores } from '../stores/createRunStores';
import { clearSelection } from '../stores/selectionStore';
import { clearPlaybackLoop } from '../stores/timeNavigationStore';
import { NO_STEP_FILTER } from '../stores/stepsStore';
import type { Mode } from './modeTransitions';

/** Clears everything that refers to the nodes, messages, events or times of the open run. */
export function resetRunState(stores: RunStores): void {
  const { selection, acts, tool, time, view, branch } = stores;
  branch.setState((open) => open && { start: null, undetecting: [] });
  clearSelection(selection);
  stores.steps.setState({ filter: NO_STEP_FILTER, editedCommand: null, editedComment: null });
  closeActionMenu(acts);
  tool.setState(tool.getInitialState());
  clearPlaybackLoop(time);
  time.setState({ stopped: null });
  view.setState(({ panel, defaultPanel }) => ({
    zoom: null,
    panel: panel === 'violation' ? defaultPanel : panel,
  }));
}

/** With `keepsLayout`, the inspector stays on its tab. */
export function resetModeState(stores: RunStores, keepsLayout: boolean): void {
  const { stops, time, view } = stores;
  resetBreakpoints(stops);
  if (!keepsLayout) stores.steps.setState({ everyEvent: null, isFocusRequested: false });
  time.setState({ sheet: null });
  const { defaultPanel } = view.getState();
  if (!keepsLayout) view.setState({ panel: defaultPanel });
}

/** Code keeps its layout and its selected node, and a counterexample stays in or out of its story. */
export function resetHiddenPage(stores: RunStores, kind: Mode['kind']): void {
  const { panel } = stores.view.getState();
  const { node } = stores.selection.getState();
  resetRunState(stores);
  if (kind === 'program') stores.selection.setState({ node });
  resetModeState(stores, kind === 'program');
  if (kind === 'program' || kind === 'counterexample') stores.view.setState({ panel });
}
