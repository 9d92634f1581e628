/**
 * The controls during a comparison. Every command and seek applies to all clusters. Each cluster
 * still has its own controls object, because node IDs refer to one cluster.
 */
import i18next from 'i18next';
import { COMMAND_SKIP_REASONS } from '../../../engine/commands/skipReasons';
import type { CommandAction, Micros } from '../../../engine/protocol';
import { formatFullList } from '../../../lib/formatNameList';
import { NARRATION_NAMESPACE } from '../../../narration/phraseFormat';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { UserActionResult, Session } from '../../../session/types';
import { showNotice } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import type { UrlSync } from '../../state/player/urlSync';
import { holdsMessages } from '../../../session/moves/playedMoves';
import { stepThroughImmediateEffects } from '../../../session/commands/stepThroughImmediateEffects';
import type { RunControls } from '../../state/player/runControls';
import type { PlaybackDriver } from '../../state/player/playbackDriver';
import { createPlaybackControls } from '../../state/player/playbackControls';
import { getStepOptions } from '../../state/stores/stepsStore';
import type { RunStores } from '../../state/stores/createRunStores';
import { createComparisonStepControls, seekToAllAnswers } from './comparisonStepControls';
import type { CombinedSession } from './combinedSession';
import { findTimeToReachAll, listClustersMissedBy } from './faultReach';
import { hasRounds } from '../../../narration/rounds/rounds';
import { generateSeed } from '../../lib/randomSeed';
import {
  branchForCommand,
  canBranch,
  getRoomAfterCommand,
} from '../../state/actions/branchActions';

export interface ComparisonControlsDependencies {
  /** The `App` of the main run, which is the run that the URL tracks. */
  readonly own: App;
  readonly together: CombinedSession;
  /** Cluster names, in display order. */
  readonly names: readonly string[];
  /** The time by which every cluster has had a leader. Graded work takes no earlier fault. */
  readonly ledUs: Micros;
  readonly player: PlaybackDriver;
  /** The UI stores of the first cluster, including the player store that all clusters share. */
  readonly stores: RunStores;
  readonly leave: () => void;
  readonly edit: RunControls['edit'];
}

type SharedControls = Omit<RunControls, 'act' | 'intervene' | 'seekEvent'>;

/** The URL contains all runs, and is updated through the first run's controls. */
function createUrlSync({ controls }: App): UrlSync {
  return {
    edited: () => controls.changed('edited'),
    settled: () => controls.changed('moved'),
    opened: () => controls.changed('opened'),
    moving: () => undefined,
  };
}

