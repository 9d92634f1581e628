/**
 * Simulates a lesson scene in a separate session to find its start, its end and the events in
 * between. The lesson editor bases its suggestions on the result.
 */
import type {
  LessonScene,
  PlayableScene,
  SceneBoundary,
  SceneDryRun,
  UnreachedSceneBoundary,
} from '../../../../lessons';
import { loadLessonSceneScenario, startSceneDryRun } from '../../../../lessons';
import type { Problem, Result, Scenario } from '../../../../scenario/types';
import { loadProperties } from '../../../../properties/registry';
import { createSession } from '../../../../session/createSession';
import type { Playhead, Session } from '../../../../session/types';
import { runInTimeSlices } from '../../../lib/timeSlicing';

const SLICE_EVENTS = 1_000;
/**
 * How far to simulate past the start of a lesson scene. This is also the duration of a scene with
 * no explicit end.
 */
const LOOKAHEAD_US = 10_000_000;
/** Events within this time after a new leader is established count as its consequences. */
const SETTLE_US = 1_000_000;

export interface LessonScenePreview {
  readonly scenario: Scenario;
  /** The lesson scene's run, simulated to some time after the scene starts. */
  readonly run: Session;
  readonly continued: readonly LessonScene[];
  readonly from: Playhead;
  /** The position at which the lesson scene ends, or null if its end condition is never met. */
  readonly until: Playhead | null;
  readonly missing: UnreachedSceneBoundary | null;
  readonly limit?: QuestionLimit;
}

/** The place before a fault that students are not told about. No question may reach past it. */
interface QuestionLimit {
  readonly position: Playhead;
  readonly boundary: SceneBoundary;
  /** The run without that fault and the later ones, which is what a student predicts. */
  readonly expected: Session;
}

/**
 * True once a leader was established after the last command, and the run has continued for
 * `SETTLE_US` since.
 */
function hasLeader({ facts, frontier, commands }: Session, from: Playhead | null): boolean {
  const fromUs = Math.max(from?.us ?? 0, ...commands.map(({ us }) => us));
  const toUs = frontier.us - SETTLE_US;
  return facts.some(({ fact, us }) => fact === 'seated' && us >= fromUs && us <= toUs);
}

/** The fields of a lesson scene that determine what is simulated: its scenario, start and end. */
export type SceneScenarioAndRange = Pick<LessonScene, 'scenario' | 'from' | 'until' | 'rules'> &
  Pick<PlayableScene, 'continued'>;

/**
 * Computes a run up to `us` without moving its playhead. Stops early when `isWanted` returns false.
 */
export async function computeRunUntil(
  run: Session,
  us: number,
  isWanted: () => boolean,
): Promise<void> {
  await runInTimeSlices(() => run.computeTo(us, SLICE_EVENTS) || run.ended !== null, isWanted);
}

/** Creates an unstarted simulation session for a lesson scene's scenario. */
export async function createLessonSceneSession(
  given: LessonScene['scenario'],
): Promise<Result<Session>> {
  const read = await loadLessonSceneScenario(given, 'file');
  if (!read.ok) return read;
  const { scenario, algorithm } = read.value;
  await loadProperties(algorithm);
  return { ok: true, value: createSession(scenario, algorithm) };
}

/** Finds where a scene starts and ends in `run`, which must be an unmodified run of its scenario. */
export async function locateScene(
  run: Session,
  { scenario: given, from, until, rules, continued = [] }: SceneScenarioAndRange,
): Promise<SceneDryRun> {
  const { scenario, algorithm } = run;
  const scene: LessonScene = {
    title: '',
    scenario: given,
    ...(from && { from }),
    ...(until && { until }),
    ...(rules && { rules }),
  };
  const dryRun = startSceneDryRun({ scene, scenario, algorithm, continued }, run);
  await runInTimeSlices(() => dryRun.advance());
  return dryRun;
}

/** Simulates a lesson scene. Returns validation errors if its scenario cannot be run. */
export async function simulateLessonScenePreview(
  range: SceneScenarioAndRange,
): Promise<LessonScenePreview | readonly Problem[]> {
  const loaded = await createLessonSceneSession(range.scenario);
  if (!loaded.ok) return loaded.problems;
  const run = loaded.value;
  const dryRun = await locateScene(run, range);
  if (dryRun.from === null) {
    const why = dryRun.missing?.why ?? '';
    return [{ path: 'from', problem: why, hint: '' }];
  }
  const lookaheadEndUs = dryRun.from.us + LOOKAHEAD_US;
  await runInTimeSlices(
    () =>
      hasLeader(run, dryRun.from) ||
      run.computeTo(lookaheadEndUs, SLICE_EVENTS) ||
      run.ended !== null,
  );
  const { from: start, until: end, missing } = dryRun;
  const { continued = [] } = range;
  return { scenario: run.scenario, run, continued, from: start, until: end, missing };
}
