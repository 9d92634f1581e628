/** Incrementally replays a learner's run of a task, up to the end of its scene. */
import { usOf } from '../scenario/assemble';
import type { Scenario } from '../scenario/types';
import { createSession } from '../session/createSession';
import type { Playhead } from '../session/types';
import { lastUsOf, taskNow } from './judge';
import type { TaskState } from './judge';
import type { LoadedScene } from './read';
import { rehearse } from './rehearsal';
import type { Task } from './types';

/** A generator that yields after each short slice of work and returns the result at the end. */
export type Slices<T> = Generator<void, T>;

/** Takes a few milliseconds of wall-clock time. */
const SLICE_EVENTS = 1_000;

/**
 * A scene's start, and its end without user actions. `endUs` is null if only a learner's action can
 * end the scene.
 */
interface Stretch {
  readonly from: Playhead;
  readonly endUs: number | null;
}

export class TaskRun {
  private stretch: Stretch | null = null;

  constructor(
    readonly scene: LoadedScene,
    readonly task: Task,
  ) {}

  /**
   * Returns the task state when the goal is met or the scene ends. Returns null if that takes more
   * than `eventsMax` events.
   */
  *with(scenario: Scenario, eventsMax: number): Slices<TaskState | null> {
    const { scene, algorithm } = this.scene;
    const { from, endUs } = (this.stretch ??= yield* this.found());
    // End the run together with the scene, as the web app does.
    const { untilMs: _, ...open } = scenario;
    const run = createSession(
      endUs === null ? scenario : { ...open, untilMs: endUs / 1000 },
      algorithm,
    );
    const done = scenario.commands?.at(-1)?.atMs;
    const lastDoneUs = typeof done === 'number' ? usOf(done) : 0;
    const lastUs = endUs ?? lastUsOf(scene, run, { ...from, us: Math.max(from.us, lastDoneUs) });
    for (;;) {
      const left = eventsMax - run.frontier.event;
      const isThere = run.computeTo(lastUs, Math.min(SLICE_EVENTS, left));
      const isOver = isThere && run.ended !== null;
      const state = taskNow(run, this.task, from, isOver, run.frontier);
      if (state.met || isThere) return state;
      if (run.frontier.event >= eventsMax) return null;
      yield;
    }
  }

  private *found(): Slices<Stretch> {
    const { scene } = this.scene;
    const { until } = scene;
    const rehearsal = rehearse(this.scene);
    const isAwaited = until !== undefined && !('atMs' in until);
    while ((rehearsal.from === null || isAwaited) && !rehearsal.goOn()) yield;
    const { from, run } = rehearsal;
    if (from === null) return { from: run.frontier, endUs: run.frontier.us };
    if (isAwaited) return { from, endUs: rehearsal.until?.us ?? null };
    return { from, endUs: lastUsOf(scene, run, from) };
  }
}
