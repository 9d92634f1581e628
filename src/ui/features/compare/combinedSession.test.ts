/**
 * Tests that compared runs share one playhead and the same faults, and that each stays
 * reproducible.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm, Command } from '../../../engine/protocol';
import { loadProperties } from '../../../properties/registry';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import type { ComparisonSetup } from './applySameFaults';
import { haveAllClustersSettled } from './startComparison';
import { applySameFaultsToComparedRuns } from './applySameFaults';

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };
const CRASH: Command = { atMs: 1000, do: 'crash', node: 'leader' };

const loaded = new Map<string, Algorithm>();

beforeAll(async () => {
  for (const id of ['raft', 'bully', 'zookeeper']) {
    const algorithm = await loadAlgorithm(id);
    await loadProperties(id);
    if (algorithm !== null) loaded.set(id, algorithm);
  }
});

const getAlgorithm = (id: string): Algorithm => loaded.get(id) as Algorithm;

function compare(run: Session, ...ids: readonly string[]): ComparisonSetup {
  const others = ids.map((id) => ({
    scenario: { ...RAFT, algorithm: id },
    algorithm: getAlgorithm(id),
  }));
  const result = applySameFaultsToComparedRuns(run, getAlgorithm('raft'), others);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

const raft = (more: Partial<Scenario> = {}): Session =>
  createSession({ ...RAFT, ...more }, getAlgorithm('raft'));

/** Returns each run's first crash. */
const getFirstCrashes = ({ together }: ComparisonSetup) =>
  together.runs.map(({ facts }) => facts.find(({ fact }) => fact === 'crashed'));

const hasLeaderAt = (run: Session, us: number): boolean =>
  run.leadershipPeriods.some(({ fromUs, toUs }) => fromUs < us && (toUs === null || toUs >= us));

describe('scripted faults', () => {
  it('hit every cluster at the same time, after all have a leader', () => {
    const all = compare(raft({ commands: [CRASH] }), 'bully', 'zookeeper');
    all.together.seekUs(all.ledUs + 1_000_000);
    const [first, ...others] = getFirstCrashes(all);
    expect(first?.us).toBe(all.ledUs + 1_000_000);
    for (const other of others) expect(other?.us).toBe(first?.us);
    for (const run of all.together.runs) expect(hasLeaderAt(run, first?.us ?? 0)).toBe(true);
  });

  it('are shifted only once across repeated comparisons', () => {
    const run = raft({ commands: [CRASH] });
    compare(run, 'zookeeper');
    const { shiftMs } = run.scenario;
    compare(run, 'zookeeper');
    expect(shiftMs).toBeGreaterThan(0);
    expect(run.scenario.shiftMs).toBe(shiftMs);
  });

  it('are dropped for an algorithm that does not support them', () => {
    const block: Command = { atMs: 500, do: 'block', types: ['RequestVote'] };
    const all = compare(raft({ commands: [block, CRASH] }), 'bully');
    expect(all.leftOut).toBe(1);
    expect(all.together.runs.map(({ commands }) => commands.length)).toEqual([2, 1]);
  });
});

describe('a manual command', () => {
  it('issued before the comparison is replayed in the other clusters without changing the run', () => {
    const run = raft();
    run.seekUs(2_000_000);
    const [{ node: leader } = { node: '' }] = run.world.leaderships;
    run.act({ do: 'crash', node: leader });
    run.seekUs(4_000_000);
    const changes = [...run.statusChanges];
    const all = compare(run, 'bully');
    expect(run.statusChanges).toEqual(changes);
    expect(getFirstCrashes(all).map((fact) => fact?.us)).toEqual([2_000_000, 2_000_000]);
    expect(all.together.runs.map(({ playhead }) => playhead.us)).toEqual([4_000_000, 4_000_000]);
  });

  it('applies to all clusters, is undone in all, and is reproducible from each share link', () => {
    const all = compare(raft(), 'bully', 'zookeeper');
    const { together, ledUs } = all;
    const [first, second] = together.runs as [Session, Session];
    together.seekUs(ledUs + 200_000);
    const leaders = together.runs.map(({ world }) => world.leaderships[0]?.node);
    // The command names the second cluster's leader, and must crash the leader of every cluster.
    together.applyToAll(second, { do: 'crash', node: leaders[1] ?? '' });
    together.seekUs(ledUs + 3_000_000);
    const crashedNodes = getFirstCrashes(all).map((fact) => fact?.fact === 'crashed' && fact.node);
    expect(crashedNodes).toEqual(leaders);
    for (const run of together.runs) {
      const { scenario, at } = run.toLink();
      const again = createSession(scenario, getAlgorithm(scenario.algorithm), at?.event);
      expect(again.hashAt()).toBe(at?.hash);
    }
    together.undo();
    expect(together.runs.map(({ world }) => world.leaderships.length)).toEqual([1, 1, 1]);
    expect(together.runs.map(({ playhead }) => playhead.us)).toEqual(
      together.runs.map(() => first.playhead.us),
    );
    expect(together.canUndo, 'no further than the comparison').toBe(false);
  });
});

