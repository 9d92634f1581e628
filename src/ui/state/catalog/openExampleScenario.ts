/** Opens a scenario of the library. */
import type { Citation } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { closeDialogAndFocusCaption } from '../actions/closeDialog';
import type { App } from '../context/appContext';
import type { BrowserHistoryMode } from '../context/runOpenSaveApiTypes';
import { pageStore } from '../stores/globalUiStore';
import type { ExampleScenario } from './scenarios.precomputed';
import { exampleScenarios } from './scenarios.precomputed';

function formatCitation({ author, work, section }: Citation): string {
  return `${author}, ${work}, ${section}`;
}

function describeExample({ scenario, watch, citation }: ExampleScenario): string {
  const source = citation && `Source: ${formatCitation(citation)}.`;
  return [watch, scenario.about, source].filter(Boolean).join('\n\n');
}

/** A run's link has no library ID, so after a reload only its description identifies it. */
export const findTextbookExercise = (about: string): ExampleScenario | undefined =>
  exampleScenarios.find((one) => one.citation && describeExample(one) === about);

/** Embeds the scenario's title, description and source, so that share links include them. */
export async function openExampleScenario(
  app: App,
  example: ExampleScenario,
  historyMode: BrowserHistoryMode = 'push',
): Promise<void> {
  closeDialogAndFocusCaption();
  const { scenario, title, citation } = example;
  const about = describeExample(example);
  const described: Scenario = { ...scenario, name: scenario.name ?? title, about };
  // The Overview has an exercise's question and its answer.
  const showsOverview = citation && !pageStore.getState().present;
  const options = { historyMode, ...(showsOverview && { panel: 'overview' as const }) };
  await app.runAccess.openScenario(described, 'start', options);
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
