/** The kernel's throughput relative to the reference loop, and the cost per event as the cluster grows. */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { Kernel } from '../src/engine/kernel';
import type { RunSpec } from '../src/engine/types/runSpec';
import { createTestRunSpec } from '../src/engine/testing/clusterDriver';
import { Trace } from '../src/engine/packedTrace';
import { measureNsPerEvent } from './measure';
import type { Bench, BenchResult } from './types';

/** The same settings as the reference loop: delays of 10 to 15 ms, timeouts of 100 to 200 ms, heartbeats every 50 ms. */
function createSpec(nodes: number): RunSpec {
  const base = createTestRunSpec(raft, {
    nodes,
    timers: true,
    params: { electionTimeoutMs: [100, 200], heartbeatMs: 50 },
  });
  const delay = { dist: 'uniform', loUs: 10_000, hiUs: 15_000 } as const;
  return { ...base, link: { ...base.link, delay } };
}

function runEvents(nodes: number, events: number, isTraced: boolean): number {
  const runSpec = createSpec(nodes);
  const kernel = new Kernel(runSpec);
  if (isTraced) {
    const trace = new Trace(runSpec.actors.map((actor) => actor.id));
    kernel.observe({ trace, facts: [], onStep: null });
  }
  while (kernel.events < events && kernel.step());
  if (kernel.view.leaderships.length !== 1)
    throw new Error(`no leader after ${kernel.events} events`);
  return kernel.events;
}

export const bench: Bench = {
  name: 'engine',
  run: () => {
    const measure = (nodes: number, isTraced: boolean): number =>
      measureNsPerEvent(() => runEvents(nodes, 300_000, isTraced));
    const untraced = measure(5, false);
    const traced = measure(5, true);
    return [
      { id: 'engine/raft-5/untraced', value: untraced, unit: 'ns/event', atMost: 12 },
      { id: 'engine/raft-5/cost', value: traced, unit: 'ns/event', atMost: 14 },
      ...[10, 25, 50].map((nodes): BenchResult => ({
        id: `engine/raft-${nodes}/times-5-nodes`,
        value: measure(nodes, true) / traced,
        unit: 'ratio',
        atMost: 3,
      })),
    ];
  },
};
