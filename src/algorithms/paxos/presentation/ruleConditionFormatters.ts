/** Helpers that format the conditions shown beside Paxos pseudocode rules. */
import type { Json, Step, RuleConditionValues } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition } from '../../../sdk/ruleTable';

export function defineRuleCondition(
  text: string,
  format: (values: RuleConditionValues, step: Step) => string,
): RuleCondition {
  return (values, step) => ({ text, value: format(values, step) });
}

/**
 * Creates a displayed condition such as `role = leader`. The actual value is shown only if it
 * differs from `expected`.
 */
export function defineEqualityCondition(name: string, expected: string): RuleCondition {
  return defineRuleCondition(`${name} = ${expected}`, (values) =>
    values[name] === expected ? '' : formatPseudocodeValue(values[name]),
  );
}

export const NACKS_DISABLED_CONDITION = defineRuleCondition('nack is off', () => '');

export const formatNackSetting = (nack: Json | undefined): string =>
  `nack is ${nack === true ? 'on' : 'off'}`;