/** Returns a function that creates the controls for one compared cluster. */
export function createComparisonControls(
  dependencies: ComparisonControlsDependencies,
): (run: Session) => RunControls {
  const { own, together, ledUs, player, stores, leave, edit } = dependencies;
  const urlSync = createUrlSync(own);
  const time = createPlaybackControls({
    session: together,
    stores,
    guide: own.guide,
    frames: own.frames,
    player,
    address: urlSync,
  });
  const pauseAndMove = (move: () => void): void => {
    player.cancelSeek();
    stores.player.setState({ playing: false });
    move();
    time.changed('moved');
  };
  const applyHistoryChange = (change: () => unknown): void => {
    if (change() === null) return;
    player.cancelSeek();
    stores.player.setState({ playing: false });
    time.changed('edited');
  };
  const act = (
    run: Session,
    command: CommandAction,
    then?: () => void,
  ): UserActionResult | null => {
    const intent = together.findIntent(run, command);
    const missed = intent === null ? [] : listClustersMissedBy(together.runs, intent);
    if (intent !== null && missed.length > 0) {
      const values = {
        names: formatFullList(missed.map(({ index }) => dependencies.names[index] ?? '')),
        why: COMMAND_SKIP_REASONS[missed[0]!.why || 'noChange'].brief,
      };
      const way = { key: 'compare.playOn', go: () => actWhenItReachesAll(run, intent) };
      showNotice({ key: 'compare.wouldMiss', values, tone: 'info', way });
      return null;
    }
    const branch = intent && branchForCommand(own, command);
    if (branch !== null) return branch[together.runs.indexOf(run)]!.controls.act(command, then);
    if (together.playhead.us < ledUs && !canBranch(own)) {
      const way = { key: 'compare.toLed', go: () => time.seekUs(ledUs) };
      showNotice({ key: 'compare.notLed', values: {}, tone: 'info', way });
      return null;
    }
    const results = together.applyToAll(run, command, getRoomAfterCommand(own, command));
    if (results === null) {
      showNotice({ key: 'compare.unlike', values: {}, tone: 'info', way: null });
      return null;
    }
    const afterFault = holdsMessages(run) ? 'pause' : own.guide.getState().afterFault;
    if (afterFault === 'pause') stores.player.setState({ playing: false });
    if (then !== undefined) then();
    else if (!stores.player.getState().playing) {
      for (const [index, one] of together.runs.entries()) {
        stepThroughImmediateEffects(one, results[index]?.index ?? -1);
      }
    }
    player.cancelSeek();
    reportSkippedCommands(dependencies, results);
    time.changed('edited');
    if (then === undefined && afterFault === 'play') time.play();
    return results[together.runs.indexOf(run)] ?? null;
  };
  const actWhenItReachesAll = (run: Session, intent: CommandAction): void => {
    const us = findTimeToReachAll(together.runs, intent);
    if (us === null)
      return showNotice({ key: 'compare.neverAll', values: {}, tone: 'info', way: null });
    together.seekUs(Math.max(us, ledUs));
    time.changed('moved');
    act(run, intent);
  };
  const notifySingleRunOnly = (): void => {
    const way = { key: 'compare.leave', go: leave };
    showNotice({ key: 'compare.alone', values: {}, tone: 'info', way });
  };
  const shared: SharedControls = {
    ...time,
    ...createComparisonStepControls(
      together,
      pauseAndMove,
      () => ({
        ...getStepOptions({ session: together, stores }),
        hidesOutcomes: own.guide.getState().hidesOutcomes,
      }),
      own.guide,
    ),
    // Rounds are the same span of time in every cluster.
    ...(hasRounds(together) && { storyForward: time.storyForward, storyBack: time.storyBack }),
    toEnd: () => {
      if (
        !hasRounds(together) ||
        together.scenario.branch ||
        getRunEndUs(together.scenario) !== null
      )
        return time.toEnd();
      pauseAndMove(() => seekToAllAnswers(together));
    },
    amend: notifySingleRunOnly,
    annotate: notifySingleRunOnly,
    hold: notifySingleRunOnly,
    unhold: notifySingleRunOnly,
    nodeMoved: () => time.changed('moved'),
    undo: () => applyHistoryChange(() => together.undo()),
    redo: () => applyHistoryChange(() => together.redo()),
    canUndo: () => together.canUndo,
    canRedo: () => together.canRedo,
    bookmark: own.controls.bookmark,
    newSeed: () => edit({ seed: generateSeed() }),
    edit,
  };
  return (run) => ({
    ...shared,
    act: (command, then) => act(run, command, then),
    intervene: (what, node) => act(run, what.createCommand(run, node)),
    seekEvent: (event, us) => pauseAndMove(() => together.seekIn(run, event, us)),
  });
}

/** Reports the clusters in which a command had no effect, and why. */
function reportSkippedCommands(
  { together, names }: ComparisonControlsDependencies,
  results: readonly UserActionResult[],
): void {
  for (const [index, run] of together.runs.entries()) {
    const outcome = run.commands[results[index]?.index ?? -1]?.outcome;
    if (outcome?.effect !== 'missed') continue;
    const reason = `missed.${outcome.why}`;
    const why = i18next.t(reason, { ns: NARRATION_NAMESPACE });
    const values = { name: names[index] ?? '', why };
    showNotice({ key: 'compare.missed', values, tone: 'info', way: null });
  }
}
