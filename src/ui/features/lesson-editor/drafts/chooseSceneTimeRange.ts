/**
 * Chooses the time range of a lesson scene. It starts just before the first command, and ends at
 * the scenario's most important moment or once the cluster is stable.
 */
import type { SceneBoundary, LessonScene } from '../../../../lessons';
import { toSceneBoundary } from '../../../../lessons/sceneBoundaries';
import type { Fact } from '../../../../engine/protocol';
import { findFirstMatchingEvent } from '../../../../session/goals/findMatchingEvents';
import type { RunView } from '../../../../session/types';
import type { LessonScenePreview, SceneScenarioAndRange } from './simulateScenePreview';
import { simulateLessonScenePreview } from './simulateScenePreview';

/** An event within this time of the previous event is treated as related to it. */
const RELATED_EVENT_GAP_US = 2_000_000;
/** How long a lesson scene continues after its last notable event. */
const LEAD_OUT_US = 100_000;
/** A lesson scene starts this long before the first fault, to show the state before the fault. */
const LEAD_IN_US = 100_000;
/** The duration of a lesson scene in which nothing notable happens. */
const IDLE_DURATION_US = 1_000_000;

const NOTABLE_FACTS: ReadonlySet<Fact['fact']> = new Set<Fact['fact']>([
  ...(['command', 'seated', 'unseated', 'crashed', 'up', 'paused', 'resumed', 'links'] as const),
]);

/**
 * Returns a start time that skips the wait before the first fault. Null means the start of the run.
 */
function chooseStart({ commands }: Pick<RunView, 'commands'>): SceneBoundary | null {
  const firstUs = Math.min(...commands.map(({ us }) => us));
  const beforeUs = firstUs - LEAD_IN_US;
  return Number.isFinite(firstUs) && beforeUs > 0 ? { atMs: Math.floor(beforeUs / 1000) } : null;
}

/**
 * Chooses the start and end of a lesson scene made from a whole run. `run` must not have started.
 */
export async function chooseSceneTimeRange(
  scenario: LessonScene['scenario'],
  run: Pick<RunView, 'commands' | 'scenario'>,
): Promise<Pick<LessonScene, 'from' | 'until'>> {
  const from = chooseStart(run);
  const { point } = run.scenario;
  if (point === undefined)
    return chooseSceneTimeRangeFromStart({ scenario, ...(from && { from }) });
  const { say: _say, steps: _steps, ...condition } = point;
  if (from === null) return { until: condition };
  if (condition.nth === undefined) return { from, until: condition };
  // Convert the end condition to a position, because "the nth occurrence" would match a
  // different event if the lesson scene starts later.
  const preview = await simulateLessonScenePreview({ scenario, until: condition });
  return 'run' in preview && preview.until
    ? { from, until: toSceneBoundary(preview.run, preview.from, preview.until) }
    : { from };
}

/** Chooses a suitable end for a lesson scene whose start is given. */
export async function chooseSceneTimeRangeFromStart({
  scenario,
  from,
}: SceneScenarioAndRange): Promise<Pick<LessonScene, 'from' | 'until'>> {
  const preview = await simulateLessonScenePreview({ scenario, ...(from && { from }) });
  const until = 'run' in preview ? chooseEnd(preview) : null;
  return { ...(from && { from }), ...(until && { until }) };
}

/**
 * Returns a suitable end for a lesson scene. Null means that the scene lasts until the run ends or
 * the default time limit is reached.
 */
function chooseEnd({ scenario, run, from }: LessonScenePreview): SceneBoundary | null {
  const { point, untilMs } = scenario;
  if (point !== undefined) {
    const { say: _say, steps: _steps, ...condition } = point;
    const met = findFirstMatchingEvent(run, [condition], from.event, run.trace.length);
    if (met !== null) {
      // "The nth occurrence" would match a different event if the lesson scene starts later, so its
      // position is used in that case.
      const isSame = condition.nth === undefined || from.event === 0;
      const end = { event: met.event + 1, us: run.trace.timeUs(met.event) };
      return isSame ? condition : toSceneBoundary(run, from, end);
    }
  }
  if (untilMs !== undefined && untilMs * 1000 <= run.frontier.us) return null;
  let lastUs = from.us;
  for (const { fact, event, us } of run.facts) {
    if (event < from.event || !NOTABLE_FACTS.has(fact)) continue;
    if (fact === 'command' || us - lastUs <= RELATED_EVENT_GAP_US) lastUs = us;
  }
  const endUs = lastUs + (lastUs === from.us ? IDLE_DURATION_US : LEAD_OUT_US);
  return { atMs: Math.ceil(Math.min(endUs, run.frontier.us) / 1000) };
}
