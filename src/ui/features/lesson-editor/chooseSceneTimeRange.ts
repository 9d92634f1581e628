/**
 * Chooses a scene's time range: from just before the first command to the scenario's highlight, or
 * else until the run settles.
 */
import type { SceneBoundary, LessonScene } from '../../../lessons';
import type { Fact } from '../../../engine/protocol';
import { findFirstMatchingEvent } from '../../../session/findMatchingEvents';
import type { RunView } from '../../../session/types';
import type { ScenePreview, SceneScenarioAndRange } from './scenePreview';
import { computeScenePreview } from './scenePreview';

/** An event within this time of the previous event is treated as related to it. */
const RELATED_EVENT_GAP_US = 2_000_000;
/** How long the scene continues after the last notable event. */
const LEAD_OUT_US = 100_000;
/** How long before the first fault the scene starts, to show the prior state. */
const LEAD_IN_US = 100_000;
/** Length of a scene in which nothing notable happens. */
const IDLE_DURATION_US = 1_000_000;

const NOTABLE_FACTS: ReadonlySet<Fact['fact']> = new Set<Fact['fact']>([
  ...(['command', 'seated', 'unseated', 'crashed', 'up', 'paused', 'resumed', 'links'] as const),
]);

/**
 * Returns a scene start that skips the wait before the first fault. Null means the start of the
 * run.
 */
function chooseStart({ commands }: Pick<RunView, 'commands'>): SceneBoundary | null {
  const firstUs = Math.min(...commands.map(({ us }) => us));
  const beforeUs = firstUs - LEAD_IN_US;
  return Number.isFinite(firstUs) && beforeUs > 0 ? { atMs: Math.floor(beforeUs / 1000) } : null;
}

/** Chooses the range for a run that is captured in full. `run` must not have started. */
export async function chooseSceneTimeRange(
  scenario: LessonScene['scenario'],
  run: Pick<RunView, 'commands' | 'scenario'>,
): Promise<Pick<LessonScene, 'from' | 'until'>> {
  const from = chooseStart(run);
  const { point } = run.scenario;
  if (point === undefined)
    return chooseSceneTimeRangeFromStart({ scenario, ...(from && { from }) });
  const { say: _say, ...condition } = point;
  if (from === null) return { until: condition };
  if (condition.nth === undefined) return { from, until: condition };
  // An "nth occurrence" condition would match a different event when counted from a later scene
  // start, so convert it to an absolute time.
  const preview = await computeScenePreview({ scenario, until: condition });
  return 'run' in preview && preview.until
    ? { from, until: { atMs: preview.until.us / 1000 } }
    : { from };
}

/** Keeps the given start and picks a suitable end. */
export async function chooseSceneTimeRangeFromStart({
  scenario,
  from,
}: SceneScenarioAndRange): Promise<Pick<LessonScene, 'from' | 'until'>> {
  const preview = await computeScenePreview({ scenario, ...(from && { from }) });
  const until = 'run' in preview ? chooseEnd(preview) : null;
  return { ...(from && { from }), ...(until && { until }) };
}

/**
 * Returns a suitable end for the scene. Null means the end of the run, or the scene's default time
 * limit.
 */
function chooseEnd({ scenario, run, from }: ScenePreview): SceneBoundary | null {
  const { point, untilMs } = scenario;
  if (point !== undefined) {
    const { say: _say, ...condition } = point;
    const met = findFirstMatchingEvent(run, [condition], from.event, run.trace.length);
    if (met !== null) {
      // An "nth occurrence" condition would match a different event when counted from a later scene
      // start, so an absolute time is used in that case.
      const isSame = condition.nth === undefined || from.event === 0;
      return isSame ? condition : { atMs: run.trace.timeUs(met.event) / 1000 };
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