describe('the playhead', () => {
  it('steps to the earliest next event of any run, and back', () => {
    const { together } = compare(raft(), 'bully');
    together.seekUs(0);
    const times = [together.playhead.us];
    for (let step = 0; step < 60; step++) {
      together.stepForward();
      const [one, other] = together.runs.map(({ playhead }) => playhead.us);
      expect(one).toBe(other);
      times.push(one ?? 0);
    }
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const events = (): number => together.runs.reduce((sum, run) => sum + run.playhead.event, 0);
    const before = events();
    together.stepBack();
    expect(events()).toBe(before - 1);
  });
});

it.each([
  ['a leader is replaced', { do: 'pause', node: 'leader' }],
  ['too few nodes remain', { do: 'crash', node: ['leader', 'follower:1', 'follower:2'] }],
] as const)('settles some time after %s, but not while the fault may be undetected', (_, fault) => {
  const { together, ledUs } = compare(raft(), 'bully');
  together.seekUs(ledUs + 200_000);
  together.act(fault);
  const isSettledAt = (us: number): boolean => {
    together.seekUs(ledUs + us);
    return haveAllClustersSettled(together.runs);
  };
  expect([210_000, 4_000_000].map(isSettledAt)).toEqual([false, true]);
});

describe('an action on the target of an earlier command', () => {
  const initial = { leader: 'n1' };
  const listLastTargets = ({ together }: ComparisonSetup) =>
    together.runs.map(({ commands }) => commands.at(-1)?.outcome?.targets);

  function crashAndRestart(run: Session): void {
    run.seekUs(1_000_000);
    run.act({ do: 'crash', node: 'n1' });
    run.seekUs(3_000_000);
    run.act({ do: 'restart', node: 'n1' });
    run.seekUs(3_100_000);
  }

  it('applies during a comparison', () => {
    const all = compare(raft({ initial }), 'bully');
    crashAndRestart(all.together);
    expect(listLastTargets(all)).toEqual([['n1'], ['n5']]);
  });

  it('is repeated when a comparison starts', () => {
    const run = raft({ initial });
    crashAndRestart(run);
    const all = compare(run, 'bully');
    expect(all.leftOut).toBe(0);
    expect(listLastTargets(all)).toEqual([['n1'], ['n5']]);
  });

  it('finds that command in a cluster that lacks a part of the script', () => {
    const commands: Command[] = [
      { atMs: 500, do: 'block', types: ['RequestVote'] },
      CRASH,
      { atMs: 1100, do: 'crash', node: 'n2' },
    ];
    const all = compare(raft({ initial, commands }), 'bully');
    all.together.seekUs(3_000_000);
    all.together.act({ do: 'restart', node: 'n1' });
    expect(listLastTargets(all)).toEqual([['n1'], ['n5']]);
  });

  it('restores the link that was cut, although only one cluster has kept its leader', () => {
    const all = compare(raft({ initial, params: { preVote: true, checkQuorum: true } }), 'bully');
    const { together } = all;
    together.seekUs(1_000_000);
    together.act({ do: 'cut', from: 'n1', to: 'n5' });
    together.seekUs(5_000_000);
    expect(together.runs.map(({ world }) => world.leaderships.at(-1)?.node)).toEqual(['n1', 'n4']);
    together.act({ do: 'join', from: 'n1', to: 'n5' });
    expect(together.runs[1]?.world.linked('n5', 'n4')).toBe(true);
  });
});
