/**
 * A comparison changes its first cluster's timeouts and faults, so the user's run is set aside until
 * Exit. It waits as `replacedRun` in the view store and in the history entry.
 */
import { replaceRun } from '../../state/actions/replaceRun';
import type { App } from '../../state/context/appContext';
import { getComparison, getPageApp } from '../../state/context/currentMode';
import type { AppId, Commit } from '../../state/context/routerTypes';
import { resumeSaving } from '../../state/drafts/scenarioAutosave';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { loadScenarioCode } from '../../state/persistence/openRuns';
import { advanceToTimeOf } from '../../state/player/seekToStart';
import type { ReplacedRun } from '../../state/stores/runViewSettingsStore';
import type { Attempt } from '../lesson/exercise/attemptStore';
import { attemptStore } from '../lesson/exercise/attemptStore';

/** Each brings back its run's undo history, which a history entry cannot hold. */
const bookmarks = new WeakMap<ReplacedRun, () => void>();

const getReplacedRun = (app: App): ReplacedRun | null =>
  getComparison(app) && app.stores.view.getState().replacedRun;

/** Call before a comparison opens, and put the result into the view store afterward. A lesson has no Exit. */
export function captureRun(app: App): ReplacedRun | null {
  const { session, stores, controls, runAccess } = app;
  const mode = app.mode.getState();
  if (isLessonMode(mode)) return null;
  const earlier = getReplacedRun(app);
  if (earlier !== null) return earlier;
  const run: ReplacedRun = {
    scenario: runAccess.content(false).scenario,
    position: session.playhead,
    savedId: session.savedAs?.id,
    panel: stores.view.getState().panel,
    explained: mode.kind === 'counterexample' ? mode.property : undefined,
    branch: stores.branch.getState(),
    attempt: attemptStore.read(),
  };
  bookmarks.set(run, controls.bookmark());
  return run;
}

async function loadReplacedRun(app: App, run: ReplacedRun): Promise<Commit> {
  const { session, stores, controls, mode, router } = app;
  const { scenario, position, savedId, panel, explained, branch, attempt } = run;
  const algorithm = await loadScenarioCode(scenario);
  return () => {
    if (algorithm === null) return;
    const savedAs = savedId ? resumeSaving(app, savedId, { scenario, algorithm }) : null;
    replaceRun(app, { scenario, algorithm, savedAs }, 'open', position.event);
    advanceToTimeOf(session, position);
    if (explained !== undefined) mode.send({ type: 'explain', property: explained });
    if (panel !== undefined) stores.view.setState({ panel });
    if (branch) stores.branch.setState(branch);
    if (attempt) attemptStore.save(attempt as Attempt);
    stores.player.setState({ playing: false });
    controls.changed('entered');
    bookmarks.get(run)?.();
    router.show((Object.keys(router.apps) as AppId[]).find((id) => router.apps[id] === app)!);
  };
}

/** Exit adds a history entry, so that Back reopens the comparison. One from a link leaves its first cluster. */
export async function exitComparison(own: App): Promise<void> {
  // A branch may have taken over the comparison of its page.
  const app = getReplacedRun(own) === null ? getPageApp(own) : own;
  const replaced = getReplacedRun(app);
  const signal = own.mode.beginLoad();
  const showRun = replaced
    ? await loadReplacedRun(app, replaced)
    : () => own.mode.send({ type: 'closeComparison' });
  if (signal.aborted) return;
  await own.router.returnTo(showRun);
  own.controls.changed('edited');
}
