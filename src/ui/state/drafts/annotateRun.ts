/** Naming or commenting Simulate's run makes it a saved scenario. */
import i18next from 'i18next';
import { convertHighlightToComments } from '../../../comments/anchorComment';
import { copyRun } from '../../../comments/placeComments';
import type { Scenario } from '../../../scenario/types';
import type { RunAnnotations, RunView } from '../../../session/types';
import { generateRandomId } from '../../lib/randomId';
import { getAlgorithmName } from '../context/algorithmName';
import type { App } from '../context/appContext';
import { startAutosave } from './scenarioAutosave';

/** Returns the scenario's name, or else its algorithm and today's date. */
export const getNameOrDefault = (scenario: Scenario): string =>
  scenario.name ??
  `${getAlgorithmName(scenario)}, ${new Date().toLocaleDateString(i18next.language, { dateStyle: 'medium' })}`;

function withHighlightAsComments(run: RunView, changes: RunAnnotations): RunAnnotations {
  if (run.scenario.point === undefined) return changes;
  const changed = copyRun(run);
  changed.annotate(changes);
  return { ...changes, ...convertHighlightToComments(changed) };
}

export function annotateRun(app: App, changes: RunAnnotations): void {
  const { session, controls, router } = app;
  if (app !== router.apps.simulate) return controls.annotate(changes);
  controls.annotate({
    name: getNameOrDefault(session.scenario),
    ...withHighlightAsComments(session, changes),
  });
  if (session.savedAs !== null) return;
  session.savedAs = { id: generateRandomId() };
  startAutosave(app);
  controls.changed('edited');
}
