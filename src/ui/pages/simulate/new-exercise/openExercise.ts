/** Opens a scenario from the exercise form, paused at its answer or at its start. */
import type { Scenario } from '../../../../scenario/types';
import { hasAnswer } from '../../../../session/exercises/exerciseAnswer';
import { seekToAnswer } from '../../../state/actions/exerciseActions';
import type { App } from '../../../state/context/appContext';

export type ExerciseStart = 'answer' | 'start';

export async function openExercise(
  { runAccess }: App,
  scenario: Scenario,
  at: ExerciseStart,
): Promise<void> {
  const app = await runAccess.openScenario(scenario, 'start');
  if (app === null) return;
  const { controls, stores } = app;
  controls.toStart();
  if (at === 'start') return;
  stores.view.setState({ panel: 'overview' });
  // Under realistic timing, heartbeats keep the run going after the election.
  if (hasAnswer(scenario)) seekToAnswer(app);
  else controls.nextLeader();
}
