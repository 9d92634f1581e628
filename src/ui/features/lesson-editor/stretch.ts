/**
 * Chooses a scene's time range: from just before the first command to the scenario's highlight, or
 * else until the run settles.
 */
import type { Moment, Scene } from '../../../lessons';
import type { Fact } from '../../../engine/protocol';
import { firstMet } from '../../../session/conditions';
import type { RunView } from '../../../session/types';
import type { Ahead, Stretch } from './ahead';
import { playAhead } from './ahead';

/** An event within this time of the previous one belongs to the same episode. */
const TOGETHER_US = 2_000_000;
/** How long the scene continues after the last notable event. */
const AFTER_US = 100_000;
/** How long before the first fault the scene starts, to show the prior state. */
const BEFORE_US = 100_000;
/** Length of a scene in which nothing notable happens. */
const CALM_US = 1_000_000;

const STORY: ReadonlySet<Fact['fact']> = new Set<Fact['fact']>([
  ...(['command', 'seated', 'unseated', 'crashed', 'up', 'paused', 'resumed', 'links'] as const),
]);

/** Skips the wait before the first fault. Null means the start of the run. */
function openingOf({ commands }: Pick<RunView, 'commands'>): Moment | null {
  const firstUs = Math.min(...commands.map(({ us }) => us));
  const beforeUs = firstUs - BEFORE_US;
  return Number.isFinite(firstUs) && beforeUs > 0 ? { atMs: Math.floor(beforeUs / 1000) } : null;
}

/** Chooses the range for a run that is captured in full. `run` must not have started. */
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
  // `nth` would select a different event when counted from a later start, so use an absolute time.
  const ahead = await playAhead({ scenario, until: condition });
  return 'run' in ahead && ahead.until
    ? { from, until: { atMs: ahead.until.us / 1000 } }
    : { from };
}

/** Keeps the given start and picks a suitable end. */
export async function withEnd({ scenario, from }: Stretch): Promise<Pick<Scene, 'from' | 'until'>> {
  const ahead = await playAhead({ scenario, ...(from && { from }) });
  const until = 'run' in ahead ? endingOf(ahead) : null;
  return { ...(from && { from }), ...(until && { until }) };
}

/** Null means the end of the run, or the scene's default time limit. */
function endingOf({ scenario, run, from }: Ahead): Moment | null {
  const { point, untilMs } = scenario;
  if (point !== undefined) {
    const { say: _say, ...condition } = point;
    const met = firstMet(run, [condition], from.event, run.trace.length);
    if (met !== null) {
      // `nth` would select a different event when counted from a later start, so use an absolute
      // time then.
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
