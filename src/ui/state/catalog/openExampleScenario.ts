/** Opens a scenario that the user has chosen in the library or the command palette. */
import type { Citation } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { closeDialogAndFocusCaption } from '../actions/closeDialog';
import type { App } from '../context/appContext';
import { pageStore } from '../stores/globalUiStore';
import type { ExampleScenario } from './scenarios.precomputed';

function formatCitation({ author, work, section }: Citation): string {
  return `${author}, ${work}, ${section}`;
}

/** Embeds the scenario's title, description and source, so that share links include them. */
export function openExampleScenario(
  { runAccess }: App,
  { scenario, title, watch, citation }: ExampleScenario,
): void {
  closeDialogAndFocusCaption();
  const source = citation && `Source: ${formatCitation(citation)}.`;
  const about = [watch, scenario.about, source].filter(Boolean).join('\n\n');
  const described: Scenario = { ...scenario, name: scenario.name ?? title, about };
  // The Overview has an exercise's question and its answer.
  const showsOverview = citation && !pageStore.getState().present;
  void runAccess.openScenario(described, 'start', showsOverview ? { panel: 'overview' } : {});
}
