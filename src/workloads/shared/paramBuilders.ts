/** Helpers for declaring workload parameters and reading their values. */
import type { NonCandidateNode, ParamSpec, Micros, ScenarioParams } from '../../engine/protocol';

/** Four hours: the longest duration that a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;

/** Declares a duration in milliseconds. `prefix` is the workload's translation key prefix. */
export function createDurationParam(
  prefix: string,
  name: string,
  ms: number,
  source: string,
): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    source,
    help: `${prefix}.param.${name}`,
  };
}

/** Declares an integer parameter. Both bounds are inclusive. */
export function createCountParam(
  prefix: string,
  name: string,
  value: number,
  [min, max]: readonly [number, number],
  source: string,
): ParamSpec {
  return {
    name,
    unit: 'count',
    shape: 'number',
    default: value,
    min,
    max,
    source,
    help: `${prefix}.param.${name}`,
  };
}

export function createBooleanParam(
  prefix: string,
  name: string,
  value: boolean,
  source: string,
): ParamSpec {
  return {
    name,
    unit: 'flag',
    shape: 'flag',
    default: value,
    source,
    help: `${prefix}.param.${name}`,
  };
}

/** Declares a parameter with a fixed list of choices. The first choice is the default. */
export function createChoiceParam(
  prefix: string,
  name: string,
  choices: readonly string[],
  source: string,
): ParamSpec {
  return {
    name,
    unit: 'choice',
    shape: 'choice',
    default: choices[0] ?? '',
    choices,
    source,
    help: `${prefix}.param.${name}`,
  };
}

/** Converts a parameter from milliseconds to whole microseconds. */
export function readDurationParamUs(given: ScenarioParams, name: string): Micros {
  return Math.round(Number(given[name]) * 1000);
}

/**
 * Creates nodes of one kind with IDs such as u1, u2 and so on. The count comes from unvalidated
 * input, and an invalid count gives no nodes.
 */
export function createNumberedNodes(
  letter: string,
  kind: string,
  value: unknown,
  max: number,
): NonCandidateNode[] {
  const nodeCount = Number(value);
  const isValidCount = Number.isSafeInteger(nodeCount) && nodeCount >= 0 && nodeCount <= max;
  return Array.from({ length: isValidCount ? nodeCount : 0 }, (_, at) => ({
    id: `${letter}${at + 1}`,
    kind,
  }));
}
