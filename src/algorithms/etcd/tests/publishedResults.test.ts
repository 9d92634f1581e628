/**
 * Checks etcd's election against published results and test cases. Each test is named after the ID
 * of the result that it checks.
 */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { EMPTY_DATABASE, applyCommand, getQueueHead, getQueue } from '../protocol/database';
import { algorithm } from '../index';
import { runScenario } from './runScenario';
import type { Command as LogCommand, Database, KeyValueEntry } from '../protocol/types';

const defaults = Object.fromEntries(
  algorithm.params.map(({ name, default: value }) => [name, value]),
);

function createScenario(commands: readonly Command[], overrides: Partial<Scenario> = {}): Scenario {
  return {
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: { ttlMs: 3000 },
    ...overrides,
  };
}

/** Applies the commands in order as requests from n1 and returns the database. */
function applyCommands(
  commands: readonly Partial<LogCommand>[],
  from: Database = EMPTY_DATABASE,
): Database {
  return commands.reduce<Database>(
    (database, command, number) =>
      applyCommand(database, { from: 'n1', number, ...command } as LogCommand).database,
    from,
  );
}

const GRANT = { op: 'grant', ttlUs: 3_000_000 } as const;
const create = (lease: number, value: string): Partial<LogCommand> => ({
  op: 'create',
  lease,
  value,
});

describe('published values', () => {
  it('O-L16: grants no lease shorter than 1.5 election timeouts, rounded up to whole seconds', () => {
    expect(algorithm.resolveParams(defaults)).toHaveProperty('ttlLeastUs', 2_000_000);
    const quick = { ...defaults, electionTimeoutMs: [150, 300] };
    expect(algorithm.resolveParams(quick)).toHaveProperty('ttlLeastUs', 1_000_000);
    const run = runScenario(createScenario([], { params: { ttlMs: 500 } })).to(4000);
    expect(run.client('n1').leaseLengthUs).toBe(2_000_000);
  });

  it('O-L17: revokes a lease within 500 ms after it expires, and never earlier', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const crash: Command = { atMs: [4000, 5000], do: 'crash', node: 'leader' };
      const run = runScenario(createScenario([crash], { seed: `${seed}` })).to(10_000);
      const step = run.steps.find(({ effects }) =>
        effects.some((effect) => effect.do === 'rule' && effect.id === 'LE1'),
      );
      const before = step?.before as { expiries?: readonly { endUs: number }[] } | undefined;
      const end = Math.min(...(before?.expiries ?? []).map(({ endUs }) => endUs));
      const at = step?.event.us ?? 0;
      expect(at, `seed ${seed}`).toBeGreaterThanOrEqual(end);
      expect(at - end, `seed ${seed}`).toBeLessThanOrEqual(500_000);
    }
  });

  it('O-L19: notifies only one candidate when the leader crashes, and the next create revision leads', () => {
    for (const nodes of [3, 5, 10]) {
      const crash: Command = { atMs: 5000, do: 'crash', node: 'leader' };
      const run = runScenario(createScenario([crash], { nodes })).to(10_000);
      expect(run.delivered('Deleted'), `${nodes} nodes`).toHaveLength(1);
      expect(
        run.establishedLeaders().map(([, rev]) => rev),
        `${nodes} nodes`,
      ).toEqual([1, 2]);
    }
  });

  it('O-L20: a session lasts 60 s by default', () => {
    expect(algorithm.resolveParams(defaults)).toHaveProperty('ttlUs', 60_000_000);
    const run = runScenario(createScenario([], { params: {} })).to(4000);
    expect(run.client('n1').leaseLengthUs).toBe(60_000_000);
  });
});

describe('published test cases', () => {
  it('C-K1: reports the next leader to observers when the leader closes its session', () => {
    const close: Command = { atMs: 5000, do: 'act', node: 'leader', action: 'close' };
    const run = runScenario(createScenario([close])).to(6000);
    const [first, second] = run.establishedLeaders();
    expect(second?.[2]).toBeLessThan(5200);
    const third = ['n1', 'n2', 'n3'].find((id) => id !== first?.[0] && id !== second?.[0]) ?? '';
    expect(run.client(third).observed?.owner).toBe(second?.[0]);
  });

  it('C-K2: changes the value but not the create revision when the same lease campaigns again', () => {
    const twice = applyCommands([GRANT, create(1, 'abc'), create(1, 'def')]);
    expect(getQueueHead(twice)).toEqual({ rev: 1, owner: 'n1', value: 'abc' });
    const proclaimed = applyCommands([{ op: 'proclaim', lease: 1, rev: 1, value: 'def' }], twice);
    expect(getQueueHead(proclaimed)).toEqual({ rev: 1, owner: 'n1', value: 'def' });
    const again: Command = {
      atMs: 5000,
      do: 'act',
      node: 'leader',
      action: 'campaign',
      args: 'def',
    };
    const run = runScenario(createScenario([again])).to(6000);
    expect(run.store('s1').database.keys[0]).toMatchObject({ createRev: 1, value: 'def' });
    expect(run.establishedLeaders()).toHaveLength(1);
  });

  it('C-K3: excludes a key whose name merely starts with the election name', () => {
    const unrelatedKey: KeyValueEntry = {
      key: 'electiona',
      value: '',
      createRev: 1,
      modRev: 1,
      version: 1,
      lease: 0,
      owner: 'n9',
    };
    const database = applyCommands([GRANT, create(1, 'abc')], {
      ...EMPTY_DATABASE,
      revision: 1,
      keys: [unrelatedKey],
    });
    expect(getQueue(database)).toHaveLength(1);
    expect(getQueueHead(database)).toMatchObject({ rev: 2, owner: 'n1' });
  });
});
