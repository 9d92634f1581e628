/** Helpers for declaring workload parameters and reading their values. */
import type { OtherNode, ParamSpec, Micros } from '../../engine/protocol';
import type { Given } from '../types';

/** Four hours: the longest duration that a scenario may specify. */
const LONGEST_MS = 14_400_000;

/** Declares a duration in milliseconds. `prefix` is the workload's translation key prefix. */
export function time(prefix: string, name: string, ms: number, source: string): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min: 0.001,
    max: LONGEST_MS,
    source,
    help: `${prefix}.param.${name}`,
  };
}

/** Both bounds are inclusive. */
export function count(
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

export function flag(prefix: string, name: string, value: boolean, source: string): ParamSpec {
  return {
    name,
    unit: 'flag',
    shape: 'flag',
    default: value,
    source,
    help: `${prefix}.param.${name}`,
  };
}

/** The first choice is the default. */
export function choice(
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
export function usOf(given: Given, name: string): Micros {
  return Math.round(Number(given[name]) * 1000);
}

/**
 * Creates nodes of one kind, named with a letter and a number from 1. Returns none if the
 * unvalidated count is invalid.
 */
export function numbered(letter: string, kind: string, value: unknown, max: number): OtherNode[] {
  const many = Number(value);
  const isKnown = Number.isSafeInteger(many) && many >= 0 && many <= max;
  return Array.from({ length: isKnown ? many : 0 }, (_, at) => ({
    id: `${letter}${at + 1}`,
    kind,
  }));
}
