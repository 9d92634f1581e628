/**
 * Checks whether a compared cluster has violated safety by the playhead. An unsafe cluster is never
 * marked as the best.
 */
import { getLoadedProperties } from '../../../properties/registry';
import { getMetricAt } from '../../../session/runMetrics';
import type { RunView } from '../../../session/types';

/** True while two leaders can both make operations take effect. A stale Raft leader cannot. */
export function hasTwoEffectiveLeaders({ algorithm, world }: RunView): boolean {
  return algorithm.leadershipRule === 'component' && world.leaderships.length > 1;
}

/** The ID of a safety property violated by the playhead, whether or not its assumptions held. */
export function findViolatedProperty(run: RunView): string | undefined {
  const { algorithm, playhead } = run;
  const safety = getLoadedProperties(algorithm.id, algorithm.workload?.id)
    .filter(({ kind, liveness }) => kind !== 'COUNT' && liveness !== true)
    .map(({ id }) => id);
  // Ignore results with `describesCurrentState` set, because they describe the end of the computed run, which can
  // be after the playhead.
  return run
    .findings()
    .find(
      ({ id, breach, describesCurrentState }) =>
        safety.includes(id) &&
        breach !== null &&
        describesCurrentState !== true &&
        breach.event < playhead.event,
    )?.id;
}

export function hasViolatedSafety(run: RunView): boolean {
  return (
    hasTwoEffectiveLeaders(run) ||
    (getMetricAt(run, 'splitAuthorityMs', run.playhead) ?? 0) > 0 ||
    findViolatedProperty(run) !== undefined
  );
}
