/**
 * The engine, algorithm and workload versions recorded in links and files. Each is an integer that
 * increases with every change in behavior.
 */
import type { Algorithm } from '../../engine/protocol';
import type { Scenario, SimulatorVersions } from '../types';
import { ENGINE_VERSION } from '../../engine/types/runSpec';

/** Returns the versions to record in a newly created link or file. */
export function getCurrentVersions(algorithm: Algorithm): SimulatorVersions {
  const { version, workload } = algorithm;
  const made = { engine: ENGINE_VERSION, algorithm: version };
  return workload === undefined ? made : { ...made, workload: workload.version };
}

/**
 * Adds the current simulator versions (`made`) to a scenario for saving in a file or a lesson.
 * Loading removes them again because they are not part of the run.
 */
export function addVersionsToScenario(
  scenario: Scenario,
  made: SimulatorVersions,
): Scenario & { readonly made: SimulatorVersions } {
  return { ...scenario, made };
}

/**
 * True if `made` differs from the current versions, in which case the run may have a different
 * outcome.
 */
export function hasDifferentVersions(made: SimulatorVersions, algorithm: Algorithm): boolean {
  const now = getCurrentVersions(algorithm);
  return (
    made.engine !== now.engine || made.algorithm !== now.algorithm || made.workload !== now.workload
  );
}
