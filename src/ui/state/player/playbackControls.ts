/**
 * The controls that move the playhead without changing the run: play, pause, step, skip, seek and
 * speed. Each notifies the page once.
 */
import type { Micros } from '../../../engine/protocol';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { findCommentAfter, listShownComments } from '../../../comments/placeComments';
import type { ListOptions } from '../../../narration/outcomes/listedSteps';
import { findMilestoneAfter, findMilestoneBefore } from '../../../narration/steps/milestones';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import { seekSessionToPosition } from '../../../session/seekSessionToPosition';
import type { Playhead, RunView } from '../../../session/types';
import { notifyNothingAhead } from './notifyNothingAhead';
import { clearSearchNotices } from '../stores/noticeStore';
import { getPlaybackLoopRange } from '../stores/timeNavigationStore';
import type { RunControls, RunControlsDependencies } from './runControls';
import { getFasterSpeed, getNearestSpeed, getSlowerSpeed } from './playbackSpeed';
import { seekToStart, skipStartupEvents } from './seekToStart';
import { createSteadyMovement } from './stepAnimation';
import { stepToExerciseEnd } from './stepToExerciseEnd';
import { isAtRunEnd } from './isAtRunEnd';
import { getSelectableSpeeds } from '../../../narration/pacing/autoPlaybackSpeed';
import { getListOptions, getStepOptions } from '../stores/stepsStore';
import { completeStep } from './completeStep';
import { createStepFinder, findStepBehind, getSearchUs, toPosition } from './stepFinders';
import {
  getRoundEndUs,
  getRoundNumber,
  getStartEvent,
  hasRounds,
} from '../../../narration/rounds/rounds';

/** The maximum number of events that a forward search simulates. */
const SEARCH_EVENTS = 60_000;
const CHUNK_US = 10_000;

export type PlaybackControls = Omit<
  RunControls,
  | 'act'
  | 'intervene'
  | 'amend'
  | 'annotate'
  | 'hold'
  | 'unhold'
  | 'nodeMoved'
  | 'undo'
  | 'redo'
  | 'canUndo'
  | 'canRedo'
  | 'bookmark'
  | 'newSeed'
  | 'edit'
>;

type PlaybackDependencies = Pick<
  RunControlsDependencies,
  'session' | 'stores' | 'guide' | 'frames' | 'player' | 'address'
>;

/** Pauses, runs `move` and notifies the page. */
type PauseAndMove = (move: () => void) => void;

export function createPlaybackControls({
  session,
  frames,
  player,
  address,
  stores,
  guide,
}: PlaybackDependencies): PlaybackControls {
  const changed: RunControls['changed'] = (what) => {
    const { tick, opened, playing } = stores.player.getState();
    const isNewRun = what === 'opened' || what === 'entered';
    stores.player.setState({ tick: tick + 1, opened: isNewRun ? opened + 1 : opened });
    if (what === 'opened') address.opened();
    if (what === 'edited') {
      address.edited();
      clearSearchNotices();
    }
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
    skipStartupEvents(session);
    changed('moved');
  };
  /** The seek is spread over several frames, so the page stays responsive. */
  const seekAsync = (us: Micros): void => {
    if (stores.player.getState().playing) stores.player.setState({ playing: false });
    player.seekUs(us);
  };
  const changeSpeed = (getSpeed: typeof getFasterSpeed): void => {
    const { pace, auto } = stores.player.getState();
    const presets = getSelectableSpeeds(session);
    // In Auto mode, start from the preset that is closest to the current speed.
    const current = pace === 'auto' ? getNearestSpeed(auto.msPerSecond, presets) : pace;
    stores.player.setState({ pace: getSpeed(current, presets) });
  };
  const search = createSearchControls({ stores, session, guide, player }, pauseAndMove);
  const preferStory = (by: 1 | -1, move: () => void) => (): void =>
    (stores.time.getState().moveByStep ?? move)(by);
  return {
    changed,
    ...search,
    storyForward: preferStory(1, search.storyForward),
    storyBack: preferStory(-1, search.storyBack),
    skipForward: preferStory(1, search.skipForward),
    skipBack: preferStory(-1, search.skipBack),
    play: () => setPlaying(canPlay()),
    pause: () => setPlaying(false),
    toggle: () => setPlaying(!stores.player.getState().playing && canPlay()),
    eventForward: () => pauseAndMove(() => void session.stepForward()),
    eventBack: () => pauseAndMove(() => void session.stepBack()),
    toStart: () => pauseAndMove(() => seekToStart(session)),
    toEnd: () => {
      const { playhead, frontier, scenario, furthestPlayed, delayUs, trace } = session;
      // A search for a step simulates slightly further than the user has played.
      const isJustAhead = (us: Micros): boolean => frontier.us - us <= CHUNK_US + delayUs.max;
      const isAtFrontier =
        player.isSeeking() ||
        playhead.us >= frontier.us ||
        (playhead.event >= furthestPlayed && isJustAhead(playhead.us) && !hasRounds(session));
      const endUs = getRunEndUs(scenario);
      if (isAtFrontier && endUs !== null) seekAsync(endUs);
      else if (isAtFrontier && hasRounds(session) && scenario.branch === undefined)
        pauseAndMove(() => stepToExerciseEnd(session));
      else if (isAtFrontier && playhead.us < frontier.us) pauseAndMove(() => undefined);
      else if (furthestPlayed < frontier.event && isJustAhead(trace.timeUs(furthestPlayed - 1)))
        pauseAndMove(() => session.seekEvent(furthestPlayed));
      else pauseAndMove(() => session.seekUs(frontier.us));
    },
    animate: (movement) => pauseAndMove(() => player.animate(movement)),
    finishAnimation: () => player.finishAnimation(),
    seekUs: seekAsync,
    seekEvent: (event, us = 0) => pauseAndMove(() => seekSessionToPosition(session, { event, us })),
    setPace: (pace) => stores.player.setState({ pace }),
    faster: () => changeSpeed(getFasterSpeed),
    slower: () => changeSpeed(getSlowerSpeed),
    replay: () => {
      player.cancelSeek();
      stores.selection.setState({ message: null });
      seekToStart(session);
      setPlaying(true);
    },
  };
}

