/**
 * Defines every page-level action once: its label, shortcut, icon, disabled state and handler.
 * Shortcuts, buttons, the command palette and the Shortcuts dialog all use this list.
 * `CLUSTER_ACTIONS` has the actions on a single node, link or message.
 */
import type { LucideIcon } from 'lucide-react';
import {
  Bandage,
  BookOpen,
  Columns2,
  Command,
  Crown,
  ChartScatter,
  Dices,
  Ellipsis,
  GraduationCap,
  History,
  ImageDown,
  Keyboard,
  ListOrdered,
  Minimize,
  Minus,
  Network,
  OctagonPause,
  Plus,
  NotebookPen,
  Presentation,
  Redo2,
  Share2,
  SkipBack,
  SkipForward,
  Slice,
  SlidersHorizontal,
  StepBack,
  StepForward,
  Undo2,
} from 'lucide-react';
import { pageStore } from '../stores/globalUiStore';
import { toggleInPartitionGroup } from '../stores/selectionStore';
import type { App } from '../context/appContext';
import type { KeyBindings, Shortcut } from '../../lib/keyboardShortcuts';
import { formatShortcut } from '../../lib/keyboardShortcuts';
import { isAwaitingAnswer, isAtLessonSceneEnd } from '../stores/lessonStore';
import { isAtRunEnd } from '../player/isAtRunEnd';
import { getSelectableSpeeds } from '../../../narration/autoPlaybackSpeed';
import { toggleZoom } from './zoomGestures';
import { setLoopMarker, togglePlaybackDialog } from '../stores/timeNavigationStore';
import {
  partitionSelectedNodes,
  forceNodeTimeout,
  healNetwork,
  handleEscape,
  startMovingSelectedNodeOrLeader,
  selectNextMessage,
  openNodeMenu,
  toggleNodeSelection,
  toggleActionHistoryPanel,
  showNetworkSettings,
  toggleEventHold,
  togglePartitionTool,
  toggleNodeFault,
  withNthNode,
} from './clusterShortcutHandlers';
import { openProgramEditor } from './editorActions';

/** The sections of the Shortcuts dialog. */
export type ShortcutGroup = 'time' | 'nodes' | 'network' | 'timeline' | 'page';

export interface PageAction extends KeyBindings {
  readonly group: ShortcutGroup;
  /**
   * The description in the Shortcuts dialog and the command palette. Also the button label, unless
   * `button` is set.
   */
  readonly words: string;
  readonly button?: string;
  readonly icon?: LucideIcon;
  /**
   * Returns the i18n key of the reason why the action is disabled, or null if it is enabled. Omit
   * for actions that are always enabled.
   */
  readonly blocked?: (app: App) => string | null;
  /** Runs the action. `binding` is the key that was pressed, if any. */
  readonly go: (app: App, binding: string) => void;
  /**
   * Hides the action from the command palette, because the action needs a selection or the palette
   * already lists it for each node or link.
   */
  readonly unlisted?: true;
}

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;
const getDigit = (binding: string): number => Number(binding.slice(-1));

const createDialogOpener = (dialog: ReturnType<typeof pageStore.getState>['dialog']) => (): void =>
  pageStore.setState({ dialog });

const getAtStartReason = ({ session }: App): string | null =>
  session.playhead.event === 0 ? 'time.atStart' : null;

function getAtEndReason({ session, stores }: App): string | null {
  const lesson = stores.lesson.getState();
  if (!isAtRunEnd(session) && !isAtLessonSceneEnd(lesson, session.playhead)) return null;
  const { active } = lesson;
  if (active !== null) return isAwaitingAnswer(active) ? 'time.atQuestion' : 'time.atSceneEnd';
  return session.ended?.reason === 'held' ? 'time.held' : 'time.atEnd';
}

const createLoopMarker =
  (which: 'fromUs' | 'toUs') =>
  (app: App): void => {
    setLoopMarker(app.stores.time, which, app.session.playhead.us);
    app.frames.invalidate();
  };

