/** The page actions that move through time and set the speed. */
import {
  ChevronLeft,
  ChevronRight,
  Crown,
  Dices,
  Hand,
  Minus,
  OctagonPause,
  Plus,
  SkipBack,
  SkipForward,
  StepBack,
  StepForward,
} from 'lucide-react';
import { getSelectableSpeeds } from '../../../narration/pacing/autoPlaybackSpeed';
import type { App } from '../context/appContext';
import { isAtRunEnd } from '../player/isAtRunEnd';
import { setLoopMarker, togglePlaybackDialog } from '../stores/timeNavigationStore';
import { toggleEventHold } from './clusterShortcutHandlers';
import type { PageActionTable } from './pageActionTypes';
import { leaveBranchAtStart } from './branchActions';

const getAtStartReason = ({ session }: App): string | null =>
  session.playhead.event === 0 ? 'time.atStart' : null;

function getAtEndReason({ session, guide }: App): string | null {
  const { end, ownsRun, isAsking } = guide.getState();
  const { event, us } = session.playhead;
  if (!isAtRunEnd(session) && !(end && event >= end.event && us >= end.us)) return null;
  if (ownsRun) return isAsking ? 'time.atQuestion' : 'time.atSceneEnd';
  return session.ended?.reason === 'held' ? 'time.held' : 'time.atEnd';
}

const createLoopMarker =
  (which: 'fromUs' | 'toUs') =>
  (app: App): void => {
    setLoopMarker(app.stores.time, which, app.session.playhead.us);
    app.frames.invalidate();
  };

export const PLAYBACK_PAGE_ACTIONS = {
  toggle: {
    group: 'time',
    words: 'Play or pause',
    keys: ['Space'],
    blocked: getAtEndReason,
    go: ({ controls }) => controls.toggle(),
  },
  storyBack: {
    group: 'time',
    words: 'Previous step',
    keys: ['ArrowLeft'],
    icon: StepBack,
    go: ({ controls }) => controls.storyBack(),
  },
  storyForward: {
    group: 'time',
    words: 'Next step',
    keys: ['ArrowRight'],
    icon: StepForward,
    go: ({ controls }) => controls.storyForward(),
  },
  eventBack: {
    group: 'time',
    words: 'Previous event',
    keys: [','],
    icon: ChevronLeft,
    blocked: getAtStartReason,
    go: ({ controls }) => controls.eventBack(),
  },
  eventForward: {
    group: 'time',
    words: 'Next event',
    keys: ['.'],
    icon: ChevronRight,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.eventForward(),
  },
  skipBack: {
    group: 'time',
    words: 'Previous fault, repair, new leader or violation',
    button: 'Previous fault or leader',
    keys: ['Shift+ArrowLeft'],
    icon: SkipBack,
    blocked: getAtStartReason,
    go: (app) => void (leaveBranchAtStart(app) || app.controls.skipBack()),
  },
  skipForward: {
    group: 'time',
    words: 'Next fault, repair, new leader or violation',
    button: 'Next fault or leader',
    keys: ['Shift+ArrowRight'],
    icon: SkipForward,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.skipForward(),
  },
  back: {
    group: 'time',
    words: 'Go back in a lesson, quiz or presentation, or else to the previous fault or leader',
    keys: ['PageUp'],
    unlisted: true,
    go: (app) => void (leaveBranchAtStart(app) || app.guide.getState().back(app)),
  },
  next: {
    group: 'time',
    words: 'Go forward in a lesson, quiz or presentation, or else to the next fault or leader',
    keys: ['PageDown'],
    unlisted: true,
    go: (app) => app.guide.getState().next(app),
  },
  nextLeader: {
    group: 'time',
    words: 'Skip to the next leader',
    keys: ['n'],
    icon: Crown,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.nextLeader(),
  },
  toStart: {
    group: 'time',
    words: 'Go to the start',
    keys: ['Home'],
    go: ({ controls }) => controls.toStart(),
  },
  toEnd: {
    group: 'time',
    words: 'Go to the furthest point played, then to the end of the run, if it has one',
    button: 'Go to the end',
    keys: ['End'],
    go: ({ controls }) => controls.toEnd(),
  },
  faster: {
    group: 'time',
    words: 'Faster',
    keys: ['+'],
    aliases: ['Shift++', '=', 'NumpadAdd'],
    icon: Plus,
    blocked: ({ session, stores }) =>
      stores.player.getState().pace === getSelectableSpeeds(session).at(-1) ? 'pace.fastest' : null,
    go: ({ controls }) => controls.faster(),
  },
  slower: {
    group: 'time',
    words: 'Slower',
    keys: ['-'],
    aliases: ['NumpadSubtract'],
    icon: Minus,
    blocked: ({ session, stores }) =>
      stores.player.getState().pace === getSelectableSpeeds(session)[0] ? 'pace.slowest' : null,
    go: ({ controls }) => controls.slower(),
  },
  autoPace: {
    group: 'time',
    words: 'Automatic speed',
    button: 'Automatic',
    keys: ['Digit0'],
    aliases: ['Numpad0'],
    go: ({ controls }) => controls.setPace('auto'),
  },
  goTo: {
    group: 'time',
    words: 'Go to an event or time',
    keys: ['g'],
    go: ({ stores }) => togglePlaybackDialog(stores.time, 'go'),
  },
  loopFrom: {
    group: 'time',
    words: 'Set the loop start at the playhead',
    button: 'Set start',
    keys: ['['],
    // Many layouts type brackets with AltGr.
    aliases: ['AltGraph+['],
    go: createLoopMarker('fromUs'),
  },
  loopTo: {
    group: 'time',
    words: 'Set the loop end at the playhead',
    button: 'Set end',
    keys: [']'],
    aliases: ['AltGraph+]'],
    go: createLoopMarker('toUs'),
  },
  stops: {
    group: 'time',
    words: 'Breakpoints and loop',
    keys: ['b'],
    icon: OctagonPause,
    go: ({ stores }) => togglePlaybackDialog(stores.time, 'stops'),
  },
  hold: {
    group: 'time',
    words: 'Hold messages to deliver them manually, or release them',
    button: 'Hold messages',
    keys: ['w'],
    icon: Hand,
    go: toggleEventHold,
  },
  replay: {
    group: 'time',
    words: 'Replay from the start',
    keys: ['r'],
    go: ({ controls }) => controls.replay(),
  },
  newSeed: {
    group: 'time',
    words: 'New seed',
    keys: ['Shift+r'],
    icon: Dices,
    go: ({ controls }) => controls.newSeed(),
  },
} satisfies PageActionTable;
