/** Finds the violation that the explanation panel is about, simulating further if necessary. */
import { ERROR_PROPERTY, describeViolation, replayScenario } from './judgedRun';
import { RECOVERY_PROPERTY } from './recoveryCheck';
import type { FoundViolation } from './types';
import type { Session } from '../../session/types';

/** A link can open before its violation. The run is then simulated this much further, at most. */
export const MAX_EVENTS_AHEAD = 20_000;
const EVENTS_PER_LOOK = 200;

/** The search's own checks are not among a run's properties, so they need a replay. */
function findByReplay(session: Session, property: string): FoundViolation | null {
  const scenario = session.toScenario();
  if (scenario.untilMs === undefined) return null;
  const replay = replayScenario(scenario, session.algorithm, { properties: [], recovery: true });
  const found = replay.listViolations().find((one) => one.property === property);
  if (found !== undefined) session.computeTo(found.atMs * 1000, MAX_EVENTS_AHEAD);
  return found ?? null;
}

export function findExplainedViolation(session: Session, property: string): FoundViolation | null {
  if (property === RECOVERY_PROPERTY.id || property === ERROR_PROPERTY)
    return findByReplay(session, property);
  const { untilMs } = session.scenario;
  const lastEvent = session.frontier.event + MAX_EVENTS_AHEAD;
  for (let isOver = false; ;) {
    const result = session.findings().find(({ id }) => id === property);
    const found = result === undefined ? null : describeViolation(result);
    if (found !== null || isOver || session.frontier.event >= lastEvent) return found;
    // A run that goes quiet jumps to the time that was asked for, and the time axis grows with it.
    const goalUs = untilMs === undefined ? 2 * session.frontier.us + 1 : untilMs * 1000;
    const isReached = session.computeTo(goalUs, EVENTS_PER_LOOK);
    isOver = isReached && (untilMs !== undefined || session.ended !== null);
  }
}
