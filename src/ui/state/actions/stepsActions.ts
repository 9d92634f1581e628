/** Opens and closes the Steps tab. */
import type { App } from '../context/appContext';
import { pageStore } from '../stores/globalUiStore';
import { closeQuiz, quizStore } from '../stores/quizStore';
import { requestStepsFocus } from '../stores/stepsStore';

function openSteps({ stores }: Pick<App, 'stores'>): void {
  // Quiz me and the side panels use the same place on the page.
  closeQuiz();
  pageStore.setState({ dialog: null });
  stores.view.setState({ panel: 'steps' });
  requestStepsFocus(stores.steps);
}

export const isStepsOpen = ({ stores }: Pick<App, 'stores'>): boolean =>
  stores.view.getState().panel === 'steps' && quizStore.getState() === null;

export function toggleSteps(app: Pick<App, 'stores'>): void {
  if (isStepsOpen(app)) app.stores.view.setState(({ defaultPanel }) => ({ panel: defaultPanel }));
  else openSteps(app);
}