type SearchControls = Pick<
  RunControls,
  | 'stepToRound'
  | 'storyForward'
  | 'storyBack'
  | 'skipForward'
  | 'skipBack'
  | 'seekToKeyEvent'
  | 'nextLeader'
>;

/** The controls that search for their destination. Forward searches may simulate more events. */
function createSearchControls(
  { stores, session, guide, player }: Omit<PlaybackDependencies, 'frames' | 'address'>,
  pauseAndMove: PauseAndMove,
): SearchControls {
  /**
   * Simulates until `findTarget` returns a position to seek to, but never past the scenario's end. If
   * nothing is found, discards the extra events and says so.
   */
  const search = (
    findTarget: () => Playhead | null,
    notFound: string | readonly RunView[],
    moveTo = (target: Playhead): void => seekSessionToPosition(session, target),
  ): void =>
    pauseAndMove(() => {
      const { frontier, scenario } = session;
      let at = findTarget();
      const untilUs = Math.min(
        frontier.us + getSearchUs(session),
        getRunEndUs(scenario) ?? Infinity,
      );
      const maxEvents = frontier.event + SEARCH_EVENTS;
      while (at === null && session.ended === null) {
        const { us, event } = session.frontier;
        if (us >= untilUs || event >= maxEvents) break;
        session.computeTo(Math.min(us + CHUNK_US, untilUs), Infinity);
        at = findTarget();
      }
      if (at !== null) {
        completeStep(session, at.event);
        return moveTo(findTarget() ?? at);
      }
      if (session.frontier.us > frontier.us) session.forgetFrom(frontier);
      notifyNothingAhead(guide, notFound);
    });
  // An exercise's buttons are labeled with rounds, even for a program.
  const isEveryEvent = (): boolean =>
    !hasRounds(session) && getStepOptions({ session, stores }).everyEvent;
  const animateTo = (us: Micros, event?: number): void =>
    player.animate(createSteadyMovement(session, us, event));
  const stepToRound: RunControls['stepToRound'] = (chooseRound) => {
    player.finishAnimation();
    pauseAndMove(() => {
      const round = chooseRound(session);
      if (round === 0) animateTo(0, getStartEvent(session));
      else if (round !== null) animateTo(getRoundEndUs(round));
    });
  };
  // At the end of a round, the next microsecond already belongs to the following round.
  const stepByRound = (by: 1 | -1): void =>
    stepToRound(({ playhead: { us } }) =>
      by > 0 ? getRoundNumber(us + 1) : getRoundNumber(us) - 1,
    );
  /** Under textbook timing, the messages are seen traveling on the way. */
  const skipTo = ({ event, us }: Playhead): void => {
    if (!hasRounds(session)) session.seekEvent(event);
    else animateTo(us, Math.max(event, getStartEvent(session)));
  };
  const after = (event: number | null | undefined): Playhead | null =>
    event === null || event === undefined ? null : toPosition(session, event);
  /** A comment is a stop in both directions, even at a routine event. */
  const preferComment = (findNext: () => Playhead | null) => (): Playhead | null => {
    const next = findNext();
    const to = next?.event ?? session.trace.length;
    return after(findCommentAfter(session, session.playhead.event, to)) ?? next;
  };
  const preferCommentBehind = (previous: Playhead): Playhead => {
    const { event } = session.playhead;
    const until = listShownComments(session).findLast((one) => one.until < event)?.until ?? 0;
    return until > previous.event ? toPosition(session, until) : previous;
  };
  const getOptions = (): ListOptions => getListOptions({ session, stores, guide });
  return {
    stepToRound,
    storyForward: () => {
      if (isEveryEvent()) pauseAndMove(() => void session.stepForward());
      else if (hasRounds(session)) stepByRound(1);
      else search(preferComment(createStepFinder(session, getOptions())), [session]);
    },
    storyBack: () => {
      if (isEveryEvent()) pauseAndMove(() => void session.stepBack());
      else if (hasRounds(session)) stepByRound(-1);
      else
        pauseAndMove(() => {
          const previous = findStepBehind(session, session.playhead.event, getOptions());
          seekSessionToPosition(session, preferCommentBehind(previous));
        });
    },
    skipForward: () => {
      player.finishAnimation();
      const findNext = preferComment(() =>
        after(findMilestoneAfter(session, session.playhead.event)),
      );
      search(findNext, 'notice.noMilestone', skipTo);
    },
    skipBack: () => {
      player.finishAnimation();
      pauseAndMove(() => {
        const previous = findMilestoneBefore(session, session.playhead.event);
        skipTo(preferCommentBehind(toPosition(session, previous)));
      });
    },
    seekToKeyEvent: (number) =>
      search(
        () => after(number === 0 ? 0 : getKeyEvents(session).all[number - 1]?.until),
        [session],
      ),
    nextLeader: () =>
      search(
        () => after(getKeyEvents(session).nextLeaderEstablished(session.playhead.event)?.until),
        'notice.noNextLeader',
      ),
  };
}
