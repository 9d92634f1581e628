/** Placeholder values that the captions of all Paxos variants read from a step. */
import type { Step, RuleConditionValues } from '../../../engine/protocol';
import { isWaitingForDisk } from '../../../sdk/ruleConditionHelpers';
import type { RuleCaptionContext } from '../../../sdk/ruleTable';
import { getMajoritySize } from '../../shared/quorum';

/** The fields of the message, its sender, the size of a majority, and whether the node waits for its disk. */
export function getCommonCaptionValues({
  step,
  message,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  return {
    ...(message as RuleConditionValues),
    // Every node is also its own acceptor.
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
