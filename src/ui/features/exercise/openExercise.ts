/** Opens a scenario from the exercise form, paused at its answer or at its start. */
import type { Scenario } from '../../../scenario/types';
import type { App } from '../../state/context/appContext';

/** An exercise ends by itself long before this limit, which only bounds the work. */
const MAX_EVENTS = 100_000;

export type ExerciseStart = 'answer' | 'start';

export async function openExercise(app: App, scenario: Scenario, at: ExerciseStart): Promise<void> {
  const { session, controls, stores, runAccess } = app;
  await runAccess.openScenario(scenario, 'start');
  controls.toStart();
  if (at === 'start') return;
  stores.view.setState({ panel: 'overview' });
  // Under realistic timing, heartbeats keep the run going after the election.
  if (scenario.timing !== 'textbook') return controls.nextReign();
  // Seeking to a time would move the clock past the last event.
  while (session.playhead.event < MAX_EVENTS && session.stepForward());
  controls.changed('moved');
}
