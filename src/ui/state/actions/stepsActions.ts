/** Opens and closes the Steps tab. */
import type { App } from '../context/appContext';
import { pageStore } from '../stores/globalUiStore';
import { requestStepsFocus } from '../stores/stepsStore';

export function openSteps(app: App): void {
  const { stores, guide } = app;
  // Quiz me and the side panels use the same place on the page.
  if (guide.getState().coversInspector) guide.getState().escape(app);
  pageStore.setState({ dialog: null });
  stores.view.setState({ panel: 'steps' });
  requestStepsFocus(stores.steps);
}

export const isStepsOpen = ({ stores, guide }: App): boolean =>
  stores.view.getState().panel === 'steps' && !guide.getState().coversInspector;

/** Opens or closes the fault editor, which is a part of Steps. */
export function toggleFaultEditor(app: App): void {
  const { steps } = app.stores;
  const isOpen = isStepsOpen(app) && steps.getState().editedCommand !== null;
  if (!isOpen) openSteps(app);
  steps.setState({ editedCommand: isOpen ? null : 'new' });
}

export function toggleSteps(app: App): void {
  if (isStepsOpen(app)) app.stores.view.setState(({ defaultPanel }) => ({ panel: defaultPanel }));
  else openSteps(app);
}
