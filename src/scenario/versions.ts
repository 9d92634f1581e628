/**
 * The versions that links and files record: integers that increase with every change of behavior.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario, Versions } from './types';
import { ENGINE_VERSION } from '../engine/spec';

/** What a link made now says. */
export function versionsNow(algorithm: Algorithm): Versions {
  const { version, workload } = algorithm;
  const made = { engine: ENGINE_VERSION, algorithm: version };
  return workload === undefined ? made : { ...made, workload: workload.version };
}

/** A scenario as it is saved in a file or a lesson. Loading takes `made` off again: it is no part of the run. */
export function withVersions(
  scenario: Scenario,
  made: Versions,
): Scenario & { readonly made: Versions } {
  return { ...scenario, made };
}

/** True if a link was made with other versions than these: its run may differ. */
export function otherVersions(made: Versions, algorithm: Algorithm): boolean {
  const now = versionsNow(algorithm);
  return (
    made.engine !== now.engine || made.algorithm !== now.algorithm || made.workload !== now.workload
  );
}
