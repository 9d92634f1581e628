/**
 * Tests that each kind of dead end is detected with the right remedy, and that there are no false
 * positives.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as paxos } from '../algorithms/paxos/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { algorithm as ring } from '../algorithms/ring/index';
import type { Command, Scenario } from '../scenario/types';
import { deadEnd, TRIES_MANY } from './deadEnd';
import { Recording, scenarioOf } from './testing/record';
import { plainly } from './testing/plainly';
import { say } from './words';

function runOf(commands: readonly Command[], more: Partial<Scenario> = {}): Recording {
  const { untilMs: _until, ...open } = scenarioOf(raft, { commands });
  return new Recording({ ...open, ...more }, raft);
}

const CRASH = (...nodes: string[]): Command => ({ atMs: 1000, do: 'crash', node: nodes });

const words = (run: Recording): string =>
  say(deadEnd(run)?.phrase ?? { key: '' }, plainly(run.algorithm.face.texts.en));

describe("findDeadEnd", () => {
  it("returns null while a leader is established or can still be elected", () => {
    const run = runOf([{ atMs: 1000, do: 'crash', node: 'leader' }]);
    for (const us of [0, 1e5, 9e5, 1e6, 1.1e6, 2e6]) expect(deadEnd(run.goOn(us))).toBeNull();
  });

  it("offers to restart the last crashed node when the majority is lost", () => {
    const run = runOf([CRASH('n5'), CRASH('n2'), CRASH('n4')]).goOn(1.5e6);
    const end = deadEnd(run);
    expect(end).toMatchObject({ wayOn: 'restart', node: 'n4' });
    expect(say(end?.phrase ?? { key: '' }, plainly({}))).toBe(
      'With n2, n4 and n5 down, only 2 of 5 nodes are up. A majority is 3, so no leader can be elected.',
    );
  });

  it("reports that a leader without a majority cannot make progress", () => {
    const rest: Command[] = ['n1', 'n2', 'n3'].map((node) => ({ atMs: 1000, do: 'crash', node }));
    const run = runOf(rest, { initial: { leader: 'n5' } }).goOn(1.01e6);
    expect(words(run)).toBe(
      'Only 2 of 5 nodes are up, but 3 are needed. n5 believes it is still the leader but cannot make progress.',
    );
    expect(deadEnd(run)).toMatchObject({ wayOn: 'restart', node: 'n3' });
    const cut = runOf(
      [{ atMs: 1000, do: 'partition', groups: [['n1'], ['n2'], ['n3'], ['n4', 'n5']] }],
      {
        initial: { leader: 'n5' },
      },
    ).goOn(1.01e6);
    expect(words(cut)).toBe(
      'No side of the partition has a majority (3 of 5 nodes). n5 believes it is still the leader but cannot make progress.',
    );
    expect(deadEnd(cut)).toMatchObject({ wayOn: 'heal' });
  });

  it("names the crashed node that breaks a ring and offers to restart it", () => {
    const scenario = { v: 2, algorithm: 'ring', nodes: 5, seed: '7', commands: [CRASH('leader')] };
    const run = new Recording(scenario as Scenario, ring).goOn(6e6);
    expect(words(run)).toBe(
      'The ring is broken at n5, so no election can finish until that node restarts.',
    );
    expect(deadEnd(run)).toMatchObject({ wayOn: 'restart', node: 'n5' });
    const back: Command = { atMs: 3000, do: 'restart', node: 'n5' };
    const mended = { ...scenario, commands: [CRASH('leader'), back] } as Scenario;
    expect(new Recording(mended, ring).goOn(6e6).world.seats).toHaveLength(1);
  });

  it("names the leader of a partitioned ring and offers a new election after it heals", () => {
    const tear: Command = {
      atMs: 1000,
      do: 'partition',
      groups: [
        ['n4', 'n5'],
        ['n1', 'n2', 'n3'],
      ],
    };
    const told = (variant: string, ...more: readonly Command[]): Recording => {
      const commands = [tear, ...more];
      const scenario = { v: 2, algorithm: 'ring', nodes: 5, seed: '7', params: { variant } };
      return new Recording({ ...scenario, commands } as Scenario, ring).goOn(8e6);
    };
    const torn = told('chang-roberts');
    expect(words(torn)).toBe(
      'n5 is the leader, but the ring is partitioned. Until it heals and a new election starts, n1, n2, n3 will have no leader.',
    );
    expect(deadEnd(torn)).toMatchObject({ wayOn: 'heal' });
    const heal: Command = { atMs: 5000, do: 'heal' };
    for (const variant of ['chang-roberts', 'passive', 'hirschberg-sinclair']) {
      const healed = told(variant, heal);
      expect(words(healed)).toMatch(
        /^n5 is the leader, but n1, n2, n3 do not know that\. Their election has stalled/,
      );
      expect(deadEnd(healed)).toMatchObject({ wayOn: 'timeout', node: 'n5' });
      const again = told(variant, heal, { atMs: 6000, do: 'timeout', node: 'n5' });
      expect(deadEnd(again)).toBeNull();
      expect(again.world.candidates.map((id) => again.world.node(id).belief.leader)).toEqual(
        Array.from({ length: 5 }, () => 'n5'),
      );
    }
    expect(deadEnd(told('peterson', heal)), 'there not even the leader helps').toMatchObject({
      wayOn: 'replay',
    });
  });

  it("explains why nodes cut off from a chosen Paxos leader keep following it", () => {
    const commands = [{ atMs: 1000, do: 'partition', groups: [['n4', 'n5'], ['rest']] }];
    const single = { v: 2, algorithm: 'paxos', nodes: 5, seed: '1', params: { variant: 'single' } };
    const run = new Recording({ ...single, commands } as unknown as Scenario, paxos).goOn(6e6);
    expect(words(run)).toBe(
      'The network is partitioned, but n5 remains the leader. Although n1, n2, n3 cannot reach it, the decision is final.',
    );
    expect(deadEnd(run)).toMatchObject({ wayOn: 'heal' });
  });

  it("uses the singular when one node is up", () => {
    const run = runOf([CRASH('n1', 'n2', 'n3', 'n4')], { initial: { leader: 'n1' } }).goOn(1.5e6);
    expect(words(run)).toMatch(/only 1 of 5 nodes is up\. A majority is 3/);
  });

  it("returns null while a scheduled command will repair the fault", () => {
    const crash = CRASH('n1', 'n2', 'n3', 'n4', 'n5');
    const run = runOf([crash, { atMs: 2000, do: 'restart', node: ['n1', 'n2', 'n3'] }]);
    expect(deadEnd(run.goOn(1.5e6))).toBeNull();
    expect(deadEnd(run.goOn(2.5e6))).toBeNull();
    const late = runOf([crash, { atMs: 2000, do: 'restart', node: 'n1' }]);
    expect(deadEnd(late.goOn(2.5e6))).toMatchObject({ wayOn: 'restart' });
  });

  it("offers to restart a node when all are down", () => {
    const run = runOf([CRASH('n1', 'n2', 'n3', 'n4', 'n5')]).goOn(2e6);
    expect(deadEnd(run)).toMatchObject({ wayOn: 'restart', node: 'n5' });
    expect(deadEnd(run)?.phrase.key).toContain('endAllDown');
  });

  it("offers to heal the network when no side has a majority", () => {
    const groups = [['n1', 'n2'], ['n3', 'n4'], ['n5']];
    const run = runOf([{ atMs: 1000, do: 'partition', groups }]).goOn(1.5e6);
    expect(deadEnd(run)).toMatchObject({ wayOn: 'heal' });
    const two = runOf([{ atMs: 1000, do: 'partition', groups: [['n1', 'n2'], ['rest']] }]);
    expect(deadEnd(two.goOn(1.01e6))).toBeNull();
  });

  it("offers to resume a node when a majority is paused indefinitely", () => {
    const pause = (forMs?: number): Command => ({
      atMs: 5,
      do: 'pause',
      node: ['n1', 'n2', 'n3'],
      ...(forMs !== undefined && { forMs }),
    });
    expect(deadEnd(runOf([pause()]).goOn(1e6))).toMatchObject({ wayOn: 'resume', node: 'n1' });
    expect(deadEnd(runOf([pause(3000)]).goOn(1e6))).toBeNull();
  });

  it("offers a new seed after repeated split votes", () => {
    const params = { electionTimeoutMs: [150, 150], heartbeatMs: 50 };
    const run = runOf([], { params, nodes: 4, network: { delayMs: 10 } });
    let tries = 0;
    for (let us = 0; us <= 3e6 && deadEnd(run.goOn(us)) === null; us += 50_000)
      tries = us / 150_000;
    expect(deadEnd(run)).toMatchObject({ wayOn: 'newSeed' });
    expect(deadEnd(run)?.phrase.values).toEqual({ count: TRIES_MANY });
    expect(Math.ceil(tries)).toBe(TRIES_MANY);
  });

  it("offers a replay at the end of the scenario, but not at earlier times", () => {
    const run = runOf([], { untilMs: 1000 }).goOn(2e6);
    run.headTo(1e6);
    expect(deadEnd(run)).toMatchObject({ wayOn: 'replay' });
    run.headTo(5e5);
    expect(deadEnd(run)).toBeNull();
  });

  it("offers a new seed when a run limit stopped the run", () => {
    const run = runOf([]).goOn(1e6);
    for (const reason of ['guardInstant', 'guardEvents'] as const) {
      const ended = { reason, us: 1e6, detail: '' };
      const stopped = Object.create(run, { ended: { value: ended } }) as Recording;
      expect(deadEnd(stopped)).toMatchObject({ wayOn: 'newSeed' });
    }
  });
});

describe("findDeadEnd for algorithms without voting", () => {
  const runBully = (commands: readonly Command[], more: Partial<Scenario> = {}): Recording => {
    const { untilMs: _until, ...open } = scenarioOf(bully, { commands });
    return new Recording({ ...open, ...more }, bully);
  };

  it("offers to restart or resume a node when none is running", () => {
    const all = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const down = runBully([{ atMs: 1000, do: 'crash', node: all }]).goOn(2e6);
    expect(deadEnd(down)).toMatchObject({ wayOn: 'restart', node: 'n5' });
    const asleep = runBully([
      { atMs: 1000, do: 'crash', node: 'n5' },
      { atMs: 1000, do: 'pause', node: ['n1', 'n2', 'n3', 'n4'] },
    ]).goOn(2e6);
    expect(deadEnd(asleep)).toMatchObject({ wayOn: 'resume', node: 'n1' });
    const two = runBully([{ atMs: 1000, do: 'crash', node: ['n3', 'n4', 'n5'] }]).goOn(3e6);
    expect(deadEnd(two), 'two are enough here').toBeNull();
  });

  it("names the final leaders when no events remain", () => {
    const told = (nodes: number, commands: readonly Command[]): string => {
      const run = runBully(commands, { nodes, untilMs: 20_000 }).goOn(2e7);
      expect(run.ended?.reason).toBe('quiet');
      return words(run);
    };
    const heal: Command = { atMs: 6000, do: 'heal' };
    const split = (...groups: string[][]): Command => ({ atMs: 2000, do: 'partition', groups });
    const begins = 'No events remain.';
    expect(told(2, [split(['n1'], ['n2']), heal])).toBe(
      `${begins} n1 and n2 both believe they are the leader.`,
    );
    expect(told(3, [split(['n1'], ['n2'], ['n3']), heal])).toBe(
      `${begins} n1, n2 and n3 all believe they are the leader.`,
    );
    expect(told(2, [{ atMs: 2000, do: 'crash', node: 'n1' }])).toBe(
      `${begins} n2 is the leader because it has the highest ID.`,
    );
  });

  it("offers to unblock messages or heal the network when one node keeps retrying", () => {
    const endless: readonly Command[] = [
      { atMs: 1000, do: 'block', types: ['COORDINATOR'] },
      { atMs: 1000, do: 'crash', node: 'n5' },
    ];
    const run = runBully(endless, { initial: { leader: 'n5' } });
    let count = 0;
    for (let us = 1e6; us <= 2e7 && deadEnd(run.goOn(us)) === null; us += 1e5) count++;
    expect(count).toBeGreaterThan(10);
    expect(deadEnd(run)).toMatchObject({ wayOn: 'unblock' });
    expect(deadEnd(run)?.phrase.key).toBe('narration:endTriesBlocked');
    const torn = runBully([...endless, { atMs: 1500, do: 'cut', from: 'n1', to: 'n2' }], {
      initial: { leader: 'n5' },
    }).goOn(2e7);
    expect(deadEnd(torn)).toMatchObject({ wayOn: 'heal' });
  });
});
