/** Puts a run that is already loaded into an `App`. */
import { canSeeAs } from '../../../drawing/node-view/canSeeAs';
import type { Algorithm } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import type { SavedAs, Session } from '../../../session/types';
import { seekToStart, skipStartupEvents } from '../player/seekToStart';
import type { App } from '../context/appContext';
import type { OpenCause } from '../modes/modeTransitions';
import {
  applyScenarioViewSettings,
  revertScenarioViewSettings,
} from '../stores/scenarioViewSettings';
import { getShownApp } from '../context/currentMode';
import { pageStore } from '../stores/globalUiStore';
import { resetModeState } from '../modes/resetUiState';

/** The fragment last read or written for a session's run. A stored run is updated under it. */
export const runFragments = new WeakMap<Session, string>();

export interface Run {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  readonly savedAs?: SavedAs | null;
}

/** Does not notify the page. */
export function replaceRun(app: App, run: Run, cause: OpenCause, at?: number): void {
  const { session, stores, mode } = app;
  const { scenario, algorithm } = run;
  const isShown = app === getShownApp(app);
  // A revision that drops the name is another run, and leaves the saved scenario as it is.
  const isRevised = isShown && cause === 'revise' && scenario.name === session.scenario.name;
  const { savedAs = isRevised ? session.savedAs : null } = run;
  // A layout carries over only from a run that the user sees.
  if (!isShown) resetModeState(stores, false);
  if (cause === 'open') revertScenarioViewSettings(stores, session.scenario.view);
  const { seenBy: seen } = stores.view.getState();
  const { candidates } = session.world;
  const { dialog } = pageStore.getState();
  mode.send({ type: 'openRun', scenario, cause });
  // What if? follows the run into its branch.
  if (dialog === 'whatIf' && app === app.router.apps.branch) pageStore.setState({ dialog });
  session.open(scenario, algorithm, at);
  session.savedAs = savedAs;
  if (run.savedAs) run.savedAs.firstRunId = session.runId;
  if (at === undefined) seekToStart(session);
  else skipStartupEvents(session);
  runFragments.delete(session);
  stores.view.setState({ positions: {} });
  applyScenarioViewSettings(stores, scenario.view);
  if (isShown && cause === 'revise') {
    // A renamed node keeps its place.
    const renamed = session.world.candidates[candidates.indexOf(seen!)];
    stores.view.setState({ seenBy: [seen, renamed].find((id) => canSeeAs(session, id)) });
  }
}

/** Gives `to` the run of `from`, without its panels. Only a program's run keeps its position. */
export function copyRun(from: App, to: App): void {
  const scenario = from.guide.getState().restoreLimit(from.session.toScenario());
  const { algorithm, playhead, frontier } = from.session;
  replaceRun(to, { scenario, algorithm }, 'open');
  if (scenario.program !== undefined) {
    // One more event reaches the error that may have ended the run.
    to.session.computeTo(frontier.us + 1, frontier.event + 1);
    to.session.seekEvent(playhead.event);
    to.session.advanceTo(playhead.us, 0);
  }
  const { messages, positions } = from.stores.view.getState();
  const { pace, playing } = from.stores.player.getState();
  to.stores.view.setState({ messages, positions });
  to.stores.player.setState({ pace, playing });
  to.controls.changed('entered');
}
