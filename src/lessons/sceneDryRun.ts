/**
 * Plays a lesson scene ahead without user actions to find its start, its end, the correct answer
 * and its placeholder values. Uses a separate session and works in slices to keep the UI
 * responsive.
 */
import { msToUs } from '../scenario/buildRunSpec';
import { createSession } from '../session/createSession';
import { evaluateGoalWatcher, createGoalWatcher } from '../session/goals/goalEvaluation';
import type { GoalWatcher, GoalResult } from '../session/goals/goalEvaluation';
import { describeRunEndReason } from '../session/runEndReasonAndTime';
import type { Playhead, RunEndInfo, RunView, Session } from '../session/types';
import { fillPlaceholders } from './fillMetricPlaceholders';
import { getSceneDeadlineUs } from './evaluateSceneProgress';
import { CONDITION_SEARCH_LIMIT_MS } from './limits';
import type { PlayableScene } from './readLesson';
import { isWholeInstant, locateTime } from './sceneBoundaries';
import { isAfter } from '../measure/positions';
import { isStillScene, widenToQuestion } from './sceneSteps';
import { isPuzzle } from './taskActionKinds';
import type { LessonScene, SceneBoundary, TimeBoundary } from './types';

/**
 * The number of events simulated between yields to the UI, which takes a few milliseconds of real
 * time.
 */
const EVENTS_PER_SLICE = 1_000;

const START: Playhead = { event: 0, us: 0 };

/** Describes a start or end condition of a lesson step that the run never meets. */
export interface UnreachedSceneBoundary {
  readonly of: 'from' | 'until';
  readonly why: string;
}

const END_BEFORE_START_MESSAGE = 'The scene starts after that time.';

/**
 * A search for a fixed time or for the position where a goal is met. Ends at `lastUs` at the
 * latest.
 */
interface PositionSearch {
  readonly lastUs: number;
  readonly watch: GoalWatcher | null;
  readonly time?: TimeBoundary;
}

export class SceneDryRun {
  /**
   * The position in the run at which the lesson step starts. Null if it has not been found yet or
   * is never reached.
   */
  from: Playhead | null = null;
  /**
   * The position in the run at which the lesson step ends. Null if it has not been found yet or is
   * never reached.
   */
  until: Playhead | null = null;
  /**
   * Whether each answer option is correct. Empty until the dry run is complete, or if there is no
   * question.
   */
  options: readonly GoalResult[] = [];
  /**
   * The start or end condition that the run never meets. Null if none has been found unreachable.
   */
  missing: UnreachedSceneBoundary | null = null;
  private search: PositionSearch;
  /** The scenes that have yet to start: those that this scene continues, and then the scene itself. */
  private readonly waiting: LessonScene[];
  /** Where the scene that is being played started. */
  private start = START;
  /**
   * Tracks whether each answer option is correct. Updated during the simulation, so that no long
   * computation is left for the end.
   */
  private optionWatches: readonly (GoalWatcher | boolean)[] = [];
  private widened: SceneDryRun | undefined;

  constructor(
    readonly scene: PlayableScene,
    private readonly session: Session,
  ) {
    this.waiting = [...(scene.continued ?? []), scene.scene];
    const from = this.waiting[0]?.from ?? { atMs: 0 };
    this.search = createSearch(from, START, msToUs(CONDITION_SEARCH_LIMIT_MS));
    // A start at 0 ms means before the first event, as when a scenario is opened. A puzzle needs
    // its nodes started and its hold in place.
    if (isWholeInstant(from) && from.atMs === 0 && !isPuzzle(scene.scene))
      this.onPositionFound(START);
  }

  /** The dry run's session, as far as it has been simulated. */
  get run(): RunView {
    return this.session;
  }

  get done(): boolean {
    return this.until !== null || this.missing !== null;
  }

  /** True if the scene is a picture, with nothing to play. */
  get isStill(): boolean {
    return this.from !== null && isStillScene(this.scene.scene, this.from);
  }

  /** The stretch that the scene's question is about. If that is not the scene's own, it is simulated at once. */
  get asked(): SceneDryRun {
    const scene = widenToQuestion(this.scene);
    return scene === this.scene ? this : (this.widened ??= finishSceneDryRun(scene));
  }

  /** Simulates one slice of events. Returns true when the dry run is complete. */
  advance(eventsMax = EVENTS_PER_SLICE): boolean {
    if (this.done) return true;
    const { session, search } = this;
    const hasReachedDeadline = session.computeTo(search.lastUs, eventsMax);
    const { frontier, ended } = session;
    for (const answer of this.optionWatches)
      if (typeof answer !== 'boolean') answer.metBy(session, frontier);
    const found = search.watch?.metBy(session, frontier) ?? null;
    if (found !== null) this.onPositionFound(found);
    else if (!hasReachedDeadline) return false;
    else if (!search.time || frontier.us < search.lastUs) this.onSearchFailed(ended);
    else {
      const position = locateTime(session, search.time);
      if (!isAfter(this.start, position)) this.onPositionFound(position);
      else
        this.missing = { of: this.from === null ? 'from' : 'until', why: END_BEFORE_START_MESSAGE };
    }
    return this.done;
  }

  /** Fills the placeholders in `text` with values from the dry run. */
  fill(text: string): string {
    const { from, until, session } = this.asked;
    return from === null ? text : fillPlaceholders(text, session, from, until ?? session.frontier);
  }

  private startScene(scene: LessonScene, position: Playhead): void {
    this.start = position;
    if (this.waiting.length === 0) {
      this.from = position;
      this.optionWatches =
        scene.ask?.options?.map(({ right = false }) =>
          typeof right === 'boolean' ? right : createGoalWatcher(right, position),
        ) ?? [];
    }
    if (isStillScene(scene, position) || isPuzzle(scene)) return this.onPositionFound(position);
    const lastUs = getSceneDeadlineUs(scene, this.session, position);
    this.search = createSearch(scene.until ?? { atMs: lastUs / 1000 }, position, lastUs);
  }

  private onPositionFound(position: Playhead): void {
    const next = this.waiting.shift();
    if (next !== undefined) return this.startScene(next, position);
    this.until = position;
    this.options = this.optionWatches.map((answer) =>
      typeof answer === 'boolean'
        ? { met: answer, at: null }
        : evaluateGoalWatcher(answer, this.session, position),
    );
  }

  private onSearchFailed(ended: RunEndInfo | null): void {
    const of = this.from === null ? 'from' : 'until';
    const ms = this.session.frontier.us / 1000;
    const why =
      ended === null
        ? `The search stopped at ${ms} ms. The condition had not been met by then.`
        : `The run ended at ${ms} ms because ${describeRunEndReason(ended.reason)}. The condition had not been met by then.`;
    this.missing = { of, why };
  }
}

function createSearch(moment: SceneBoundary, from: Playhead, lastUs: number): PositionSearch {
  if ('atMs' in moment) return { lastUs: msToUs(moment.atMs), watch: null, time: moment };
  return { lastUs, watch: createGoalWatcher(moment, from) };
}

/**
 * Starts simulating a lesson step without showing it. Call `advance` until it returns true.
 * `session` must be an unmodified run of the step's scenario.
 */
export function startSceneDryRun(
  scene: PlayableScene,
  session = createSession(scene.scenario, scene.algorithm),
): SceneDryRun {
  return new SceneDryRun(scene, session);
}

/** Plays a scene to its end at once. */
export function finishSceneDryRun(scene: PlayableScene, session?: Session): SceneDryRun {
  const dryRun = startSceneDryRun(scene, session);
  while (!dryRun.advance());
  return dryRun;
}
