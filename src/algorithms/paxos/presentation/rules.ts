/** The conditions and caption values that the variants' rule tables share. */
import type { Json, RuleConditionValues, Step } from '../../../engine/protocol';
import { formatPseudocodeValue, isWaitingForDisk } from '../../../sdk/ruleConditionHelpers';
import type { RuleCaptionContext, RuleCondition } from '../../../sdk/ruleTable';
import { getMajoritySize } from '../../shared/quorum';

export const DESIGN_CHOICE = 'Conclave design choice; not specified in the paper';

export function defineCondition(
  text: string,
  format: (values: RuleConditionValues, step: Step) => string,
): RuleCondition {
  return (values, step) => ({ text, value: format(values, step) });
}

/**
 * Creates a displayed condition such as `role = leader`. The actual value is shown only if it
 * differs from `expected`.
 */
export function defineEquality(name: string, expected: string): RuleCondition {
  return defineCondition(`${name} = ${expected}`, (values) =>
    values[name] === expected ? '' : formatPseudocodeValue(values[name]),
  );
}

export const NACK_IS_OFF = defineCondition('nack is off', () => '');

export const formatNackSetting = (nack: Json | undefined): string =>
  `nack is ${nack === true ? 'on' : 'off'}`;

/**
 * Returns the values that any Paxos caption may use: the message's fields and sender, the majority
 * size, and whether the node is waiting for a disk write.
 */
export function getCaptionValues({
  step,
  message,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  return {
    ...(message as RuleConditionValues),
    // A proposer is also an acceptor, so it can receive a message from itself.
    from: step.from === step.node ? 'itself' : step.from,
    needed: getMajoritySize(step.world.candidates.length),
    writes: isWaitingForDisk(step),
  };
}

/** The duration of the timer that the step sets, in milliseconds; null if it does not set that timer. */
export function findTimerDurationMs({ effects }: Step, name: string): number | null {
  for (const effect of effects) {
    if (effect.do === 'setTimer' && effect.name === name) return effect.us / 1000;
  }
  return null;
}
