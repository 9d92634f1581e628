/**
 * The controls that move the playhead without changing the run: play, pause, step, skip, seek and
 * speed. Each notifies the page once.
 */
import type { Micros } from '../../../engine/protocol';
import { getKeyEvents } from '../../../narration/keyEventList';
import { findNextNotableEvent, findPreviousNotableEvent } from '../../../narration/notableEvents';
import { getRunEndUs } from '../../../scenario/commandTimeShift';
import { showNotice } from '../stores/noticeStore';
import type { RunStores } from '../stores/createRunStores';
import { clearPlaybackLoop, getPlaybackLoopRange } from '../stores/timeNavigationStore';
import type { RunControls, RunControlsDependencies } from './runControls';
import { getFasterSpeed, getNearestSpeed, getSlowerSpeed } from './playbackSpeed';
import { isAtRunEnd } from './isAtRunEnd';

/** The maximum number of events that a forward search simulates. */
const SEARCH_EVENTS = 60_000;
const SEARCH_US = 60_000_000;
const CHUNK_US = 10_000;

export type PlaybackControls = Omit<
  RunControls,
  | 'act'
  | 'intervene'
  | 'amend'
  | 'hold'
  | 'unhold'
  | 'nodeMoved'
  | 'undo'
  | 'redo'
  | 'canUndo'
  | 'canRedo'
  | 'newSeed'
  | 'edit'
>;

type PlaybackDependencies = Pick<
  RunControlsDependencies,
  'session' | 'stores' | 'frames' | 'player' | 'address'
>;

/** Pauses, runs `move` and notifies the page. */
type PauseAndMove = (move: () => void) => void;

export function createPlaybackControls({
  session,
  frames,
  player,
  address,
  stores,
}: PlaybackDependencies): PlaybackControls {
  const changed: RunControls['changed'] = (what) => {
    const { tick, opened, playing } = stores.player.getState();
    const isNewRun = what === 'opened' || what === 'entered';
    stores.player.setState({ tick: tick + 1, opened: isNewRun ? opened + 1 : opened });
    // The loop belonged to the previous run.
    if (isNewRun) clearPlaybackLoop(stores.time);
    if (what === 'opened') address.opened();
    if (what === 'edited') address.edited();
    if (playing) address.moving();
    else address.settled();
    frames.invalidate();
  };
  /** With a loop set, playback can continue from the end of the run. */
  const canPlay = (): boolean => !isAtRunEnd(session) || getPlaybackLoopRange(stores.time) !== null;
  const setPlaying = (playing: boolean): void => {
    player.cancelSeek();
    if (playing) stores.time.setState({ stopped: null });
    stores.player.setState({ playing });
    changed('moved');
  };
  const pauseAndMove: PauseAndMove = (move) => {
    player.cancelSeek();
    stores.player.setState({ playing: false });
    move();
    changed('moved');
  };
  /** The seek is spread over several frames, so the page stays responsive. */
  const seekAsync = (us: Micros): void => {
    if (stores.player.getState().playing) stores.player.setState({ playing: false });
    player.seekUs(us);
  };
  return {
    changed,
    ...createSearchControls(stores, session, pauseAndMove),
    play: () => setPlaying(canPlay()),
    pause: () => setPlaying(false),
    toggle: () => setPlaying(!stores.player.getState().playing && canPlay()),
    eventForward: () => pauseAndMove(() => void session.stepForward()),
    eventBack: () => pauseAndMove(() => void session.stepBack()),
    toStart: () => pauseAndMove(() => session.seekEvent(0)),
    toEnd: () => {
      const { playhead, frontier, scenario } = session;
      const isAtFrontier = player.isSeeking() || playhead.us >= frontier.us;
      const endUs = getRunEndUs(scenario);
      if (isAtFrontier && endUs !== null) seekAsync(endUs);
      else pauseAndMove(() => session.seekUs(frontier.us));
    },
    seekUs: seekAsync,
    seekEvent: (event) => pauseAndMove(() => session.seekEvent(event)),
    setPace: (pace) => stores.player.setState({ pace }),
    faster: () => stores.player.setState({ pace: getFasterSpeed(getCurrentSpeedPreset(stores)) }),
    slower: () => stores.player.setState({ pace: getSlowerSpeed(getCurrentSpeedPreset(stores)) }),
    replay: () => {
      player.cancelSeek();
      stores.selection.setState({ message: null });
      session.seekEvent(0);
      setPlaying(true);
    },
  };
}

type SearchControls = Pick<
  RunControls,
  'storyForward' | 'storyBack' | 'beatForward' | 'beatBack' | 'seekToKeyEvent' | 'nextReign'
>;

/** The controls that search for their destination. Forward searches may simulate more events. */
function createSearchControls(
  stores: RunStores,
  session: RunControlsDependencies['session'],
  pauseAndMove: PauseAndMove,
): SearchControls {
  /**
   * Simulates until `findTarget` returns an event to seek to, but never past the scenario's end. If
   * nothing is found, discards the extra events and shows a notification.
   */
  const search = (findTarget: (from: number) => number | null, notFoundKey: string): void =>
    pauseAndMove(() => {
      const { playhead, frontier, scenario } = session;
      let at = findTarget(playhead.event);
      const untilUs = Math.min(frontier.us + SEARCH_US, getRunEndUs(scenario) ?? Infinity);
      const maxEvents = frontier.event + SEARCH_EVENTS;
      while (at === null && session.ended === null) {
        const { us, event } = session.frontier;
        if (us >= untilUs || event >= maxEvents) break;
        session.computeTo(Math.min(us + CHUNK_US, untilUs), Infinity);
        at = findTarget(playhead.event);
      }
      if (at !== null) return session.seekEvent(at);
      if (session.frontier.us > frontier.us) session.forgetFrom(frontier);
      showNotice({ key: notFoundKey, values: {}, tone: 'info', way: null });
    });
  const showsAllMessages = (): boolean => stores.view.getState().messages === 'all';
  /**
   * Creates a search for the next event that has a caption. It examines each event only once,
   * however often it is called.
   */
  const createNextStoryFinder = (): ((from: number) => number | null) => {
    let searchedUpTo = 0;
    return (from) => {
      const next = findNextNotableEvent(session, Math.max(searchedUpTo, from));
      searchedUpTo = session.frontier.event;
      return next;
    };
  };
  return {
    storyForward: () =>
      showsAllMessages()
        ? pauseAndMove(() => void session.stepForward())
        : search(createNextStoryFinder(), 'notice.noBeat'),
    storyBack: () =>
      pauseAndMove(() => {
        if (showsAllMessages()) session.stepBack();
        else session.seekEvent(findPreviousNotableEvent(session, session.playhead.event));
      }),
    beatForward: () =>
      search((from) => getKeyEvents(session).next(from)?.until ?? null, 'notice.noBeat'),
    beatBack: () =>
      pauseAndMove(() => {
        session.seekEvent(getKeyEvents(session).previous(session.playhead.event)?.until ?? 0);
      }),
    seekToKeyEvent: (number) =>
      search(
        () => (number === 0 ? 0 : (getKeyEvents(session).all[number - 1]?.until ?? null)),
        'notice.noBeat',
      ),
    nextReign: () =>
      search(
        (from) => getKeyEvents(session).nextLeaderEstablished(from)?.until ?? null,
        'notice.noReign',
      ),
  };
}

/** Returns the current playback speed or, in Auto mode, the preset closest to it. */
function getCurrentSpeedPreset(stores: RunStores): number {
  const { pace, auto } = stores.player.getState();
  return pace === 'auto' ? getNearestSpeed(auto.msPerSecond) : pace;
}
