/** Runs of the toy algorithm with a mix of faults, for kernel tests. */
import { Kernel } from '../kernel';
import type { CommandAction, Fact, Step } from '../protocol';
import type { CommandSpec, RunSpec } from '../types/runSpec';
import { Trace } from '../packedTrace';
import { createTestRunSpec } from './clusterDriver';
import { toyAlgorithm } from './toyAlgorithm';

/** Creates command specs with fixed times. */
export function createTimedCommands(
  list: readonly (CommandAction & { atMs: number; after?: number })[],
): CommandSpec[] {
  return list.map((command, index) => ({
    command,
    atLoUs: command.atMs * 1000,
    atHiUs: command.atMs * 1000,
    after: command.after ?? 0,
    key: String(index),
  }));
}

/** Five toy nodes on a lossy network, with a crash, a partition and a pause. */
export function createFaultyToySpec(overrides: Partial<RunSpec> = {}): RunSpec {
  return {
    ...createTestRunSpec(toyAlgorithm, { nodes: 5, seed: '7', timers: true }),
    link: {
      delay: { dist: 'uniform', loUs: 5000, hiUs: 15000 },
      loss: 0.02,
      duplicate: 0.05,
      fifo: false,
    },
    untilUs: 2_000_000,
    commands: createTimedCommands([
      { atMs: 400, do: 'crash', node: 'leader' },
      { atMs: 700, do: 'partition', groups: [['n1', 'any'], ['rest']] },
      { atMs: 1000, do: 'heal' },
      { atMs: 1100, do: 'restart', node: 'crashed' },
      { atMs: 1200, do: 'pause', node: 'leader', forMs: 150 },
    ]),
    ...overrides,
  };
}

/** Runs a spec to its end and returns what the observer recorded. */
export function runKernelToEnd(
  runSpec: RunSpec,
  isObserved = true,
): { kernel: Kernel; facts: Fact[]; steps: Step[]; trace: Trace } {
  const kernel = new Kernel(runSpec);
  const facts: Fact[] = [];
  const steps: Step[] = [];
  const trace = new Trace(runSpec.actors.map((actor) => actor.id));
  if (isObserved) kernel.observe({ trace, facts, onStep: (step) => steps.push(step) });
  while (kernel.step());
  return { kernel, facts, steps, trace };
}
