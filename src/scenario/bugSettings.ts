/** Checks that a scenario's settings suit a "What if?" switch, and turns a switch on or off. */
import type { Algorithm, BugDescription } from '../engine/protocol';
import { getParamsWithDefaults } from './buildRunSpec';
import type { Problem, Scenario } from './types';
import { createValidationProblem, formatOrList } from './validation/validationProblems';

/** Returns why the bug does not apply to the scenario's variant or parameters, or null if it does. */
export function findBugConflict(
  scenario: Scenario,
  algorithm: Algorithm,
  { id, variants, params = {} }: BugDescription,
): Problem | null {
  const given = getParamsWithDefaults(scenario, algorithm);
  if (variants !== undefined && !variants.some((name) => name === given['variant'])) {
    return createValidationProblem(
      'bug',
      `The bug "${id}" does not apply to the variant ${JSON.stringify(given['variant'])}.`,
      `Set "params.variant" to ${formatOrList(variants)}, or remove "bug".`,
    );
  }
  const unmet = Object.entries(params).find(([name, value]) => given[name] !== value);
  if (unmet === undefined) return null;
  const setting = `"params.${unmet[0]}" to ${JSON.stringify(unmet[1])}`;
  return createValidationProblem(
    'bug',
    `The bug "${id}" does not apply with these parameters.`,
    `Set ${setting}, or remove "bug".`,
  );
}

/** Returns the scenario with the bug and the parameter values that it needs. Keeps the variant. */
export function switchBugOn(scenario: Scenario, { id, params }: BugDescription): Scenario {
  return { ...scenario, ...(params && { params: { ...scenario.params, ...params } }), bug: id };
}

/** Returns the same scenario for the correct algorithm. */
export function switchBugOff({ bug: _, ...scenario }: Scenario): Scenario {
  return scenario;
}

/**
 * True if the scenarios use the same algorithm and variant, but not the same bug. A comparison gives
 * both exactly the same commands.
 */
export function areBugTwins(a: Scenario, b: Scenario): boolean {
  return (
    a.algorithm === b.algorithm &&
    a.bug !== b.bug &&
    a.params?.['variant'] === b.params?.['variant']
  );
}
