/**
 * Sets up a side-by-side comparison. Each cluster is drawn separately, and all share one playhead,
 * playback bar and list of faults. The open run becomes the first cluster.
 */
import { createStore } from 'zustand/vanilla';
import type { Micros } from '../../../engine/protocol';
import type { AutoPlaybackSpeed } from '../../../narration/pacing/autoPlaybackSpeed';
import { computeAutoPlaybackSpeed } from '../../../narration/pacing/autoPlaybackSpeed';
import { findTimeWhenAllClustersHaveLeader } from '../../../experiments/clusterComparison';
import { withEnvironmentOf } from '../../../scenario/editing/adaptToAlgorithm';
import { getStatus } from '../../../measure/measureAtPlayhead';
import { countChanges } from '../../../measure/statusHistory';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import { getDetectionUs } from '../../../session/detectionTime';
import { createSession } from '../../../session/createSession';
import { seekSessionToPosition } from '../../../session/seekSessionToPosition';
import type { Session } from '../../../session/types';
import { showNotice } from '../../state/stores/noticeStore';
import { getShownStatus } from '../../state/context/shownStatus';
import { createPlayerStore } from '../../state/stores/playerStore';
import { clearSelection } from '../../state/stores/selectionStore';
import type { App, ActiveComparison, ComparedCluster } from '../../state/context/appContext';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import type { ComparedRun } from '../../state/stores/comparedRunType';
import { listCommandEnds } from '../../../session/commands/listCommandEnds';
import { editAllScenarios, loadClusters } from './openClusters';
import { createPlaybackDriver } from '../../state/player/playbackDriver';
import { advanceToTimeOf } from '../../state/player/seekToStart';
import { captureRun, exitComparison } from './exitComparison';
import { createGestureState } from '../../state/context/gestureState';
import type { RunStores } from '../../state/stores/createRunStores';
import { createRunStores } from '../../state/stores/createRunStores';
import { createComparisonControls } from './comparisonControls';
import { getComparedClusterNames } from './clusterNames';
import { getComparisonTitle, summarizeComparison } from './summarizeComparison';
import type { ComparisonSetup } from './applySameFaults';
import { applySameFaultsToComparedRuns } from './applySameFaults';
import { CombinedSession } from './combinedSession';
import type { OpenCause } from '../../state/modes/modeTransitions';
import { isLessonMode } from '../../state/modes/modeTransitions';
import { copyRun } from '../../state/actions/replaceRun';

/** Playback starts this long after every cluster has a leader, so that the user sees the leaders. */
const SETTLED_US = 200_000;

/**
 * Returns the slowest automatic playback speed that any compared run needs, so that no event is
 * missed. Idle runs are ignored while another run is active.
 */
function getSharedAutoPlaybackSpeed(runs: readonly Session[], us: Micros): AutoPlaybackSpeed {
  const paces = runs.map((run) => computeAutoPlaybackSpeed(run, us));
  const busy = paces.filter(({ why }) => why !== 'default');
  return (busy.length > 0 ? busy : paces).reduce((slowest, one) =>
    one.msPerSecond < slowest.msPerSecond ? one : slowest,
  );
}

interface ShowOptions {
  readonly playing: boolean;
  readonly cause: OpenCause;
  /** The additional runs, as originally passed in. */
  readonly others?: readonly ComparedRun[];
}

let shownCount = 0;

