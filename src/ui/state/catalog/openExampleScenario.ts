/** Opens a scenario of the library. */
import type { Citation } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { closeDialogAndFocusCaption } from '../actions/closeDialog';
import type { App } from '../context/appContext';
import type { BrowserHistoryMode } from '../context/runOpenSaveApiTypes';
import { markAsLatest } from '../stores/latestActivity';
import type { ExampleScenario } from './scenarios.precomputed';
import { exampleScenarios } from './scenarios.precomputed';
import type { Commit } from '../context/routerTypes';
import { loadScenario, showLoadError } from '../persistence/openRuns';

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
async function loadExample(
  app: App,
  example: ExampleScenario,
  historyMode: BrowserHistoryMode,
): Promise<Commit> {
  const { scenario, title, citation } = example;
  const about = describeExample(example);
  const described: Scenario = { ...scenario, name: scenario.name ?? title, about };
  // The Overview has an exercise's question and its answer.
  const showsOverview = citation && !app.guide.getState().isProjected;
  const options = { historyMode, ...(showsOverview && { panel: 'overview' as const }) };
  const commit = await loadScenario(app, described, 'start', options);
  return () => {
    if (citation) markAsLatest({ kind: 'scenario', id: example.id });
    commit();
  };
}

export async function openExampleScenario(app: App, example: ExampleScenario): Promise<void> {
  closeDialogAndFocusCaption();
  await app.router.open(() => loadExample(app, example, 'push'));
}

/** Loads the scenario that a short link names. If there is none, the commit shows the error page. */
export async function loadExampleScenarioById(app: App, id: string): Promise<Commit> {
  const example = exampleScenarios.find((one) => one.id === id);
  if (example !== undefined) {
    const commit = await loadExample(app, example, 'keep');
    return () => {
      closeDialogAndFocusCaption();
      commit();
    };
  }
  const problem = `There is no scenario named ${id.slice(0, 80)}.`;
  const hint = 'Check the link, or look for the scenario with Search.';
  return () => showLoadError(app, 'link', [{ path: 'address', problem, hint }]);
}
