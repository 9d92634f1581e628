/** Opens a scenario of the library. */
import type { Citation } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { isAnswerReached } from '../../../session/exerciseAnswer';
import { closeDialogAndFocusCaption } from '../actions/closeDialog';
import type { App } from '../context/appContext';
import type { BrowserHistoryMode } from '../context/runOpenSaveApiTypes';
import { answeredExerciseStore, markCompleted } from '../stores/completedActivities';
import { pageStore } from '../stores/globalUiStore';
import type { ExampleScenario } from './scenarios.precomputed';
import { exampleScenarios } from './scenarios.precomputed';

function formatCitation({ author, work, section }: Citation): string {
  return `${author}, ${work}, ${section}`;
}

/** A textbook exercise is complete once its answer has been shown. */
function watchForAnswer({ session, stores }: App, id: string): void {
  const { scenario } = session;
  const stop = stores.player.subscribe(() => {
    const isOpen = session.scenario === scenario;
    if (isOpen && !isAnswerReached(session)) return;
    stop();
    if (!isOpen) return;
    markCompleted({ kind: 'scenario', id });
    answeredExerciseStore.setState({ id, scenario }, true);
  });
}

/** Embeds the scenario's title, description and source, so that share links include them. */
export async function openExampleScenario(
  app: App,
  { id, scenario, title, watch, citation }: ExampleScenario,
  historyMode: BrowserHistoryMode = 'push',
): Promise<void> {
  closeDialogAndFocusCaption();
  const source = citation && `Source: ${formatCitation(citation)}.`;
  const about = [watch, scenario.about, source].filter(Boolean).join('\n\n');
  const described: Scenario = { ...scenario, name: scenario.name ?? title, about };
  // The Overview has an exercise's question and its answer.
  const showsOverview = citation && !pageStore.getState().present;
  const options = { historyMode, ...(showsOverview && { panel: 'overview' as const }) };
  await app.runAccess.openScenario(described, 'start', options);
  if (citation && app.session.scenario.about === about) watchForAnswer(app, id);
}

/** Opens the scenario that a short link names, or shows the error page. */
export async function openExampleScenarioById(app: App, id: string): Promise<void> {
  const example = exampleScenarios.find((one) => one.id === id);
  if (example !== undefined) return openExampleScenario(app, example, 'keep');
  const problem = `There is no scenario named ${id.slice(0, 80)}.`;
  const hint = 'Check the link, or look for the scenario with Search.';
  pageStore.setState({
    loadError: { from: 'link', problems: [{ path: 'address', problem, hint }] },
  });
}
