/**
 * Sets up a side-by-side comparison. Each cluster has its own stage, and all share one playhead,
 * playback bar and list of faults. The open run becomes the first cluster, and stays open when the
 * comparison ends.
 */
import type { Micros } from '../../../engine/protocol';
import type { AutoPace } from '../../../narration/pace';
import { autoPace } from '../../../narration/pace';
import { allLedUs } from '../../../lab/compare';
import { standAt } from '../../../lessons';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import { notify } from '../../state/stores/noticeStore';
import { createPlayerStore } from '../../state/stores/playerStore';
import { clearSelection } from '../../state/stores/selectionStore';
import type { App } from '../../state/context/app';
import type { Beside, Side } from '../../state/context/beside';
import { besideStore } from '../../state/context/beside';
import { wantsStillness } from '../../state/persistence/theme';
import type { BesideRun } from '../../state/stores/comparedRun';
import { drawSeed } from '../../lib/randomSeed';
import { notifyOfEdit } from '../../state/player/editNotices';
import type { Edit } from '../../state/player/edits';
import { edited } from '../../state/player/edits';
import { createPlayer } from '../../state/player/player';
import { createHands } from '../../state/context/hands';
import type { Stores } from '../../state/stores/stores';
import { createStores } from '../../state/stores/stores';
import { conduct } from './conductor';
import { clusterNames } from './names';
import { isOver } from './recovery';
import type { Compared } from './sameFaults';
import { underSameFaults } from './sameFaults';
import { Together } from './together';

/**
 * Every cluster has had a leader for this long when playback starts, so that the user sees which
 * node a fault hits.
 */
const SETTLED_US = 200_000;

/**
 * Returns the slowest pace that any run needs, so that no event is missed. Idle runs are ignored
 * while another is active.
 */
export function paceOfAll(runs: readonly Session[], us: Micros): AutoPace {
  const paces = runs.map((run) => autoPace(run, us));
  const busy = paces.filter(({ why }) => why !== 'paceQuiet');
  return (busy.length > 0 ? busy : paces).reduce((slowest, one) =>
    one.msPerSecond < slowest.msPerSecond ? one : slowest,
  );
}

interface Shown {
  readonly playing: boolean;
  /** The additional runs, as originally passed in. */
  readonly others?: readonly BesideRun[];
}

/** Shows the comparison until it is closed or another run is opened. */
function show(own: App, { together, ledUs }: Omit<Compared, 'leftOut'>, how: Shown): void {
  const { playing, others } = how;
  const { frames, algorithms, ways, modes } = own;
  const names = clusterNames(together.runs, algorithms);
  const { time, span } = createStores();
  const common = { player: createPlayerStore(), time, span, lesson: own.stores.lesson };
  common.player.setState({ playing, pace: own.stores.player.getState().pace });
  const storesOf = (index: number): Stores => ({
    ...(index === 0 ? own.stores : createStores()),
    ...common,
  });
  const stores = together.runs.map((_, index) => storesOf(index));
  const [first] = stores;
  if (first === undefined) throw new Error('Nothing to compare');
  const player = createPlayer({
    session: together,
    stores: first,
    frames,
    onSettled: () => front.controls.changed('moved'),
    paceAt: (_, us) => paceOfAll(together.runs, us),
  });
  const leave = (): void => {
    besideStore.setState({ now: null });
    own.controls.changed('edited');
  };
  const controlsOf = conduct({
    own,
    together,
    ledUs,
    player,
    leave,
    drawSeed,
    names: names.map(({ short }) => short),
    stores: first,
    edit: (change) => void changeAll(own, together, change),
  });
  const sides = together.runs.map((session, index): Side => {
    const controls = controlsOf(session);
    const hands = index === 0 ? own.hands : createHands();
    const app: App = {
      session,
      stores: stores[index] ?? first,
      hands,
      frames,
      controls,
      ways,
      algorithms,
      modes,
    };
    return { ...(names[index] ?? { name: '', short: '' }), app };
  });
  const front: App = {
    ...own,
    session: together,
    stores: first,
    controls: controlsOf(together.first),
  };
  const isPicked = ({ app }: Side): boolean => {
    const { node, message } = app.stores.selection.getState();
    return node !== null || message !== null;
  };
  const now: Beside = {
    own,
    sides,
    ledUs,
    front,
    leave,
    beginAnew: (scenario, place, given) => {
      if (given === undefined || given !== others) return false;
      player.stay();
      common.player.setState({ playing: false });
      for (const [index, run] of together.runs.entries()) {
        run.open(given[index - 1]?.scenario ?? scenario, run.algorithm);
      }
      standAt(together, place);
      front.controls.changed('moved');
      return true;
    },
    keyed: () => sides.find(isPicked)?.app ?? front,
    runs: (withPlace) =>
      together.runs.slice(1).map((run) => {
        const { at, ...rest } = run.toLink();
        return { ...rest, ...(withPlace && at !== undefined && { at }) };
      }),
  };
  own.stores.view.setState({ panel: null, timeline: false });
  const stops = [...keepInStep(sides), restWhenOver(front, together), () => player.close()];
  besideStore.setState({ now });
  const stop = besideStore.subscribe((state) => {
    if (state.now === now) return;
    stop();
    for (const end of stops) end();
  });
  frames.invalidate();
}

