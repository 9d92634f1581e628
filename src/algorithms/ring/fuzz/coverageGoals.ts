/**
 * Ring election behaviors that random fuzzing rarely reaches, each with a scenario that triggers
 * it.
 */
import type { AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import type { Scenario } from '../../../scenario/types';

/** A scenario in which a PING from n1 reaches n3 only after n3 has started following n4. */
function createLatePingScenario(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'ring',
    nodes: 4,
    seed,
    initial: { leader: 'n3' },
    untilMs: 1500,
    network: { delayMs: [5, 15], links: { 'n1>n3': { delayMs: 400 } } },
    commands: [{ atMs: [990, 999], do: 'timeout', node: 'n4' }],
  };
}

export const coverageGoals: AlgorithmCoverageGoals = {
  scenarioOverrides: { 'rule:PI3': createLatePingScenario },
};