/** Shows the comparison until it is closed or another run is opened. */
function showComparison(
  own: App,
  { together, ledUs }: Omit<ComparisonSetup, 'leftOut'>,
  options: ShowOptions,
): void {
  const { playing, cause, others } = options;
  const { frames, mode } = own;
  const names = getComparedClusterNames(together.runs);
  const shortNames = names.map(({ short }) => short);
  const { time, span } = createRunStores();
  const { branch } = own.stores;
  const common = { player: createPlayerStore(), time, span, branch };
  common.player.setState({ playing, pace: own.stores.player.getState().pace });
  const getStores = (index: number): RunStores => ({
    ...(index === 0 ? own.stores : createRunStores()),
    ...common,
  });
  const stores = together.runs.map((_, index) => getStores(index));
  const [first] = stores;
  if (first === undefined) throw new Error('Nothing to compare');
  const player = createPlaybackDriver({
    session: together,
    stores: first,
    guide: own.guide,
    frames,
    onSettled: () => front.controls.changed('moved'),
    paceAt: (_, us) => getSharedAutoPlaybackSpeed(together.runs, us),
  });
  const leave = (): void => void exitComparison(own);
  const chosen = createStore(() => 1 + (others ?? []).findIndex(({ at }) => at?.chosen));
  chosen.subscribe(() => own.controls.changed('moved'));
  const revise = (all: readonly ComparedRun[] | null): void =>
    void (all && startComparison(own, all, 'revise'));
  const getControls = createComparisonControls({
    own,
    together,
    ledUs,
    player,
    leave,
    names: shortNames,
    stores: first,
    edit: (change) => void editAllScenarios(now, change).then(revise),
  });
  const sides = together.runs.map((session, index): ComparedCluster => {
    const controls = getControls(session);
    const hands = index === 0 ? own.gestures : createGestureState();
    const app: App = { ...own, session, stores: stores[index] ?? first, gestures: hands, controls };
    return { ...(names[index] ?? { name: '', short: '' }), app };
  });
  const front: App = {
    ...own,
    session: together,
    stores: first,
    controls: getControls(together.first),
  };
  const hasSelection = ({ app }: ComparedCluster): boolean => {
    const { node, message } = app.stores.selection.getState();
    return node !== null || message !== null;
  };
  const cleanups = [...syncStages(sides), pauseWhenSettled(front, together), () => player.close()];
  const now: ActiveComparison = {
    id: ++shownCount,
    own,
    sides,
    chosen,
    combinedApp: front,
    changeSetup: (scenario) => {
      const rest = together.runs.slice(1).map((run) => withEnvironmentOf(scenario, run.scenario));
      void loadClusters(own, [scenario, ...rest]).then(revise);
    },
    showBranch: (app, runs) => {
      const sessions = runs.map(({ scenario, playhead }, index) => {
        if (index === 0) return app.session;
        const session = createSession(scenario, together.runs[index]!.algorithm);
        seekSessionToPosition(session, playhead);
        return session;
      });
      const setup = { together: new CombinedSession(sessions), ledUs: 0 };
      showComparison(app, setup, { playing: false, cause: 'revise' });
    },
    getTitle: () => getComparisonTitle(together.runs, shortNames),
    summarize: () =>
      summarizeComparison(together.runs, (run) =>
        getShownStatus(sides.find(({ app }) => app.session === run)!.app),
      ),
    leave,
    close: () => {
      for (const cleanUp of cleanups) cleanUp();
    },
    restart: (scenario, place, given) => {
      if (given === undefined || given !== others) return false;
      player.cancelSeek();
      common.player.setState({ playing: false });
      for (const [index, run] of together.runs.entries()) {
        run.open(given[index - 1]?.scenario ?? scenario, run.algorithm);
      }
      together.seekIn(together.first, place.event, place.us);
      front.controls.changed('moved');
      return true;
    },
    getShortcutTarget: () => sides.find(hasSelection)?.app ?? front,
    runs: (withPlace) =>
      together.runs.slice(1).map((run, index) => {
        const { at, ...rest } = run.toLink();
        const isChosen = chosen.getState() === index + 1;
        return {
          ...rest,
          ...(withPlace &&
            at !== undefined && { at: { ...at, ...(isChosen && { chosen: true }) } }),
        };
      }),
  };
  mode.send({ type: 'compare', comparison: now, cause });
  frames.invalidate();
}

/** True once every command has run, and no cluster's status has changed for as long as a failure can go undetected. */
export function haveAllClustersSettled(runs: readonly Session[]): boolean {
  const quietUs = Math.max(...runs.map(getDetectionUs));
  return runs.every((run) => {
    const { statusChanges, playhead } = run;
    const changeUs = statusChanges[countChanges(statusChanges, playhead.event) - 1]?.us ?? 0;
    const ends = listCommandEnds(run);
    if (ends.length === 0 || playhead.us < Math.max(changeUs, ...ends) + quietUs) return false;
    return getStatus(run).working !== null || findWhyRunIsStuck(run) !== null;
  });
}

/** The user can resume playback. */
function pauseWhenSettled(
  { frames, stores, guide, controls }: App,
  { runs }: CombinedSession,
): () => void {
  let wasOver = haveAllClustersSettled(runs);
  return frames.on('after', () => {
    const isNow = haveAllClustersSettled(runs);
    // Do not pause automatically during a lesson, because each lesson step defines its own end.
    const isOutsideLesson = !guide.getState().ownsRun;
    const isReached = isNow && !wasOver && isOutsideLesson && stores.player.getState().playing;
    wasOver = isNow;
    if (isReached) controls.pause();
  });
}