/**
 * Pauses once every cluster has recovered from the last fault or cannot recover. The user can
 * resume playback.
 */
function restWhenOver({ frames, stores, controls }: App, { runs }: Together): () => void {
  let wasOver = isOver(runs);
  return frames.on('after', () => {
    const isNow = isOver(runs);
    // A lesson scene defines its own end.
    const isFree = stores.lesson.getState().standing === null;
    const isReached = isNow && !wasOver && isFree && stores.player.getState().playing;
    wasOver = isNow;
    if (isReached) controls.pause();
  });
}

/** Allows a selection on only one stage at a time, and keeps the message filter the same on all. */
function keepInStep(sides: readonly Side[]): readonly (() => void)[] {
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

/** Applies a new seed or node count to all clusters and restarts them. */
async function changeAll(own: App, { runs }: Together, change: Edit): Promise<void> {
  const [first, ...others] = runs.map(({ scenario }) => edited(scenario, change));
  if (first === undefined) return;
  notifyOfEdit(own.session.scenario, first);
  await own.ways.openScenario(first, 'firstReign');
  await compareWith(own, others);
}

/** Runs `scenarios` beside the open run, under the same faults. */
export async function compareWith(own: App, scenarios: readonly Scenario[]): Promise<void> {
  const { session, ways } = own;
  const loaded = await Promise.all([session.scenario, ...scenarios].map(ways.load));
  const [algorithm, ...others] = loaded.filter((one) => one !== null);
  if (algorithm === undefined || others.length < scenarios.length) return;
  own.controls.pause();
  const compared = underSameFaults(
    session,
    algorithm,
    others.map((other, index) => ({
      algorithm: other,
      scenario: scenarios[index] ?? session.scenario,
    })),
  );
  if (!compared.ok) {
    const [problem] = compared.problems;
    const why = problem === undefined ? '' : `${problem.problem} ${problem.hint}`;
    notify({ key: 'notice.runFailed', values: { why }, tone: 'alert', way: null });
    return;
  }
  const { leftOut, together, ledUs } = compared.value;
  together.seekUs(Math.max(together.playhead.us, ledUs + SETTLED_US));
  show(own, compared.value, { playing: !wantsStillness() });
  if (leftOut > 0) {
    notify({ key: 'compare.leftOut', values: { count: leftOut }, tone: 'info', way: null });
  }
  own.controls.changed('edited');
}

/**
 * Opens the runs from a share link or lesson scene beside the current run. `keepPosition` leaves
 * the playhead where it is.
 */
export async function standBeside(
  own: App,
  others: readonly BesideRun[],
  stays: boolean,
): Promise<void> {
  // Loading a scenario also loads its property checkers.
  await Promise.all(others.map(({ scenario }) => own.ways.load(scenario)));
  const sessions = others.map(({ scenario, algorithm, at }) =>
    createSession(scenario, algorithm, at?.event ?? 0),
  );
  const differs = others.some(
    ({ at }, index) => at !== undefined && sessions[index]?.hashAt(at.event) !== at.hash,
  );
  const { playing } = own.stores.player.getState();
  own.controls.pause();
  const ledUs = allLedUs(
    [own.session, ...others].map(({ scenario }) => scenario),
    [own.session, ...others].map(({ algorithm }) => algorithm),
  );
  const together = new Together([own.session, ...sessions]);
  if (!stays && own.session.playhead.event === 0) together.seekUs(ledUs + SETTLED_US);
  show(own, { together, ledUs }, { playing, others });
  if (differs) notify({ key: 'compare.diverged', values: {}, tone: 'alert', way: null });
}
