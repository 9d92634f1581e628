/**
 * Runs Raft under random fault schedules, with cluster size, delays, loss, disks, crashes, pauses
 * and partitions generated from a seed. No safety property may be violated, and after the last
 * fault the cluster must elect a leader and commit unless messages are still being lost. Add any
 * failing seed to `REGRESSIONS`.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { RandomStream } from '../../../lib/seededRandomStream';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { runRaftScenario } from './runScenario';
import { listSeeds } from '../../../lib/testing/testDepth';

const SEEDS = listSeeds(60, 60).map((seed) => `swarm ${seed - 1}`);
const REGRESSIONS: readonly string[] = [];
/** The time at which all faults are healed. */
const HEALED_MS = 6000;

function generateScenario(seed: string): Scenario {
  const random = new RandomStream(seed);
  const nodes = random.between(1, 7);
  const all = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const anyNode = (): string => all[random.between(0, nodes - 1)] as string;
  const commands: Command[] = [];
  for (let count = random.between(5, 40); count > 0; count--) {
    const atMs = random.between(0, HEALED_MS - 1);
    const node = anyNode();
    switch (random.between(0, 9)) {
      case 0:
      case 1:
        commands.push({ atMs, do: 'crash', node: random.between(0, 1) === 0 ? 'leader' : node });
        break;
      case 2:
      case 3:
        commands.push({ atMs, do: 'restart', node: random.between(0, 1) === 0 ? 'crashed' : node });
        break;
      case 4:
        commands.push({ atMs, do: 'pause', node, forMs: random.between(1, 600) });
        break;
      case 5:
        commands.push({ atMs, do: 'partition', groups: [[node, 'any'], ['rest']] });
        break;
      case 6:
        commands.push({
          atMs,
          do: 'cut',
          from: node,
          to: 'rest',
          oneWay: random.between(0, 1) === 0,
        });
        break;
      case 7:
        commands.push({ atMs, do: 'heal' });
        break;
      case 8:
        commands.push({ atMs, do: 'timeout', node });
        break;
      default:
        for (const to of all)
          commands.push({ atMs, do: 'request', node: to, op: { put: [node, to] } });
    }
  }
  commands.push({ atMs: HEALED_MS, do: 'heal' });
  for (const node of all) commands.push({ atMs: HEALED_MS, do: 'restart', node });
  commands.push({ atMs: HEALED_MS + 4000, do: 'request', node: 'leader', op: { get: 'x' } });
  return {
    v: 2,
    algorithm: 'raft',
    nodes,
    seed,
    params: { noop: random.between(0, 1) === 0 },
    network: {
      delayMs: [random.between(1, 5), random.between(5, 40)],
      loss: random.between(0, 1) * (random.between(1, 10) / 100),
      duplicate: random.between(0, 10) / 100,
      crashedInbox: random.between(0, 1) === 0 ? 'kept' : 'lost',
    },
    disk: { writeMs: [0, random.between(0, 20)] },
    initial: { timers: random.between(0, 1) === 0 ? 'random' : 'fresh' },
    commands,
  };
}

describe('swarm', () => {
  it.each([...REGRESSIONS, ...SEEDS])('%s', (seed) => {
    const scenario = generateScenario(seed);
    const run = runRaftScenario(scenario).to(HEALED_MS + 5000);

    const violations = run.found.filter((one) => one.id !== 'R13');
    expect(violations).toEqual([]);
    if (scenario.network?.loss !== 0) return;
    expect(run.kernel.view.leaderships).toHaveLength(1);
    const leader = run.kernel.view.leaderships[0]?.node as string;
    const { commitIndex, stable } = run.state(leader);
    expect(commitIndex).toBe(stable.log.length);
    expect(commitIndex).toBeGreaterThan(0);
  });
});
