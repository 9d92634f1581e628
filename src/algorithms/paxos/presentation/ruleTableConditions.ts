/** Conditions of the Paxos rule tables whose values need their own format. */
import type { Json, Step, RuleConditionValues } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition } from '../../../sdk/ruleTable';

export function defineRuleCondition(
  text: string,
  format: (values: RuleConditionValues, step: Step) => string,
): RuleCondition {
  return (values, step) => ({ text, value: format(values, step) });
}

/** A condition such as `role = leader`, which shows the actual value only if it differs. */
export function defineEqualityCondition(name: string, expected: string): RuleCondition {
  return defineRuleCondition(`${name} = ${expected}`, (values) =>
    values[name] === expected ? '' : formatPseudocodeValue(values[name]),
  );
}

export const NACKS_DISABLED_CONDITION = defineRuleCondition('nack is off', () => '');

export const formatNackSetting = (nack: Json | undefined): string =>
  `nack is ${nack === true ? 'on' : 'off'}`;
