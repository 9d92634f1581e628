/** Checks whether a run has violated safety by the playhead, for the Overview and for Compare. */
import { getLoadedProperties } from '../properties/registry';
import type { PropertyResult, Violation } from '../properties/types';
import type { RunView } from './types';

/**
 * Returns a safety property that was violated at or before the playhead, whether or not
 * the property's assumptions held.
 */
export function findViolatedProperty(run: RunView): PropertyResult | undefined {
  const { algorithm, playhead } = run;
  const safety = getLoadedProperties(algorithm)
    .filter(({ kind, liveness }) => kind !== 'COUNT' && liveness !== true)
    // A deliberate bug also trips internal checks, which are not announced.
    .filter(({ id }) => algorithm.bug === undefined || id === algorithm.bug.property);
  // Skip results with `describesCurrentState`, because they describe the last simulated event,
  // which can be later than the playhead.
  return run
    .findings()
    .find(
      ({ id, breach, describesCurrentState }) =>
        safety.some((one) => one.id === id && (one.judgesPastEvents ?? !describesCurrentState)) &&
        breach !== null &&
        breach.isStall !== true &&
        breach.event < playhead.event,
    );
}

/** Returns the violation of this safety or liveness property, if the playhead has reached it. */
export function findViolationSoFar(run: RunView, property: string): Violation | null {
  const breach = run.findings().find(({ id }) => id === property)?.breach ?? null;
  const { event, us } = run.playhead;
  return breach !== null && breach.event < event && breach.us <= us ? breach : null;
}
