/** Tests the variant `single-key`: its scenarios, the replies of its transaction, and its card. */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import { describeEvent } from '../../../narration/captions/stepCaptions';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';
import type { Scenario } from '../../../scenario/types';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { algorithm } from '../index';
import { describeStore } from '../presentation/singleKey/store';
import { EMPTY_DATABASE, applyCommand } from '../protocol/database';
import type { Command as LogCommand, SingleKeyClientState } from '../protocol/types';
import { runEtcdScenarioDocument } from './runScenario';
import type { EtcdTestRun } from './runScenario';

function runPreset(id: string, commands?: readonly Command[]): EtcdTestRun {
  const { scenario } = getAlgorithmPresets(algorithm).find((one) => one.id === id)!;
  return runEtcdScenarioDocument({
    ...(scenario as unknown as Scenario),
    ...(commands && { commands }),
  });
}

const listLeaders = (run: EtcdTestRun): readonly string[] =>
  run.establishedLeaders().map(([node]) => node);

describe('scenarios', () => {
  it('key-crash: the key outlasts the crash, and then both watchers try', () => {
    const run = runPreset('key-crash').to(8000);
    const [deleted] = run.applied('KY3');
    expect(deleted).toBeGreaterThan(1000 + 3000);
    expect(run.delivered('Deleted').map(([, node]) => node)).toEqual(['n2', 'n3']);
    expect(run.delivered('Txn', deleted)).toHaveLength(2);
    expect(listLeaders(run)).toEqual(['n1', 'n2']);
    expect(run.view.node('n3').belief.leader).toBe('n2');
  });

  it('key-resign: n2 leads after four messages, and n1 watches the key', () => {
    const run = runPreset('key-resign').to(3000);
    expect(run.leaderRoleStarts()).toEqual([
      ['n1', 40],
      ['n2', 1540],
    ]);
    expect(run.client('n1').before?.owner).toBe('n2');
  });

  it('key-pause: n1 believes it leads until it resumes', () => {
    const run = runPreset('key-pause').to(5999);
    expect(countMaxConcurrentLeaders(run)).toBe(2);
    expect(run.to(6000).client('n1').role).not.toBe('leader');
    expect(listLeaders(run.to(8000))).toEqual(['n1', 'n2']);
  });

  it('key-three-servers: two servers return n2, and the one with the old name returns nothing', () => {
    const run = runPreset('key-three-servers').to(8000);
    expect(run.store('s3').database.keys[0]?.value).toBe('n1');
    expect(run.delivered('Get').map(([, node]) => node)).toEqual(['s1', 's2', 's3']);
    expect(run.delivered('GetReply')).toHaveLength(2);
    expect((run.client('n3') as SingleKeyClientState).read?.replies).toEqual([
      { server: 's1', value: 'n2' },
      { server: 's2', value: 'n2' },
    ]);
  });

  it('key-server-crash: n1 keeps the key under a new Raft leader', () => {
    const run = runPreset('key-server-crash').to(20_000);
    expect(run.applied('SV2')).toHaveLength(2);
    expect(run.applied('KY3')).toEqual([]);
    expect(run.roles('n1').at(-1)).toEqual([80, 'leader']);
  });
});

it('leads after a lost reply, although the repeated transaction fails', () => {
  const run = runPreset('key-crash', [
    { atMs: 1, do: 'block', types: ['TxnReply'] },
    { atMs: 100, do: 'unblock', types: ['TxnReply'] },
  ]).to(1000);
  expect(run.applied('KY1')).toHaveLength(1);
  expect(run.leaderRoleStarts()).toEqual([['n1', 540]]);
});

it('does not lead after a restart because the key has its name', () => {
  const run = runPreset('key-crash', [
    { atMs: 500, do: 'crash', node: 'n1' },
    { atMs: 600, do: 'restart', node: 'n1' },
  ]).to(2000);
  expect(run.client('n1')).toMatchObject({ role: 'waiting', before: { owner: 'n1' } });
  expect(describeStore(run.view).card.rows[0]?.note).toEqual({ key: 'store.abandoned' });
});

it('shows the key, its value and its lease, and strikes it through until the watchers know', () => {
  const run = runPreset('key-crash');
  const readRows = (ms: number) => describeStore(run.to(ms).view).card.rows;
  expect(readRows(25)).toEqual([]);
  expect(readRows(2000)).toMatchObject([
    {
      name: 'leader',
      owner: 'n1',
      note: { values: { lease: 1 } },
      countdown: { until: { untilUs: 4_050_000 }, wholeUs: 3_000_000 },
    },
  ]);
  expect(readRows(4505)).toMatchObject([{ owner: 'n1', status: 'deleted' }]);
  expect(readRows(4515)).toEqual([]);
  expect(readRows(4525)).toMatchObject([{ owner: 'n2', status: 'leading' }]);
});

it('tells the expiry as the deletion of the key, and not as an entry in Raft’s log', async () => {
  const { scenario } = getAlgorithmPresets(algorithm).find(({ id }) => id === 'key-crash')!;
  const run = await runScenarioDocument({ ...(scenario as unknown as Scenario), untilMs: 4505 });
  const { steps } = runPreset('key-crash').to(4505);
  const { event } = steps.find(({ effects }) =>
    effects.some((one) => one.do === 'rule' && one.id === 'KY3'),
  )!;
  expect(describeEvent(run, event.number)).toMatchObject({
    key: 'say.LE1.key',
    values: { holder: 'n1' },
  });
});

it('gives the replies that etcd 3.4.16 gave to the same requests', () => {
  let database = EMPTY_DATABASE;
  const apply = (command: object) => {
    const outcome = applyCommand(database, { from: 'n1', number: 0, ...command } as LogCommand);
    ({ database } = outcome);
    return outcome.result;
  };
  const txn = (lease: number, value: string) => apply({ op: 'txn', lease, value });
  apply({ op: 'grant', ttlUs: 3_000_000 });
  apply({ op: 'grant', ttlUs: 3_000_000 });
  const first = { value: 'n1', lease: 1, createRev: 1, version: 1 };
  expect(txn(1, 'n1')).toMatchObject({ succeeded: true, key: first });
  expect(txn(2, 'n2')).toMatchObject({ succeeded: false, key: first });
  expect(txn(1, 'n1')).toMatchObject({ succeeded: false, key: first });
  expect(txn(99, 'n3')).toMatchObject({ succeeded: false, key: first });
  apply({ op: 'close', lease: 1 });
  expect(txn(1, 'n1')).toMatchObject({ succeeded: false, key: null });
  expect(txn(2, 'n2')).toMatchObject({
    succeeded: true,
    key: { value: 'n2', lease: 2, createRev: 3, version: 1 },
  });
});

it('forgets what a former leader read, once it learns the new name', () => {
  const run = runPreset('key-resign', [
    { atMs: 500, do: 'act', node: 'n1', action: 'read' },
    { atMs: 1500, do: 'act', node: 'n1', action: 'resign' },
  ]);
  expect(run.to(1400).client('n1')).toMatchObject({ read: { isOver: true } });
  expect(run.to(3000).client('n1')).toMatchObject({ read: null, before: { owner: 'n2' } });
});
