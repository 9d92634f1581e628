/**
 * Adapts a scenario to another algorithm, so that clusters of different algorithms can be compared
 * under one list of faults.
 */
import type { Algorithm } from '../engine/protocol';
import { refuse } from './problems';
import { validate } from './schema';
import type { Problem, Result, Scenario } from './types';

export interface Fitted {
  readonly scenario: Scenario;
  readonly leftOut: number;
}

/**
 * Removes the commands and top-level settings that the algorithm does not support. `leftOut` counts
 * the removed items.
 */
export function fitted(scenario: Scenario, algorithm: Algorithm, leftOut = 0): Result<Fitted> {
  const checked = validate(scenario, algorithm, 'link');
  if (checked.ok) return { ok: true, value: { scenario: checked.value, leftOut } };
  const unfit = new Set(checked.problems.map(keyOf));
  const { commands = [] } = scenario;
  const kept = commands.filter((_, index) => !unfit.has(`commands[${index}]`));
  const rest = Object.fromEntries(
    Object.entries(scenario).filter(([key]) => !DROPPED.includes(key) || !unfit.has(key)),
  );
  const lost =
    commands.length - kept.length + Object.keys(scenario).length - Object.keys(rest).length;
  if (lost === 0) return refuse(checked.problems);
  return fitted({ ...(rest as unknown as Scenario), commands: kept }, algorithm, leftOut + lost);
}

/** Top-level settings that may be removed from a comparison cluster. */
const DROPPED: readonly string[] = ['clocks', 'initial', 'network', 'disk'];

/** Returns the command (`commands[2]`) or the top-level key that a problem refers to. */
const keyOf = ({ path }: Problem): string => /^commands\[\d+\]|^\w+/.exec(path)?.[0] ?? '';
