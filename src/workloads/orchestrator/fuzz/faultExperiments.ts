/**
 * Fault experiments for the orchestrator on Raft, which show what happens when the monitoring
 * workers themselves fail.
 */
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { computeMetrics } from '../metrics';
import type { PropertyCheckedRun } from '../../../fuzz/propertyCheckedRun';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';

/** Properties that must hold under every fault. */
const SAFETY_PROPERTIES = ['ORC1', 'ORC2', 'ORC3'];

/**
 * Builds a scenario with three workers that monitor one API server each. n1 starts as the leader.
 */
function createScenario(seed: string, elect: boolean, commands: readonly Command[]): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed,
    commands,
    untilMs: 6000,
    initial: { leader: 'n1' },
    workload: { kind: 'orchestrator', apis: 3, elect },
  };
}

function endsWithApiDown({ kernel, facts }: PropertyCheckedRun): boolean {
  return (computeMetrics(kernel.view, facts, kernel.us)['apisUp'] ?? 0) < 3;
}

export const faultExperiments = defineFaultExperiments('orchestrator', SAFETY_PROPERTIES, {
  'no-election': {
    what: 'A crashed API server stays down, because no node restarts its crashed worker.',
    fault: 'no leader is elected (control: a leader monitors the workers)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, !isFaulty, [
        { atMs: [1000, 1200], do: 'crash', node: 'n1' },
        { atMs: [1300, 1500], do: 'crash', node: 'a1' },
      ]),
    showsEffect: endsWithApiDown,
  },
  majority: {
    what: 'API servers stay down, because the remaining worker cannot be elected to restart the other workers.',
    fault: 'two of three workers crash at once (control: one worker crashes)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, true, [
        { atMs: [1000, 1200], do: 'crash', node: isFaulty ? ['n1', 'n2'] : ['n1'] },
        { atMs: 1300, do: 'crash', node: ['a1', 'a2', 'a3'] },
      ]),
    showsEffect: endsWithApiDown,
  },
});
