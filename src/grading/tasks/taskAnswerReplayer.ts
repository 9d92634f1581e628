/** Replays a learner's answer to a task in short slices of work. */
import { msToUs } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../../session/createSession';
import type { Playhead } from '../../session/types';
import { getSceneDeadlineUs, evaluateLessonTask } from '../../lessons/evaluateSceneProgress';
import type { LessonTaskProgress } from '../../lessons/evaluateSceneProgress';
import type { LoadedLessonScene } from '../../lessons/readLesson';
import { startSceneDryRun } from '../../lessons/sceneDryRun';
import type { LessonTask } from '../../lessons/types';

/** A generator that yields after each short slice of work and returns the result at the end. */
export type IncrementalWork<T> = Generator<void, T>;

/**
 * The number of events simulated between yields to the UI, which takes a few milliseconds of real
 * time.
 */
const EVENTS_PER_SLICE = 1_000;

/**
 * Where a lesson step starts and ends if the user does nothing. `endUs` is null if only a user
 * action can end the step.
 */
interface SceneBounds {
  readonly from: Playhead;
  readonly endUs: number | null;
}

export class TaskReplayer {
  private bounds: SceneBounds | null = null;

  constructor(
    readonly scene: LoadedLessonScene,
    readonly task: LessonTask,
  ) {}

  /**
   * Replays the run until the task is solved or the lesson step ends, and returns the result.
   * Returns null if that takes more than `eventsMax` events.
   */
  *replay(scenario: Scenario, eventsMax: number): IncrementalWork<LessonTaskProgress | null> {
    const { scene, algorithm } = this.scene;
    const { from, endUs } = (this.bounds ??= yield* this.findBounds());
    // End the run when the lesson step ends, as the web app does.
    const { untilMs: _, ...open } = scenario;
    const run = createSession(
      endUs === null ? scenario : { ...open, untilMs: endUs / 1000 },
      algorithm,
    );
    const lastCommandMs = scenario.commands?.at(-1)?.atMs;
    const lastCommandUs = typeof lastCommandMs === 'number' ? msToUs(lastCommandMs) : 0;
    const lastUs =
      endUs ?? getSceneDeadlineUs(scene, run, { ...from, us: Math.max(from.us, lastCommandUs) });
    for (;;) {
      const left = eventsMax - run.frontier.event;
      const hasReachedDeadline = run.computeTo(lastUs, Math.min(EVENTS_PER_SLICE, left));
      const isOver = hasReachedDeadline && run.ended !== null;
      const state = evaluateLessonTask(run, this.task, from, isOver, run.frontier);
      if (state.met || hasReachedDeadline) return state;
      if (run.frontier.event >= eventsMax) return null;
      yield;
    }
  }

  private *findBounds(): IncrementalWork<SceneBounds> {
    const { scene } = this.scene;
    const { until } = scene;
    const dryRun = startSceneDryRun(this.scene);
    const isAwaited = until !== undefined && !('atMs' in until);
    while ((dryRun.from === null || isAwaited) && !dryRun.advance()) yield;
    const { from, run } = dryRun;
    if (from === null) return { from: run.frontier, endUs: run.frontier.us };
    if (isAwaited) return { from, endUs: dryRun.until?.us ?? null };
    return { from, endUs: getSceneDeadlineUs(scene, run, from) };
  }
}
