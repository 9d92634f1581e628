/** Values that the sentences of all Paxos variants read from a step. */
import type { Step, Values } from '../../../engine/protocol';
import { waitsForDisk } from '../../../sdk/conditions';
import type { Told } from '../../../sdk/ruleTable';
import { majority } from '../../shared/quorum';

/** The fields of the message, its sender, the size of a majority, and whether the node waits for its disk. */
export function getCommonValues({ step, message }: Told<unknown, unknown>): Values {
  return {
    ...(message as Values),
    // Every node is also its own acceptor.
    from: step.from === step.node ? 'itself' : step.from,
    needed: majority(step.world.candidates.length),
    writes: waitsForDisk(step),
  };
}

/** The duration of the timer that the step sets, in milliseconds; null if it does not set that timer. */
export function findTimerMs({ effects }: Step, name: string): number | null {
  for (const effect of effects) {
    if (effect.do === 'setTimer' && effect.name === name) return effect.us / 1000;
  }
  return null;
}
