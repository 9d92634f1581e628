/** Finds the violation that the explanation panel is about, simulating further if necessary. */
import { ERROR_PROPERTY, describeViolation, replayScenario } from './judgedRun';
import { RECOVERY_PROPERTY } from './recoveryCheck';
import type { FoundViolation } from './types';
import type { Session } from '../../session/types';

/** A link can open before its violation. The run is then simulated this much further, at most. */
const MAX_EVENTS_AHEAD = 20_000;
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
  const { untilMs = Number.MAX_SAFE_INTEGER / 1000 } = session.scenario;
  for (let ahead = 0, isOver = false; ; ahead += EVENTS_PER_LOOK) {
    const result = session.findings().find(({ id }) => id === property);
    const found = result === undefined ? null : describeViolation(result);
    if (found !== null || isOver || ahead >= MAX_EVENTS_AHEAD) return found;
    isOver = session.computeTo(untilMs * 1000, EVENTS_PER_LOOK);
  }
}
