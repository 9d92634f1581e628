/**
 * Wires together the frame loop, player, controls, run I/O and URL synchronization. Does not use
 * React.
 */
import { registry } from '../../algorithms/registry';
import type { Session } from '../../session/types';
import { pageStore } from '../state/stores/pageStore';
import type { App, Modes } from '../state/context/app';
import { isOfLesson, learn, learnAddressed } from '../features/lesson/learning';
import { write } from '../features/lesson-editor/openEditor';
import { notes, present } from '../features/present/presenting';
import { wantsStillness } from '../state/persistence/theme';
import { standBeside } from '../features/compare/comparing';
import { watchDeviations } from '../features/notices/deviationNotices';
import type { FrameLoop } from '../lib/frame';
import { browserFrames, createFrameLoop } from '../lib/frame';
import { asWritten, isAddressed } from '../state/stores/lessonStore';
import { loadWhole } from '../state/persistence/loadAlgorithm';
import { drawSeed } from '../lib/randomSeed';
import type { Ways } from '../state/context/runAccess';
import { createWays, seekFirstReign } from '../state/persistence/opening';
import { createAddressSync } from '../state/player/addressSync';
import type { Controls } from '../state/player/controls';
import { notifyOfEdit } from '../state/player/editNotices';
import { edited } from '../state/player/edits';
import { createControls } from '../state/player/controls';
import { createPlayer } from '../state/player/player';
import { createHands } from '../state/context/hands';
import { noteLeaving, takeLeaving } from '../lib/storage';
import { createStores } from '../state/stores/stores';

/** Wall-clock delay between the first animated frame and the first URL write. */
const SETTLED_MS = 400;

const MODES: Modes = {
  resumeLesson: learn,
  openLessonEditor: write,
  togglePresentation: present,
  openSpeakerNotes: notes,
};

/** Calls `callback` after `ms` of wall-clock time. Returns a function that cancels the call. */
function later(ms: number, callback: () => void): () => void {
  const timer = window.setTimeout(callback, ms);
  return () => window.clearTimeout(timer);
}

/** Tracks the fragment last written or opened, so that the page does not reopen its own writes. */
interface Address {
  fragment: string;
  /** Incremented for each requested write, so that a slow write cannot overwrite a later one. */
  turn: number;
}

export interface Composed {
  readonly app: App;
  /** Opens the run in the URL, or starts the default one, and then listens for URL changes. */
  begin(): Promise<void>;
}

export function composeApp(session: Session): Composed {
  const stores = createStores();
  const frames = createFrameLoop(browserFrames());
  const address: Address = { fragment: window.location.hash, turn: 0 };
  let isOpen = false;
  const ways: Ways = createWays({
    session,
    stores,
    loadAlgorithm: loadWhole,
    mayPlay: () => !wantsStillness(),
    compare: (runs, stays) => standBeside(app, runs, stays),
    isOpen: () => isOpen,
    restoreAddress: () => {
      writeFragment('replace', address.fragment);
      // The latest edit may not have been written to the URL yet.
      controls.changed('edited');
    },
    onOpened: (entry) => {
      isOpen = true;
      player.stay();
      controls.changed(entry === 'push' ? 'opened' : 'entered');
    },
  });
  const sync = createAddressSync({
    now: () => performance.now(),
    later,
    // A paused run always includes its position, so that the history entry keeps it after
    // navigation.
    write: (how, withPlace) => {
      if (isAddressed(stores.lesson.getState())) return;
      void writeRun(ways, address, how, withPlace || !stores.player.getState().playing);
    },
  });
  notePlaceWhenLeaving(ways);
  const player = createPlayer({
    session,
    stores,
    frames,
    onSettled: () => controls.changed('moved'),
  });
  const controls: Controls = createControls({
    session,
    stores,
    frames,
    player,
    address: sync,
    edit: async (change) => {
      const before = asWritten(stores.lesson, session.scenario);
      const after = edited(before, change);
      await ways.openScenario(after, 'firstReign');
      notifyOfEdit(before, after);
    },
    drawSeed,
  });
  // The first write loads the link codec. It is deferred so that it does not delay the first
  // animated frame.
  const writeFirst = (): void => {
    if (window.location.hash.length <= 1) sync.edited();
  };
  markMoving(frames, session, () => later(SETTLED_MS, writeFirst));
  watchDeviations(frames, session, stores);
  const algorithms = registry.map(({ id, name }) => ({ id, name }));
  const hands = createHands();
  const app: App = { session, stores, hands, frames, controls, ways, algorithms, modes: MODES };

  const follow = (): void => {
    const { hash } = window.location;
    if (hash === address.fragment) return;
    sync.cancel();
    if (isOfLesson(window.location)) void learnAddressed(app).then(() => took(address, hash));
    else if (hash.length > 1) void ways.openLink(hash, 'keep').then(() => took(address, hash));
    else void ways.openStart();
  };
  const begin = async (): Promise<void> => {
    seekFirstReign(session);
    const { hash } = window.location;
    if (isOfLesson(window.location)) {
      await learnAddressed(app);
      isOpen = pageStore.getState().trouble === null;
    } else if (hash.length > 1) {
      const left = takeLeaving(hash);
      await ways.openLink(left ?? hash, left === null ? 'keep' : 'again');
      // After a failed link, the default scenario is loaded but does not count as the user's work.
      isOpen = pageStore.getState().trouble === null;
    } else {
      isOpen = true;
      stores.player.setState({ playing: !wantsStillness() });
      controls.changed('moved');
    }
    window.addEventListener('hashchange', follow);
    window.addEventListener('popstate', follow);
  };
  return { app, begin };
}

/** Lets a reload during playback resume at the same position. */
function notePlaceWhenLeaving(ways: Ways): void {
  window.addEventListener('pagehide', () => {
    const fragment = pageStore.getState().trouble === null ? ways.addressAtOnce() : null;
    if (fragment !== null) noteLeaving(window.location.hash, fragment);
  });
}

/** Records the fragment as the current one, unless opening it failed. */
function took(address: Address, hash: string): void {
  if (pageStore.getState().trouble === null) address.fragment = hash;
}

/** The first call loads the link codec. */
async function writeRun(
  ways: Ways,
  address: Address,
  how: 'push' | 'replace',
  withPlace: boolean,
): Promise<void> {
  const turn = ++address.turn;
  const made = await ways.address(withPlace, how === 'push').catch(() => null);
  if (made === null || turn !== address.turn || pageStore.getState().trouble !== null) return;
  address.fragment = made;
  writeFragment(how, made);
}

/** Browsers throw when the history is updated too often. A later write makes up for it. */
function writeFragment(how: 'push' | 'replace', fragment: string): void {
  try {
    if (how === 'push') window.history.pushState(null, '', fragment);
    else window.history.replaceState(null, '', fragment);
  } catch {
    // The run is still in memory, and the next edit writes the URL again.
  }
}

/**
 * Sets `data-moving` on the first frame in which the playhead moves. The size budget counts
 * everything loaded up to that point.
 */
function markMoving(frames: FrameLoop, session: Session, then: () => void): void {
  const root = document.documentElement;
  let firstUs: number | null = null;
  const off = frames.on('after', () => {
    firstUs ??= session.playhead.us;
    if (session.playhead.us === firstUs && !wantsStillness()) return;
    root.dataset['moving'] = 'true';
    off();
    then();
  });
}
