/**
 * Fault experiments for the payments workload on Raft, judged by the charges that the bank makes. A
 * server is busy with a payment for 100 ms of every 200 ms, so a randomly timed fault often
 * interrupts one.
 */
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { computeMetrics } from '../metrics';
import type { PropertyCheckedRun } from '../../../fuzz/propertyCheckedRun';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';

/** Properties that must hold under every fault. */
const SAFETY_PROPERTIES = ['PAY1', 'PAY2', 'PAY3', 'PAY5', 'PAY6'];

type WorkloadConfig = NonNullable<Scenario['workload']>;

/**
 * Builds a scenario with three servers, n1 as the leader, and one customer whose orders arrive at
 * 210 ms, 410 ms and so on.
 */
function createScenario(
  seed: string,
  workload: Omit<WorkloadConfig, 'kind'>,
  commands: readonly Command[],
): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed,
    commands,
    untilMs: 2500,
    network: { delayMs: 10 },
    initial: { leader: 'n1' },
    workload: { ...workload, kind: 'payments', customers: 1, workMs: 100 },
  };
}

function hasDoubleCharge({ kernel }: PropertyCheckedRun): boolean {
  return (computeMetrics(kernel.view)['doubleCharges'] ?? 0) > 0;
}

/**
 * Pauses the leader for one second, after it has checked that it leads and before it charges the
 * customer.
 */
const PAUSE_LEADER: Command = { atMs: [235, 325], do: 'pause', node: 'n1', forMs: 1000 };

export const faultExperiments = defineFaultExperiments('payments', SAFETY_PROPERTIES, {
  'no-election': {
    what: 'An invoice is charged more than once.',
    fault: 'no leader is elected (control: only the leader processes orders)',
    scenario: (seed, isFaulty) => createScenario(seed, { elect: !isFaulty }, []),
    showsEffect: hasDoubleCharge,
  },
  paused: {
    what: 'An invoice is charged twice, once by the paused leader and once by its successor.',
    fault:
      'the leader pauses while processing an order, without fencing (control: fencing at the bank)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, { fence: isFaulty ? 'none' : 'bank' }, [PAUSE_LEADER]),
    showsEffect: hasDoubleCharge,
  },
  'wrong-door': {
    what: 'An invoice is charged twice even though the database rejects the stale leader.',
    fault: 'only the database checks fencing tokens (control: charges carry idempotency keys)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, { fence: 'database', idempotency: !isFaulty }, [PAUSE_LEADER]),
    showsEffect: hasDoubleCharge,
  },
  'crash-between': {
    what: 'An invoice is charged twice. The second charge has a higher token, so fencing does not stop it.',
    fault: 'the leader crashes between Charge and Mark (control: it crashes before Charge)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, { fence: 'bank' }, [
        { atMs: isFaulty ? [331, 349] : [235, 325], do: 'crash', node: 'n1' },
      ]),
    showsEffect: hasDoubleCharge,
  },
});
