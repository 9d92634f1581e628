/** What choosing an entry of the algorithm menu does. */
import { findEntryForVariant, getOpeningSetup } from '../../../scenario/library/algorithmCatalog';
import type { AlgorithmEntry } from '../../../scenario/library/algorithmEntries';
import { getEntryOf, hasSetup } from '../../../scenario/library/algorithmEntries';
import type { App } from '../context/appContext';
import { getMainApp } from '../context/currentMode';

/** Returns the ID of the menu's entry for the open run. */
export function getChosenEntryId({ session: { scenario, algorithm } }: App): string {
  const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0] ?? null;
  return (findEntryForVariant(scenario.algorithm, variant) ?? getEntryOf(scenario)).id;
}

/** Plays the entry from its start. Choosing the open entry again must not discard the run. */
export function chooseAlgorithm(app: App, entry: AlgorithmEntry): void {
  const main = getMainApp(app);
  if (getChosenEntryId(main) === entry.id && hasSetup(main.session.scenario, entry))
    app.controls.replay();
  else main.controls.edit(getOpeningSetup(entry));
}
