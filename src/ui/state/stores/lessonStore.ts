/**
 * The active lesson and the progress of its current scene. The lesson controller writes this store.
 * Components read it to make space for a lesson or to avoid revealing an answer.
 */
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import { COMMANDS } from '../../../engine/commands/commandTable';
import type { LoadedLesson, QuestionResponse, SceneDryRun } from '../../../lessons';
import type { CommandAction } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import type { NodeLayoutChooser } from '../../../drawing/layout/nodeLayout';
import type { Playhead } from '../../../session/types';
import type { FirstAnswerCorrectness, SceneResponses } from './lessonProgress';
import { pageStore } from './globalUiStore';

/**
 * `opens`: the scene is loading. `stands`: it is waiting for the user. `plays`: it is playing to
 * its end. `seen`: it has ended or its task is solved. `failed`: it cannot be shown.
 */
export type LessonScenePhase = 'opens' | 'stands' | 'plays' | 'seen' | 'failed';

/** Where the played lesson came from, if it was drawn from a template or is homework. */
export interface LessonInstance {
  readonly template: LoadedLesson;
  /** The student's ID, or a random key. Null while homework waits for the student's ID. */
  readonly key: string | null;
  /** `preview` is homework as its author plays it: no ID is asked for, and nothing is stored. */
  readonly purpose: 'lesson' | 'practice' | 'homework' | 'preview';
  /** Whether the first answer was correct, for each question of the earlier practice instances. */
  readonly earlierResults?: readonly boolean[];
  /** The wrong first answers to the practice questions that are open for a second try. */
  readonly misses?: SceneResponses;
}

/** What a lesson's scene needs of the page. */
export interface SceneLayout {
  /** `question` is unanswered, and `still` is homework whose run must not play. The slides are presented. */
  readonly kind:
    | 'watch'
    | 'question'
    | 'answer'
    | 'task'
    | 'still'
    | 'end'
    | 'slide'
    | 'brief-slide'
    | 'rules-slide';
  /** True if no run is shown, as on an exercise sheet. */
  readonly fillsPage?: boolean;
  readonly hasCaption?: boolean;
  /** True if the slide's text states the run's bug, so that no banner has to. */
  readonly statesBug?: boolean;
}

export interface ActiveLesson {
  readonly loaded: LoadedLesson;
  readonly instance: LessonInstance | null;
  /** The key under which progress is stored on this device. */
  readonly id: string;
  /**
   * The index of the current scene. An index past the last scene means that the lesson is complete.
   */
  readonly at: number;
  readonly phase: LessonScenePhase;
  /** The index of the presented page of the rules or the summary. Defaults to the first. */
  readonly page?: number;
  /** True if the scene's text takes the place of the captions. */
  readonly isNarrated?: boolean;
  /** Positions the nodes in the cluster view during the lesson. */
  readonly chooseLayout?: NodeLayoutChooser;
  /** Supplied by the player, so that the page does not load the rules of lessons. */
  readonly describeLayout?: (active: ActiveLesson, isPresented: boolean) => SceneLayout;
  /** True while a student corrects the ID of their homework. */
  readonly isChangingId?: boolean;
  /**
   * The result of simulating the lesson scene in advance without user actions, or null if that has
   * not finished.
   */
  readonly run: SceneDryRun | null;
  /**
   * The scenario being shown, truncated so that it ends at the lesson scene's end or at its
   * question.
   */
  readonly onStage: Scenario | null;
  /** The learner's answer. Null if there is none or the question was put to an audience. */
  readonly response: QuestionResponse | null;
  /**
   * Whether the correct answer may be shown once the lesson scene ends. Set when the user answers
   * or the presenter reveals the answer.
   */
  readonly revealed: boolean;
  /**
   * The position at which the lesson scene ended, or null if the playhead has not reached it. Later
   * events are not shown.
   */
  readonly end: Playhead | null;
  /**
   * The explanation of a solved task, with metrics from the solving run. Null if the task is
   * unsolved or has no explanation.
   */
  readonly solved: string | null;
  /** Which questions were answered correctly on the first try. */
  readonly tried: FirstAnswerCorrectness;
  /** A scene shows its answer when it reopens. */
  readonly responses: SceneResponses;
  /**
   * If the learner is reviewing the explanation of an answer, the index of the lesson scene with
   * that question. Otherwise null.
   */
  readonly questionIndex: number | null;
}

