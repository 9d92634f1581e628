/** Conditions of the Paxos rule tables whose values need their own format. */
import type { Json, Step, Values } from '../../../engine/protocol';
import { shown } from '../../../sdk/conditions';
import type { Condition } from '../../../sdk/ruleTable';

export function defineCondition(
  text: string,
  format: (values: Values, step: Step) => string,
): Condition {
  return (values, step) => ({ text, value: format(values, step) });
}

/** A condition such as `role = leader`, which shows the actual value only if it differs. */
export function defineEquality(name: string, expected: string): Condition {
  return defineCondition(`${name} = ${expected}`, (values) =>
    values[name] === expected ? '' : shown(values[name]),
  );
}

export const NACK_IS_OFF = defineCondition('nack is off', () => '');

export const formatNack = (nack: Json | undefined): string =>
  `nack is ${nack === true ? 'on' : 'off'}`;
