/** Reads and switches the conventions in which books differ, such as who receives COORDINATOR. */
import type { Json } from '../../engine/protocol';
import type { Convention, ConventionValues, Scenario } from '../types';

/** Returns the selected option of each convention. */
export function getConventionValues(
  scenario: Scenario,
  conventions: readonly Convention[],
): ConventionValues {
  return Object.fromEntries(
    conventions.flatMap(({ id, storedIn, options }) => {
      const stored: { readonly [id: string]: Json | undefined } = scenario[storedIn] ?? {};
      const option = options.find(({ value }) => value === stored[id]) ?? options[0];
      return option === undefined ? [] : [[id, option.value]];
    }),
  );
}

/**
 * Returns the scenario with one convention switched to `value`, which must be one of its options.
 * If this changes the run, the highlight is dropped, because it describes the original run.
 */
export function applyConvention(
  scenario: Scenario,
  convention: Convention,
  value: string | boolean,
): Scenario {
  const { id, storedIn, options } = convention;
  if (getConventionValues(scenario, [convention])[id] === value) return scenario;
  const { [storedIn]: stored = {}, point, ...rest } = scenario;
  const entries = Object.entries(stored).filter(([key]) => key !== id);
  if (value !== options[0]?.value) entries.push([id, value]);
  return {
    ...rest,
    ...(entries.length > 0 && { [storedIn]: Object.fromEntries(entries) }),
    ...(point && storedIn === 'counting' && { point }),
  };
}

/** Returns the options in which a new exercise differs from the defaults. */
export const getRecommendedValues = (conventions: readonly Convention[]): ConventionValues =>
  Object.fromEntries(
    conventions.flatMap(({ id, recommended }) =>
      recommended === undefined ? [] : [[id, recommended]],
    ),
  );
