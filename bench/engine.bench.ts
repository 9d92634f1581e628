/** The kernel's throughput relative to the reference loop, and the cost per event as the cluster grows. */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { Kernel } from '../src/engine/kernel';
import type { RunSpec } from '../src/engine/runSpec';
import { createTestRunSpec } from '../src/engine/testing/clusterDriver';
import { Trace } from '../src/engine/packedTrace';
import { measureBestRate } from './measure';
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
    const measureRate = (nodes: number, isTraced: boolean): number =>
      measureBestRate(() => runEvents(nodes, 400_000, isTraced));
    const results: BenchResult[] = [
      {
        id: 'engine/raft-5/hash',
        value: measureRate(5, false),
        unit: 'events/s',
        goal: { share: 0.15 },
      },
      {
        id: 'engine/raft-5/hash+trace',
        value: measureRate(5, true),
        unit: 'events/s',
        goal: { share: 0.1 },
      },
    ];
    for (const n of [5, 10, 25, 50]) {
      results.push({
        id: `engine/raft-${n}/cost`,
        value: 1e9 / measureRate(n, true),
        unit: 'ns/event',
        growth: { series: 'cost per event', n, atMostTimes: 3 },
      });
    }
    return results;
  },
};
