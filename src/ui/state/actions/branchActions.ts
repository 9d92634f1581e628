/** Decides when a command leaves the script, and copies the run into the branch's `App` for it. */
import { choosesOrder } from '../../../engine/commands/commandTable';
import type { CommandAction } from '../../../engine/protocol';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { RunBranch } from '../../../session/commands/branchRun';
import { branchRun } from '../../../session/commands/branchRun';
import { getDetectionUs } from '../../../session/detectionTime';
import type { App } from '../context/appContext';
import { getActiveApp, getComparison, getShownApp } from '../context/currentMode';
import type { OpenCause } from '../modes/modeTransitions';
import { selectNode } from '../stores/selectionStore';
import { replaceRun } from './replaceRun';
import { getLessonStore } from '../stores/lessonStore';
import { isPresenting } from '../stores/presentationStore';

export const canBranch = ({ guide }: App): boolean => guide.getState().canBranch;

/** True if the run has no room for a fault at the playhead. */
function isOffScript({ session, stores, mode }: App): boolean {
  const { scenario, playhead } = session;
  const branch = stores.branch.getState();
  if (branch !== null) return playhead.event < (branch.start?.event ?? Infinity);
  const leftUs = (getRunEndUs(scenario) ?? Infinity) - playhead.us;
  if (leftUs <= 0) return true;
  const { active, writing } = getLessonStore({ mode }).getState();
  if (active !== null)
    return active.phase === 'seen' || active.loaded.lesson.scenes[active.at]?.task === undefined;
  // Acting earlier in a branch that was opened from its link would drop this command.
  const detect = session.commands.find(
    (one) => one.command.do === 'detect' && one.origin === 'hand',
  );
  if (detect && playhead.event <= (detect.outcome?.event ?? Infinity)) return true;
  const { kind } = mode.getState();
  // An author's faults become part of the scene, and a programmer's are repeated with the next code.
  if (writing || kind === 'program' || scenario.branch !== undefined) return false;
  // While exploring, the user edits the faults that both versions of the algorithm get.
  if (kind === 'counterexample') return stores.view.getState().panel === 'violation';
  if (isPresenting()) return true;
  // An exercise in milliseconds has a stop time and the delay of each link.
  const isFixed = scenario.network?.links !== undefined;
  return (
    scenario.timing === 'textbook' ||
    // A failover takes a detection and an election.
    leftUs < (isFixed ? Infinity : 2 * getDetectionUs(session))
  );
}

/** Shows the run that `derive` makes of each cluster, and returns the clusters' new `App`s. */
function openBranch(from: App, derive: (cluster: App) => RunBranch): readonly App[] {
  const { router, session, stores } = from;
  const app = router.apps.branch;
  const comparison = getComparison(from);
  const runs = listClusters(from).map(derive);
  const { scenario, playhead } = runs[0]!;
  const { messages, positions, zoom, panel } = stores.view.getState();
  const { pace, playing } = getActiveApp(from).stores.player.getState();
  const { node } = stores.selection.getState();
  replaceRun(app, { scenario, algorithm: session.algorithm }, 'open', playhead.event);
  app.session.advanceTo(playhead.us, 0);
  app.stores.view.setState({ messages, positions, zoom });
  app.stores.view.setState({ panel: panel === 'violation' ? null : panel });
  // The script's speed suits only the moment that it shows.
  if (pace !== session.scenario.view?.pace) app.stores.player.setState({ pace });
  selectNode(app.stores.selection, node);
  comparison?.showBranch(app, runs);
  router.showBranch({
    start: scenario.branch === undefined ? null : playhead,
    undetecting: runs.flatMap(({ hasNoDetection }, index) => (hasNoDetection ? [index] : [])),
  });
  getActiveApp(app).stores.player.setState({ playing });
  return listClusters(app);
}

/** Opens a lesson's scene as a branch without a fault, and without the scene's time limit. */
export function openSceneAsBranch(app: App): void {
  openBranch(app, ({ session }) => {
    const { untilMs: _end, ...run } = session.toScenario();
    const scenario = session.scenario.view?.replicas ? { ...run, view: { replicas: true } } : run;
    return { scenario, playhead: session.playhead, hasNoDetection: false };
  });
}

const listClusters = (app: App): readonly App[] =>
  getComparison(app)?.sides.map((side) => side.app) ?? [app];

/**
 * Starts a branch if the command needs one, and returns the clusters to act on instead.
 * `isRefused` is true if `app` cannot take the command for a reason of its own.
 */
export function branchForCommand(
  app: App,
  command: CommandAction,
  isRefused = false,
): readonly App[] | null {
  // Choosing the order of events is not a fault.
  if (choosesOrder(command) || app !== getShownApp(app)) return null;
  if (!canBranch(app) || !(isRefused || isOffScript(app))) return null;
  return openBranch(app, ({ session }) => branchRun(session));
}

/** Leaves the branch for where the user was, before a presenter's rewind. Returns false outside a branch. */
export function returnFromBranch(app: App): boolean {
  if (!app.router.leaveBranch()) return false;
  getShownApp(app).guide.getState().onReturn?.();
  return true;
}

/**
 * Stepping back past a branch's only fault leaves the branch. Returns true if it did. A branch with
 * more faults stays, so that one press too many does not lose them.
 */
export function leaveBranchAtStart({ session, stores, router }: App): boolean {
  const start = stores.branch.getState()?.start;
  if (!start || session.playhead.us > start.us) return false;
  const faults = session.commands.filter(({ outcome }) => !outcome || outcome.event >= start.event);
  return faults.length <= 1 && router.leaveBranch();
}

/** The result of a search or an experiment stays in its branch, which keeps the way back. */
export const getResultOpenCause = ({ stores }: App): OpenCause =>
  stores.branch.getState() === null ? 'open' : 'revise';

/** Undoing a branch's first fault leaves the branch. */
export function undoLastChange(app: App): void {
  if (!app.controls.canUndo()) return;
  app.controls.undo();
  if (!app.controls.canUndo()) leaveBranchAtStart(app);
}

export const canRedo = (app: App): boolean =>
  app.controls.canRedo() || app.router.getLeftBranch() !== null;

/** Reopens a branch that was just left, with its first fault if that was undone. */
export function redoLastChange(app: App): void {
  const left = app.router.getLeftBranch();
  if (left === null || !canBranch(app)) return app.controls.redo();
  app.router.showBranch(left, 'resume');
  const { controls } = getActiveApp(app);
  if (!controls.canUndo()) controls.redo();
}