/** Allows a selection in only one cluster at a time, and keeps the message filter the same. */
function syncStages(sides: readonly ComparedCluster[]): readonly (() => void)[] {
  return sides.flatMap(({ app }) => {
    const others = sides.filter((side) => side.app !== app).map((side) => side.app.stores);
    return [
      app.stores.selection.subscribe(({ node, message }) => {
        if (node === null && message === null) return;
        for (const { selection } of others) {
          const picked = selection.getState();
          if (picked.node !== null || picked.message !== null) clearSelection(selection);
        }
      }),
      app.stores.view.subscribe(({ messages }, before) => {
        if (messages === before.messages) return;
        for (const { view } of others)
          if (view.getState().messages !== messages) view.setState({ messages });
      }),
    ];
  });
}

/** Runs the clusters under the faults of the open run. The first cluster replaces that run's setup. */
export function startComparison(
  own: App,
  [first, ...others]: readonly ComparedRun[],
  cause: OpenCause,
): void {
  const { session, controls, mode, stores } = own;
  const { scenario, algorithm } = first!;
  const isChanged = JSON.stringify(scenario) !== JSON.stringify(session.toScenario());
  // Other settings leave a lesson, as they do for a single run.
  if (isChanged && isLessonMode(mode.getState())) {
    const { simulate } = own.router.apps;
    const whole = { algorithm, scenario: own.guide.getState().restoreLimit(scenario) };
    copyRun(own, simulate);
    startComparison(simulate, [whole, ...others], cause);
    own.router.show('simulate', cause);
    return simulate.controls.changed('edited');
  }
  controls.pause();
  const replacedRun = cause === 'open' ? captureRun(own) : stores.view.getState().replacedRun;
  const compared = applySameFaultsToComparedRuns(
    session,
    algorithm,
    others,
    isChanged ? scenario : undefined,
  );
  if (!compared.ok) {
    const [problem] = compared.problems;
    const why = problem === undefined ? '' : `${problem.problem} ${problem.hint}`;
    return showNotice({ key: 'notice.runFailed', values: { why }, tone: 'alert', way: null });
  }
  const { leftOut, together, ledUs } = compared.value;
  const isExercise = scenario.timing === 'textbook';
  if (isChanged) {
    mode.send({ type: 'openRun', scenario, cause });
    stores.view.setState({ positions: {} });
  }
  if (!isExercise) together.seekUs(Math.max(together.playhead.us, ledUs + SETTLED_US));
  const { isProjected } = own.guide.getState();
  // A class sees the faults happen.
  const faultUs = together.commands[0]?.us ?? 0;
  if (isProjected && faultUs > 0) together.seekUs(Math.min(together.playhead.us, faultUs - 1));
  showComparison(own, compared.value, {
    playing: cause === 'open' && !isExercise && !isProjected && !prefersReducedMotion(),
    cause,
  });
  stores.view.setState({ replacedRun });
  if (leftOut > 0)
    showNotice({ key: 'compare.leftOut', values: { count: leftOut }, tone: 'info', way: null });
  controls.changed(isChanged ? 'opened' : 'edited');
}

/**
 * Opens the runs from a share link or lesson beside the current run. If `keepPosition` is true, the
 * playhead does not move.
 */
export function openRunsSideBySide(
  own: App,
  others: readonly ComparedRun[],
  keepPosition: boolean,
  cause: OpenCause,
): void {
  const sessions = others.map(({ scenario, algorithm, at }) => {
    const session = createSession(scenario, algorithm, at?.event ?? 0);
    advanceToTimeOf(session, at);
    return session;
  });
  const differs = others.some(
    ({ at }, index) => at !== undefined && sessions[index]?.hashAt(at.event) !== at.hash,
  );
  const { playing } = own.stores.player.getState();
  own.controls.pause();
  const replacedRun = cause === 'open' && captureRun(own);
  if (replacedRun && own.session.savedAs !== null) {
    // Reopening ends the autosave, so that faults in the comparison stay out of the saved scenario.
    own.session.open(replacedRun.scenario, own.session.algorithm, replacedRun.position.event);
    advanceToTimeOf(own.session, replacedRun.position);
  }
  const ledUs = findTimeWhenAllClustersHaveLeader(
    [own.session, ...others].map(({ scenario }) => scenario),
    [own.session, ...others].map(({ algorithm }) => algorithm),
  );
  const together = new CombinedSession([own.session, ...sessions]);
  const isExercise = own.session.scenario.timing === 'textbook';
  if (!keepPosition && !isExercise && own.session.playhead.event === 0)
    together.seekUs(ledUs + SETTLED_US);
  showComparison(own, { together, ledUs }, { playing, cause, others });
  if (replacedRun) own.stores.view.setState({ replacedRun });
  if (differs) showNotice({ key: 'compare.diverged', values: {}, tone: 'alert', way: null });
}
