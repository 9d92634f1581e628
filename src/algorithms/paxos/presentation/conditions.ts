/** Conditions of the Paxos rule tables whose values need their own format. */
import type { Json, Step, ConditionValues } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/conditions';
import type { RuleCondition } from '../../../sdk/ruleTable';

export function defineCondition(
  text: string,
  format: (values: ConditionValues, step: Step) => string,
): RuleCondition {
  return (values, step) => ({ text, value: format(values, step) });
}

/** A condition such as `role = leader`, which shows the actual value only if it differs. */
export function defineEquality(name: string, expected: string): RuleCondition {
  return defineCondition(`${name} = ${expected}`, (values) =>
    values[name] === expected ? '' : formatPseudocodeValue(values[name]),
  );
}

export const NACK_IS_OFF = defineCondition('nack is off', () => '');

export const formatNack = (nack: Json | undefined): string =>
  `nack is ${nack === true ? 'on' : 'off'}`;
