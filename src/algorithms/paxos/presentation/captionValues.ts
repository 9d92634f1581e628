/** Extracts the values that fill the `{{placeholders}}` in Paxos captions. */
import type { Step, RuleConditionValues } from '../../../engine/protocol';
import { isWaitingForDisk } from '../../../sdk/ruleConditionHelpers';
import type { RuleCaptionContext } from '../../../sdk/ruleTable';
import { getMajoritySize } from '../../shared/quorum';

/**
 * Returns the values that any Paxos caption may use: the message's fields and sender, the majority
 * size, and whether the node is waiting for a disk write.
 */
export function getPaxosCaptionValues({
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