export interface LessonState {
  /** Reserves space for the panel while a lesson loads. */
  readonly isLoading: boolean;
  readonly active: ActiveLesson | null;
  /** True if the learner has switched from the simplified lesson layout to the full page. */
  readonly isExploring: boolean;
  /** Reopens the lesson that the user left for another page. Null if Learn last showed a list. */
  readonly resume: (() => void) | null;
  /** Whether the lesson editor is open. Only Simulate has one. */
  readonly writing: boolean;
}

export type LessonStore = StoreApi<LessonState>;

export function createLessonStore(): LessonStore {
  return createStore<LessonState>(() => ({
    isLoading: false,
    active: null,
    isExploring: false,
    resume: null,
    writing: false,
  }));
}

/** True while a lesson or the lesson editor occupies the panel to the right of the cluster view. */
export const isLessonPanelOpen = ({ isLoading, active, writing }: LessonState): boolean =>
  isLoading || active !== null || writing;

/** Returns the lesson with its variants and pools, rather than the instance that is playing. */
export const getLessonAsWritten = ({ instance, loaded }: ActiveLesson): LoadedLesson =>
  instance?.template ?? loaded;

/** True while the lesson editor is open and no lesson is playing. */
export const isEditingLesson = ({ active, writing }: LessonState): boolean =>
  writing && active === null;

export async function reservePanelWhileLoading<T>(
  store: LessonStore,
  loading: Promise<T>,
): Promise<T> {
  store.setState({ isLoading: true });
  try {
    return await loading;
  } finally {
    store.setState({ isLoading: false });
  }
}

/**
 * True if captions must not warn that the cluster is stuck. In a lesson, the run is expected to
 * end, and the warning could give away an answer, or the solution of a task that is still untried.
 */
export function shouldHideStuckRunWarning({ active }: LessonState): boolean {
  if (active === null) return false;
  const { phase, loaded, at } = active;
  return phase === 'opens' || phase === 'stands' || loaded.lesson.scenes[at]?.task === undefined;
}

/**
 * During a task, playback resumes after each command, so the user sees the result without pressing
 * Play.
 */
export function shouldPlayAfterCommand({ active }: LessonState, command: CommandAction): boolean {
  if (active === null || pageStore.getState().present || COMMANDS[command.do].awaitsChoice)
    return false;
  const { phase, loaded, at } = active;
  return phase !== 'seen' && loaded.lesson.scenes[at]?.task !== undefined;
}

/**
 * True if the playhead has reached the end of the current lesson scene, even if later events have
 * the same timestamp.
 */
export function isAtLessonSceneEnd({ active }: LessonState, { event, us }: Playhead): boolean {
  const end = active?.end ?? null;
  return end !== null && event >= end.event && us >= end.us;
}

/** True while a lesson question is waiting for an answer, which blocks playback. */
export function isAwaitingAnswer({ phase, loaded, at }: ActiveLesson): boolean {
  return phase === 'stands' && loaded.lesson.scenes[at]?.ask !== undefined;
}

/**
 * A lesson scene ends its scenario early. Returns the scenario with its original end time restored.
 */
export function restoreScenarioEndTime(store: LessonStore, scenario: Scenario): Scenario {
  const { run = null } = store.getState().active ?? {};
  // Between scenes, the run of a question at time 0 is still open. No link may end at time 0.
  if (run === null && scenario.untilMs !== 0) return scenario;
  const { untilMs: _scene, ...rest } = scenario;
  const untilMs = run?.scene.scenario.untilMs;
  return { ...rest, ...(untilMs !== undefined && { untilMs }) };
}

/** A caption would give away the answer to the lesson's question, or compete with a narrated scene's text. */
export const isSilencedByLesson = ({ active }: ReturnType<LessonStore['getState']>): boolean =>
  active !== null && (active.isNarrated || isAwaitingAnswer(active));
