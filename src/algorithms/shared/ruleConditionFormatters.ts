/** Formatters for conditions that the rule tables of Bully and the ring elections share. */
import type { Json, RuleConditionValues } from '../../engine/protocol';
import { formatPseudocodeValue } from '../../sdk/ruleConditionHelpers';
import type { RuleCondition } from '../../sdk/ruleTable';

/**
 * Creates a rule condition from a fixed text and a function that formats the values recorded for
 * it.
 */
export function createRuleCondition(
  text: string,
  format: (values: RuleConditionValues) => string,
): RuleCondition {
  return (values) => ({ text, value: format(values) });
}

/**
 * Creates the displayed condition `name = expected`. The actual value is shown too, unless it would
 * only repeat that text.
 */
export function createEqualsCondition(
  name: string,
  expected: Json,
  format: (value: Json | undefined) => string = formatPseudocodeValue,
): RuleCondition {
  return createRuleCondition(`${name} = ${formatPseudocodeValue(expected)}`, (values) => {
    const actual = format(values[name]);
    return actual === formatPseudocodeValue(expected) ? '' : actual;
  });
}

export const HAS_INITIAL_LEADER_TEXT = 'the scenario sets an initial leader';
export const NO_INITIAL_LEADER_TEXT = 'the scenario has no initial leader';
