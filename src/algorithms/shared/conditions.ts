/** Formatters for conditions that the rule tables of Bully and the ring elections share. */
import type { Json, Values } from '../../engine/protocol';
import { shown } from '../../sdk/conditions';
import type { Condition } from '../../sdk/ruleTable';

/**
 * Creates a rule condition from a fixed text and a function that formats the values recorded for
 * it.
 */
export function describe(text: string, format: (values: Values) => string): Condition {
  return (values) => ({ text, value: format(values) });
}

/**
 * Creates the condition `name = expected`. The recorded value is shown unless it would only repeat
 * the text.
 */
export function expectValue(
  name: string,
  wanted: Json,
  format: (value: Json | undefined) => string = shown,
): Condition {
  return describe(`${name} = ${shown(wanted)}`, (values) => {
    const actual = format(values[name]);
    return actual === shown(wanted) ? '' : actual;
  });
}

export const HAS_INITIAL_LEADER = 'the scenario sets an initial leader';
export const NO_INITIAL_LEADER = 'the scenario has no initial leader';
