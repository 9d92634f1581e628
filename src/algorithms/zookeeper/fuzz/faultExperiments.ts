/**
 * Fault experiments for the ZooKeeper recipe: paused or partitioned leaders, slow clocks, loss of
 * the server majority, and a partitioned server that keeps answering its clients.
 */
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';
import { hadSplitBrain, isLeaderlessAtEndOfRun } from '../../../fuzz/coverage/finishedRunQueries';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';

/** Properties that hold under every fault except a disk wipe. */
const SAFETY_PROPERTIES = ['Z1', 'Z2', 'Z3', 'Z5', 'Z6'];

/** Creates a scenario with three candidates and a ZooKeeper service. */
function createScenario(
  seed: string,
  untilMs: number,
  params: NonNullable<Scenario['params']>,
  commands: readonly Command[],
): Scenario {
  return { v: 2, algorithm: 'zookeeper', nodes: 3, seed, commands, untilMs, params };
}

/** Partitions the leader permanently. */
const PARTITION_LEADER: Command = {
  atMs: [1000, 1200],
  do: 'partition',
  groups: [['leader'], ['rest']],
};

/** Delays forwarded writes until the candidates have reconnected to another server. */
export function createDelayedWriteScenario(seed: string): Scenario {
  return createScenario(seed, 3500, { replicas: 3 }, [
    { atMs: 800, do: 'cut', from: ['n1', 'n2', 'n3'], to: 's3' },
    { atMs: 2000, do: 'set', link: { from: 's1', to: 's3', oneWay: true, delayMs: 600 } },
    { atMs: 2000, do: 'set', link: { from: 's2', to: 's3', oneWay: true, delayMs: 600 } },
    { atMs: [2050, 2200], do: 'act', node: ['n1', 'n2', 'n3'], action: 'resign' },
  ]);
}

/**
 * Combines message loss, crashes and partitions so that a server without the longest log is
 * elected.
 */
export function createUnreliableEnsembleScenario(seed: string): Scenario {
  return {
    ...createScenario(seed, 9500, { replicas: 5 }, [
      { atMs: 1000, do: 'crash', node: 'store-leader' },
      { atMs: 2800, do: 'restart', node: 'crashed' },
      { atMs: 3500, do: 'partition', groups: [['store-leader'], ['rest']] },
      { atMs: 5500, do: 'heal' },
      { atMs: 6500, do: 'crash', node: ['s1', 's2', 's3'] },
      { atMs: 8500, do: 'restart', node: ['s1', 's2', 's3'] },
    ]),
    network: { delayMs: [5, 15], loss: 0.1 },
  };
}

/** Servers crash during the ensemble election and then restart. */
export function createElectionCrashScenario(seed: string): Scenario {
  return createScenario(seed, 1500, { replicas: 3 }, [
    { atMs: [10, 190], do: 'crash', node: 's2' },
    { atMs: [225, 250], do: 'crash', node: 's1' },
    { atMs: [225, 250], do: 'crash', node: 's3' },
    { atMs: 600, do: 'restart', node: ['s1', 's2', 's3'] },
  ]);
}

export const faultExperiments = defineFaultExperiments('zookeeper', SAFETY_PROPERTIES, {
  pause: {
    what: 'Split brain occurs because the old leader’s session expires while it is paused.',
    fault: 'the leader pauses for two seconds (control: for one fifth of its session timeout)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 4000, {}, [
        { atMs: [1000, 1500], do: 'pause', node: 'leader', forMs: isFaulty ? 2000 : 120 },
      ]),
    showsEffect: (run) => hadSplitBrain(run),
  },
  stubborn: {
    what: 'Split brain occurs because the partitioned leader keeps acting until its own session timer expires.',
    fault: 'the leader is partitioned (control: with “careful” on)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 4000, { careful: !isFaulty, tickMs: 50 }, [PARTITION_LEADER]),
    showsEffect: (run) => hadSplitBrain(run),
  },
  drift: {
    what: 'Split brain occurs because the partitioned leader’s clock runs too slowly.',
    fault: 'the partitioned leader’s clock runs at half speed (control: at normal speed)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 4000, { tickMs: 50, careful: true }, [
        { atMs: 900, do: 'clock', node: 'leader', ppm: isFaulty ? -500_000 : 0 },
        PARTITION_LEADER,
      ]),
    showsEffect: (run) => hadSplitBrain(run),
  },
  'no-majority': {
    what: 'No candidate is or claims to be the leader, because ZooKeeper needs a majority of its servers.',
    fault: 'two of three servers are down (control: one)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 6000, { replicas: 3 }, [
        { atMs: [1000, 1500], do: 'crash', node: isFaulty ? ['s1', 's2'] : ['s1'] },
      ]),
    showsEffect: (run) => isLeaderlessAtEndOfRun(run),
  },
  /**
   * Forces all candidates onto s1, then partitions s1 from the ensemble and from every candidate
   * except the leader.
   */
  'cut-off-server': {
    what: 'Split brain occurs because the old leader is connected to a partitioned server that still responds.',
    fault:
      'the leader’s server is partitioned from the other servers (control: only from the other candidates)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 5000, { replicas: 3, careful: true }, [
        { atMs: 800, do: 'cut', from: ['n1', 'n2', 'n3'], to: ['s2', 's3'] },
        { atMs: 2000, do: 'join', from: ['n1', 'n2', 'n3'], to: ['s2', 's3'] },
        ...(isFaulty ? [{ atMs: 2000, do: 'cut', from: 's1', to: ['s2', 's3'] } as const] : []),
        { atMs: 2000, do: 'cut', from: ['follower', 'follower'], to: 's1' },
      ]),
    showsEffect: (run) => hadSplitBrain(run),
  },
});
