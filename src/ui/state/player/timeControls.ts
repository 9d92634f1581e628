/**
 * The controls that move the playhead without changing the run: play, pause, step, skip, seek and
 * speed. Each notifies the page once.
 */
import type { Micros } from '../../../engine/protocol';
import { beatsOf } from '../../../narration/beats';
import { nextStory, previousStory } from '../../../narration/story';
import { untilUsOf } from '../../../scenario/shift';
import { notify } from '../stores/noticeStore';
import type { Stores } from '../stores/stores';
import { clearLoop, wholeLoop } from '../stores/timeStore';
import type { Controls, ControlsPorts } from './controls';
import { faster, nearestPace, slower } from './pace';
import { atEnd } from './end';

/** Limits on how far a forward search simulates, in events and in simulated time. */
const SEARCH_EVENTS = 60_000;
const SEARCH_US = 60_000_000;
const CHUNK_US = 10_000;

export type TimeControls = Omit<
  Controls,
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

type TimePorts = Pick<ControlsPorts, 'session' | 'stores' | 'frames' | 'player' | 'address'>;

/** Pauses, runs `move` and notifies the page. */
type Moving = (move: () => void) => void;

export function timeControls({
  session,
  frames,
  player,
  address,
  stores,
}: TimePorts): TimeControls {
  const changed: Controls['changed'] = (what) => {
    const { tick, opened, playing } = stores.player.getState();
    const another = what === 'opened' || what === 'entered';
    stores.player.setState({ tick: tick + 1, opened: another ? opened + 1 : opened });
    // The loop belonged to the previous run.
    if (another) clearLoop(stores.time);
    if (what === 'opened') address.opened();
    if (what === 'edited') address.edited();
    if (playing) address.moving();
    else address.settled();
    frames.invalidate();
  };
  /** With a loop set, playback can continue from the end of the run. */
  const mayPlay = (): boolean => !atEnd(session) || wholeLoop(stores.time) !== null;
  const setPlaying = (playing: boolean): void => {
    player.stay();
    if (playing) stores.time.setState({ stopped: null });
    stores.player.setState({ playing });
    changed('moved');
  };
  const moving: Moving = (move) => {
    player.stay();
    stores.player.setState({ playing: false });
    move();
    changed('moved');
  };
  /** The seek is spread over several frames, so the page stays responsive. */
  const goOn = (us: Micros): void => {
    if (stores.player.getState().playing) stores.player.setState({ playing: false });
    player.seekUs(us);
  };
  return {
    changed,
    ...searches(stores, session, moving),
    play: () => setPlaying(mayPlay()),
    pause: () => setPlaying(false),
    toggle: () => setPlaying(!stores.player.getState().playing && mayPlay()),
    eventForward: () => moving(() => void session.stepForward()),
    eventBack: () => moving(() => void session.stepBack()),
    toStart: () => moving(() => session.seekEvent(0)),
    toEnd: () => {
      const { playhead, frontier, scenario } = session;
      const isThere = player.seeking() || playhead.us >= frontier.us;
      const endUs = untilUsOf(scenario);
      if (isThere && endUs !== null) goOn(endUs);
      else moving(() => session.seekUs(frontier.us));
    },
    seekUs: goOn,
    seekEvent: (event) => moving(() => session.seekEvent(event)),
    setPace: (pace) => stores.player.setState({ pace }),
    faster: () => stores.player.setState({ pace: faster(paceNow(stores)) }),
    slower: () => stores.player.setState({ pace: slower(paceNow(stores)) }),
    replay: () => {
      player.stay();
      stores.selection.setState({ message: null });
      session.seekEvent(0);
      setPlaying(true);
    },
  };
}

type Searches = Pick<
  Controls,
  'storyForward' | 'storyBack' | 'beatForward' | 'beatBack' | 'toBeat' | 'nextReign'
>;

/** The controls that search for their destination. Forward searches may simulate more events. */
function searches(stores: Stores, session: ControlsPorts['session'], moving: Moving): Searches {
  /**
   * Simulates until `findTarget` returns an event to seek to, but never past the scenario's end. If
   * nothing is found, discards the extra events and shows a notification.
   */
  const search = (found: (from: number) => number | null, none: string): void =>
    moving(() => {
      const { playhead, frontier, scenario } = session;
      let at = found(playhead.event);
      const untilUs = Math.min(frontier.us + SEARCH_US, untilUsOf(scenario) ?? Infinity);
      const mostEvents = frontier.event + SEARCH_EVENTS;
      while (at === null && session.ended === null) {
        const { us, event } = session.frontier;
        if (us >= untilUs || event >= mostEvents) break;
        session.computeTo(Math.min(us + CHUNK_US, untilUs), Infinity);
        at = found(playhead.event);
      }
      if (at !== null) return session.seekEvent(at);
      if (session.frontier.us > frontier.us) session.forgetFrom(frontier);
      notify({ key: none, values: {}, tone: 'info', way: null });
    });
  const anyMessage = (): boolean => stores.view.getState().messages === 'all';
  /** The returned function examines each event only once, however often it is called. */
  const storyAfter = (): ((from: number) => number | null) => {
    let seen = 0;
    return (from) => {
      const next = nextStory(session, Math.max(seen, from));
      seen = session.frontier.event;
      return next;
    };
  };
  return {
    storyForward: () =>
      anyMessage()
        ? moving(() => void session.stepForward())
        : search(storyAfter(), 'notice.noBeat'),
    storyBack: () =>
      moving(() => {
        if (anyMessage()) session.stepBack();
        else session.seekEvent(previousStory(session, session.playhead.event));
      }),
    beatForward: () =>
      search((from) => beatsOf(session).next(from)?.until ?? null, 'notice.noBeat'),
    beatBack: () =>
      moving(() => {
        session.seekEvent(beatsOf(session).previous(session.playhead.event)?.until ?? 0);
      }),
    toBeat: (number) =>
      search(
        () => (number === 0 ? 0 : (beatsOf(session).all[number - 1]?.until ?? null)),
        'notice.noBeat',
      ),
    nextReign: () =>
      search((from) => beatsOf(session).nextReign(from)?.until ?? null, 'notice.noReign'),
  };
}

/** For Auto, returns the preset closest to the current speed. */
function paceNow(stores: Stores): number {
  const { pace, auto } = stores.player.getState();
  return pace === 'auto' ? nearestPace(auto.msPerSecond) : pace;
}
