/**
 * Fault experiments for the orchestrator on Raft, which show what happens when the monitoring
 * workers themselves fail.
 */
import type { Command, Scenario } from '../../../scenario/types';
import { figures } from '../metrics';
import type { ObservedRun } from '../../../fuzz/observed';
import type { Cell } from '../../../fuzz/coverage/types';

/** Properties that must hold under every fault. */
const SAFE = ['ORC1', 'ORC2', 'ORC3'];

/**
 * Builds a scenario with three workers that monitor one API server each. n1 starts as the leader.
 */
function mending(seed: string, elect: boolean, commands: readonly Command[]): Scenario {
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

function isRotten({ kernel, facts }: ObservedRun): boolean {
  return (figures(kernel.view, facts, kernel.us)['apisUp'] ?? 0) < 3;
}

function cell(rest: Pick<Cell, 'id' | 'what' | 'fault' | 'scenario'>): Cell {
  return {
    ...rest,
    algorithm: 'orchestrator',
    properties: SAFE,
    unbroken: SAFE,
    isSeen: isRotten,
  };
}

export const cells: readonly Cell[] = [
  cell({
    id: 'orchestrator/no-election',
    what: 'A crashed API server stays down, because no node restarts its crashed worker.',
    fault: 'no leader is elected (control: a leader monitors the workers)',
    scenario: (seed, isFaulty) =>
      mending(seed, !isFaulty, [
        { atMs: [1000, 1200], do: 'crash', node: 'n1' },
        { atMs: [1300, 1500], do: 'crash', node: 'a1' },
      ]),
  }),
  cell({
    id: 'orchestrator/majority',
    what: 'API servers stay down, because the remaining worker cannot be elected to restart the other workers.',
    fault: 'two of three workers crash at once (control: one worker crashes)',
    scenario: (seed, isFaulty) =>
      mending(seed, true, [
        { atMs: [1000, 1200], do: 'crash', node: isFaulty ? ['n1', 'n2'] : ['n1'] },
        { atMs: 1300, do: 'crash', node: ['a1', 'a2', 'a3'] },
      ]),
  }),
];
