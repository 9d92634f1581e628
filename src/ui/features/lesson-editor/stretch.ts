/**
 * Which stretch of a run is worth a scene: from just before the first thing that is done to it until what its scenario
 * comes down to, else until all has calmed down.
 */
import type { Moment, Scene } from '../../../lessons';
import type { Fact } from '../../../engine/protocol';
import { firstMet } from '../../../session/conditions';
import type { RunView } from '../../../session/types';
import type { Ahead, Stretch } from './ahead';
import { playAhead } from './ahead';

/** What happens so soon after something belongs to it, us. */
const TOGETHER_US = 2_000_000;
/** So much is seen of what comes of the last thing, us. */
const AFTER_US = 100_000;
/** So long before the first fault one sees how things stood, us. */
const BEFORE_US = 100_000;
/** A run in which nothing happens is watched for so long, us. */
const CALM_US = 1_000_000;

const STORY: ReadonlySet<Fact['fact']> = new Set<Fact['fact']>([
  ...(['command', 'seated', 'unseated', 'crashed', 'up', 'paused', 'resumed', 'links'] as const),
]);

/** Where a scene opens whose run was taken from its start: nobody waits for the first fault. Null: at the start. */
function openingOf({ commands }: Pick<RunView, 'commands'>): Moment | null {
  const firstUs = Math.min(...commands.map(({ us }) => us));
  const beforeUs = firstUs - BEFORE_US;
  return Number.isFinite(firstUs) && beforeUs > 0 ? { atMs: Math.floor(beforeUs / 1000) } : null;
}

/** The stretch of a run that is taken whole. `run`: not begun. */
export async function stretchOf(
  scenario: Scene['scenario'],
  run: Pick<RunView, 'commands' | 'scenario'>,
): Promise<Pick<Scene, 'from' | 'until'>> {
  const from = openingOf(run);
  const { point } = run.scenario;
  if (point === undefined) return withEnd({ scenario, ...(from && { from }) });
  const { say: _say, ...condition } = point;
  if (from === null) return { until: condition };
  if (condition.nth === undefined) return { from, until: condition };
  // Counted from another place it would be another event.
  const ahead = await playAhead({ scenario, until: condition });
  return 'run' in ahead && ahead.until
    ? { from, until: { atMs: ahead.until.us / 1000 } }
    : { from };
}

/** The stretch from where it opens to an end that fits its run. */
export async function withEnd({ scenario, from }: Stretch): Promise<Pick<Scene, 'from' | 'until'>> {
  const ahead = await playAhead({ scenario, ...(from && { from }) });
  const until = 'run' in ahead ? endingOf(ahead) : null;
  return { ...(from && { from }), ...(until && { until }) };
}

/** Null: the end of the run, or of the time that a scene has. */
function endingOf({ scenario, run, from }: Ahead): Moment | null {
  const { point, untilMs } = scenario;
  if (point !== undefined) {
    const { say: _say, ...condition } = point;
    const met = firstMet(run, [condition], from.event, run.trace.length);
    if (met !== null) {
      // Counted from another place it would be another event.
      const isSame = condition.nth === undefined || from.event === 0;
      return isSame ? condition : { atMs: run.trace.timeUs(met.event) / 1000 };
    }
  }
  if (untilMs !== undefined && untilMs * 1000 <= run.frontier.us) return null;
  let lastUs = from.us;
  for (const { fact, event, us } of run.facts) {
    if (event < from.event || !STORY.has(fact)) continue;
    if (fact === 'command' || us - lastUs <= TOGETHER_US) lastUs = us;
  }
  const endUs = lastUs + (lastUs === from.us ? CALM_US : AFTER_US);
  return { atMs: Math.ceil(Math.min(endUs, run.frontier.us) / 1000) };
}