/** The order here is the order in the Shortcuts dialog and the command palette. */
export const PAGE_ACTIONS = {
  toggle: {
    group: 'time',
    words: 'Play or pause',
    keys: ['Space'],
    blocked: getAtEndReason,
    go: ({ controls }) => controls.toggle(),
  },
  storyBack: {
    group: 'time',
    words: 'Step back, skipping background events',
    button: 'Step back',
    keys: ['ArrowLeft'],
    go: ({ controls }) => controls.storyBack(),
  },
  storyForward: {
    group: 'time',
    words: 'Step forward, skipping background events',
    button: 'Step forward',
    keys: ['ArrowRight'],
    go: ({ controls }) => controls.storyForward(),
  },
  eventBack: {
    group: 'time',
    words: 'Previous event',
    keys: [','],
    icon: StepBack,
    blocked: getAtStartReason,
    go: ({ controls }) => controls.eventBack(),
  },
  eventForward: {
    group: 'time',
    words: 'Next event',
    keys: ['.'],
    icon: StepForward,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.eventForward(),
  },
  beatBack: {
    group: 'time',
    words: 'Previous key event',
    keys: ['Shift+ArrowLeft', 'PageUp'],
    icon: SkipBack,
    blocked: getAtStartReason,
    go: ({ controls }) => controls.beatBack(),
  },
  beatForward: {
    group: 'time',
    words: 'Next key event',
    keys: ['Shift+ArrowRight', 'PageDown'],
    icon: SkipForward,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.beatForward(),
  },
  nextReign: {
    group: 'time',
    words: 'Skip to the next leader',
    keys: ['n'],
    icon: Crown,
    blocked: getAtEndReason,
    go: ({ controls }) => controls.nextReign(),
  },
  toStart: {
    group: 'time',
    words: 'Go to the start',
    keys: ['Home'],
    go: ({ controls }) => controls.toStart(),
  },
  toEnd: {
    group: 'time',
    words: 'Go to the furthest point played, then to the end of the run',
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
    go: createLoopMarker('fromUs'),
  },
  loopTo: {
    group: 'time',
    words: 'Set the loop end at the playhead',
    button: 'Set end',
    keys: [']'],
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
    words: 'Choose what happens next, or release all events',
    button: 'Choose what happens next',
    keys: ['w'],
    icon: ListOrdered,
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

  select: {
    group: 'nodes',
    words: 'Select a node',
    keys: DIGITS.map((n) => `Digit${n}`),
    aliases: DIGITS.map((n) => `Numpad${n}`),
    shown: '1 … 9',
    go: (app, binding) =>
      withNthNode(app, getDigit(binding), (id) => toggleNodeSelection(app.stores, id)),
    unlisted: true,
  },
  crash: {
    group: 'nodes',
    words: 'Crash or restart the selected node, or crash the leader',
    keys: ['c'],
    go: (app) => toggleNodeFault(app, 'crash', 'restart'),
    unlisted: true,
  },
  pause: {
    group: 'nodes',
    words: 'Pause or resume the selected node or the leader',
    keys: ['p'],
    go: (app) => toggleNodeFault(app, 'resume', 'pause'),
    unlisted: true,
  },
  timeout: {
    group: 'nodes',
    words: 'Force a timeout on the selected node or the leader',
    keys: ['t'],
    go: forceNodeTimeout,
    unlisted: true,
  },
  acts: {
    group: 'nodes',
    words: 'More actions for the selected node or the leader',
    button: 'More',
    keys: ['m'],
    icon: Ellipsis,
    go: (app) => openNodeMenu(app, null),
    unlisted: true,
  },
  move: {
    group: 'nodes',
    words: 'Move the selected node or the leader with the arrow keys',
    button: 'Move a node with the arrow keys',
    keys: ['Shift+m'],
    go: startMovingSelectedNodeOrLeader,
  },
  zoom: {
    group: 'nodes',
    words: 'Zoom to the selection, or reset the zoom',
    button: 'Zoom to the selection',
    keys: ['z'],
    icon: Minimize,
    go: toggleZoom,
  },

  linkTo: {
    group: 'network',
    words: 'Choose a network link of the selected node or the leader',
    keys: ['l'],
    go: (app) => openNodeMenu(app, 'linkTo'),
    unlisted: true,
  },
  network: {
    group: 'network',
    words: 'Network settings for all links',
    button: 'Network settings',
    keys: ['a'],
    icon: Network,
    go: ({ stores }) => showNetworkSettings(stores),
    unlisted: true,
  },
  message: {
    group: 'network',
    words: 'Select the next message in flight',
    keys: ['e'],
    go: selectNextMessage,
  },
  knife: {
    group: 'network',
    words: 'Toggle the Partition tool',
    button: 'Draw a partition',
    keys: ['k'],
    icon: Slice,
    go: ({ stores }) => togglePartitionTool(stores),
  },
  gather: {
    group: 'network',
    words: 'Add a node to the partition group',
    keys: DIGITS.map((n) => `Shift+Digit${n}`),
    shown: 'Shift 1 … 9',
    go: (app, binding) =>
      withNthNode(app, getDigit(binding), (id) => toggleInPartitionGroup(app.stores.selection, id)),
    unlisted: true,
  },
  cut: {
    group: 'network',
    words: 'Partition the selected group from the other nodes',
    keys: ['Enter'],
    go: partitionSelectedNodes,
    unlisted: true,
  },
  heal: {
    group: 'network',
    words: 'Heal the network',
    button: 'Heal',
    keys: ['h'],
    icon: Bandage,
    go: healNetwork,
    unlisted: true,
  },

  undo: {
    group: 'page',
    words: 'Undo',
    keys: ['u', '$mod+z'],
    icon: Undo2,
    blocked: ({ controls }) => (controls.canUndo() ? null : 'tools.nothingToUndo'),
    go: ({ controls }) => controls.undo(),
  },
  redo: {
    group: 'page',
    words: 'Redo',
    keys: ['Shift+u', '$mod+Shift+z'],
    aliases: ['$mod+y'],
    icon: Redo2,
    blocked: ({ controls }) => (controls.canRedo() ? null : 'tools.nothingToRedo'),
    go: ({ controls }) => controls.redo(),
  },
  done: {
    group: 'page',
    words: 'Reschedule or remove your actions',
    button: 'Your actions',
    keys: ['d'],
    icon: History,
    go: toggleActionHistoryPanel,
  },
  palette: {
    group: 'page',
    words: 'Search commands',
    keys: ['$mod+k'],
    icon: Command,
    go: createDialogOpener('palette'),
    unlisted: true,
  },
  share: {
    group: 'page',
    words: 'Share',
    keys: ['s'],
    icon: Share2,
    go: createDialogOpener('share'),
  },
  compare: {
    group: 'page',
    words: 'Compare with another algorithm or other parameters',
    button: 'Compare',
    keys: ['v'],
    icon: Columns2,
    go: createDialogOpener('compare'),
  },
  present: {
    group: 'page',
    words: 'Enter or exit presentation mode',
    button: 'Present',
    keys: ['f'],
    icon: Presentation,
    go: ({ modes, stores }) => modes.togglePresentation(stores),
  },
  addToLesson: {
    group: 'page',
    words: 'Add to lesson as a scene that starts at the playhead',
    button: 'Add this scene to a lesson',
    keys: ['Shift+l'],
    go: (app) => app.modes.openLessonEditor(app, 'add'),
  },
  notes: {
    group: 'page',
    words: 'Open speaker notes in a second window',
    button: 'Speaker notes',
    keys: ['o'],
    go: (app) => app.modes.openSpeakerNotes(app),
  },
  glossary: {
    group: 'page',
    words: 'Glossary',
    keys: ['Shift+g'],
    go: createDialogOpener('glossary'),
  },
  keys: {
    group: 'page',
    words: 'Show keyboard shortcuts',
    button: 'Shortcuts',
    keys: ['?'],
    aliases: ['Shift+?'],
    icon: Keyboard,
    go: createDialogOpener('keys'),
  },
  escape: {
    group: 'page',
    words: 'Cancel the current tool, selection or loop, or close the details panel',
    keys: ['Escape'],
    go: handleEscape,
    unlisted: true,
  },
  learn: {
    group: 'page',
    words: 'Start here: learn leader election in short lessons',
    button: 'Start or continue the course',
    keys: [],
    icon: GraduationCap,
    go: (app) => app.modes.resumeLesson(app),
  },
  write: {
    group: 'page',
    words: 'Create a lesson',
    keys: [],
    icon: NotebookPen,
    go: (app) => app.modes.openLessonEditor(app, 'turn'),
  },
  homework: {
    group: 'page',
    words: 'Create homework or exam',
    keys: [],
    go: (app) => app.modes.openLessonEditor(app, 'homework'),
  },
  answers: {
    group: 'page',
    words: 'Grade submissions',
    keys: [],
    go: createDialogOpener('answers'),
  },
  export: {
    group: 'page',
    words: 'Export images, animations and diagrams',
    button: 'Export',
    keys: [],
    icon: ImageDown,
    go: createDialogOpener('export'),
  },
  solution: {
    group: 'page',
    words: 'Worked solution to print or download',
    button: 'Worked solution',
    keys: [],
    go: createDialogOpener('solution'),
  },
  worksheet: {
    group: 'page',
    words: 'Print worksheets',
    keys: [],
    go: createDialogOpener('worksheet'),
  },
  quiz: {
    group: 'page',
    words: 'Export a question bank',
    keys: [],
    go: createDialogOpener('quiz'),
  },
  plainLabels: {
    group: 'page',
    words: 'Switch between real message names and plain labels',
    button: 'Plain message labels',
    keys: ['Shift+n'],
    go: () => pageStore.setState(({ plainLabels }) => ({ plainLabels: !plainLabels })),
  },
  breakIt: {
    group: 'page',
    words: 'Try to break it: find a counterexample',
    button: 'Try to break it',
    keys: [],
    go: createDialogOpener('breakIt'),
  },
  whatIf: {
    group: 'page',
    words: 'What if? Switch on a deliberate bug',
    button: 'What if?',
    keys: [],
    go: createDialogOpener('whatIf'),
  },
  many: {
    group: 'page',
    words: 'Run many times with different seeds',
    button: 'Run many times',
    keys: [],
    icon: ChartScatter,
    go: createDialogOpener('many'),
  },
  setup: {
    group: 'page',
    words: 'Settings for parameters, disks and clocks',
    button: 'Settings',
    keys: [],
    icon: SlidersHorizontal,
    go: createDialogOpener('setup'),
  },
  exercise: {
    group: 'page',
    words: 'New exercise with your own IDs',
    button: 'New exercise',
    keys: [],
    go: createDialogOpener('exercise'),
  },
  program: {
    group: 'page',
    words: 'Write your own algorithm',
    keys: [],
    go: openProgramEditor,
  },
  lessons: {
    group: 'page',
    words: 'Browse lessons',
    button: 'Learn',
    keys: [],
    icon: GraduationCap,
    go: createDialogOpener('lessons'),
  },
  practice: {
    group: 'page',
    words: 'Practice exercises',
    keys: [],
    go: createDialogOpener('practice'),
  },
  scenarios: {
    group: 'page',
    words: 'Browse scenarios',
    button: 'Scenarios',
    keys: [],
    icon: BookOpen,
    go: createDialogOpener('scenarios'),
  },
} satisfies { readonly [id: string]: PageAction };

export type PageActionId = keyof typeof PAGE_ACTIONS;

/** `PAGE_ACTIONS` as an array, with each action's ID. */
export const pageActionList: readonly (PageAction & { readonly id: string })[] = Object.entries(
  PAGE_ACTIONS as { readonly [id: string]: PageAction },
).map(([id, action]) => ({ ...action, id }));

export function getPageAction(id: PageActionId): PageAction {
  return PAGE_ACTIONS[id];
}

export function getActionShortcut(id: PageActionId): Shortcut {
  return formatShortcut(PAGE_ACTIONS[id]);
}

/** Formats the keys to press in sequence. Returns an empty string if there are none. */
export function formatShortcutSequence({
  byKeys = [],
}: {
  readonly byKeys?: readonly PageActionId[];
}): string {
  return byKeys.map((id) => getActionShortcut(id).shown).join(' ');
}

/** The i18n texts for all page actions: the full description and the button label. */
export const pageActionTexts: { readonly [key: string]: string } = Object.fromEntries(
  pageActionList.flatMap(({ id, words, button = words }) => [
    [`key.${id}`, words],
    [`button.${id}`, button],
  ]),
);
