/** The choices that the counterexample search offers, and their defaults. */
import { getPropertyCategory } from '../../properties/propertyCategory';
import { isPropertyCheckedPerRun } from '../../properties/propertyMonitor';
import { NO_OP_CHECKER } from '../../properties/conditionalProperties';
import type { Property } from '../../properties/types';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { DEFAULT_SEED } from '../../scenario/defaultSettings';
import { buildCheckerRunInfo } from '../../session/replay/runRecorder';
import { RECOVERY_PROPERTY, isRecoveryRequired } from './recoveryCheck';
import { SEARCH_FAULTS } from './searchFaults';
import { DEFAULT_SEARCH_RUNS } from './searchLimits';
import type { SearchOptions, SearchTarget } from './types';

export const ANY_PROPERTY = 'any';
export const MAX_SEARCH_RUNS = 1_000_000;

export type SearchableProperty = Pick<Property, 'id' | 'claim' | 'liveness' | 'isInternal'>;

/** Lists the properties that apply to the scenario's variant and settings, then the recovery check. */
export function listSearchableProperties(target: SearchTarget): readonly SearchableProperty[] {
  const spec = buildRunSpec(target.scenario, target.algorithm);
  const run = buildCheckerRunInfo(spec);
  const applicable = target.properties
    .filter((one) => isPropertyCheckedPerRun(one) && getPropertyCategory(one) !== 'simulator')
    .filter((one) => one.start(run) !== NO_OP_CHECKER);
  return isRecoveryRequired(spec) ? [...applicable, RECOVERY_PROPERTY] : applicable;
}

/** Fills in the defaults. Throws a `RangeError` that names the valid values if an option is invalid. */
export function resolveSearchOptions(
  target: SearchTarget,
  options: SearchOptions,
): Required<SearchOptions> {
  const {
    property = target.bug?.property ?? ANY_PROPERTY,
    faults = SEARCH_FAULTS,
    runs = DEFAULT_SEARCH_RUNS,
    seed = target.scenario.seed ?? DEFAULT_SEED,
  } = options;
  const ids = [ANY_PROPERTY, ...listSearchableProperties(target).map(({ id }) => id)];
  if (!ids.includes(property)) {
    throw new RangeError(`This scenario has no property '${property}'. Use ${ids.join(', ')}.`);
  }
  const unknown = faults.find((fault) => !SEARCH_FAULTS.includes(fault));
  if (unknown !== undefined) {
    throw new RangeError(`Unknown fault '${unknown}'. Use ${SEARCH_FAULTS.join(', ')}.`);
  }
  if (!Number.isInteger(runs) || runs < 1 || runs > MAX_SEARCH_RUNS) {
    throw new RangeError(`The number of runs must be an integer from 1 to ${MAX_SEARCH_RUNS}.`);
  }
  return { property, faults: SEARCH_FAULTS.filter((fault) => faults.includes(fault)), runs, seed };
}
