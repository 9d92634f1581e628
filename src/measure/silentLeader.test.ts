/** A leader that hears nobody is not working, however the messages are stopped. */
import { describe, expect, it } from 'vitest';
import { describeClusterState } from '../narration/cluster-status/clusterStateCaptions';
import { buildRunSummary } from '../session/runSummary';
import { runScenarioDocument } from '../session/testing/runScenarioDocument';
import { getClusterStatus } from './clusterStatus';
import { getStatus } from './measureAtPlayhead';

const REPLIES = { from: ['n1', 'n2', 'n3'], to: 'n5', oneWay: true };
const { from, to } = REPLIES;

const runRaft = (commands: readonly object[], more: object = {}) =>
  runScenarioDocument({
    algorithm: 'raft',
    nodes: 5,
    initial: { leader: 'n5' },
    commands: commands.map((command) => ({ atMs: 500, ...command })),
    untilMs: 3500,
    ...more,
  });

const write = { do: 'request', node: to, op: { put: ['k', 'v'] } };

describe.each([
  ['a one-way cut', [{ do: 'cut', ...REPLIES }]],
  ['total loss', [{ do: 'set', link: { ...REPLIES, loss: 1 } }]],
  ['nearly total loss', [{ do: 'set', link: { ...REPLIES, loss: 0.99 } }]],
  ['a huge delay', [{ do: 'set', link: { ...REPLIES, delayMs: [50_000, 60_000] } }]],
  ['blocked replies', [{ do: 'block', types: ['AppendEntriesReply'], from }]],
  ['held messages', [{ do: 'hold', kinds: ['messages'], nodes: to }]],
  ['stalled disks', [{ do: 'set', disk: { node: from, stuck: true } }, write]],
  ['very slow disks', [{ do: 'set', disk: { node: from, writeMs: 60_000 } }, write]],
  [
    'a mix of faults',
    [
      { do: 'crash', node: 'n1' },
      { do: 'cut', ...REPLIES, from: 'n2' },
      { do: 'set', link: { ...REPLIES, from: 'n3', loss: 1 } },
    ],
  ],
])('with %s', (name, commands) => {
  it('the outage, the status and the caption agree', async () => {
    const run = await runRaft(commands);
    const { outages } = buildRunSummary(run);
    expect(outages).toHaveLength(1);
    expect(outages[0]!.fromMs).toBeGreaterThanOrEqual(500);
    expect(outages[0]!.fromMs).toBeLessThan(580);
    expect(outages[0]!.toMs).toBe(3500);
    const key = name.endsWith('disks') ? 'stateMinority' : 'stateOneWay';
    expect(describeClusterState(run, run.playhead.us).key).toContain(key);
    for (const us of [400_000, 3_000_000, 400_000, 1_000_000]) {
      run.seekEvent(run.trace.countAt(us));
      expect(getStatus(run)).toMatchObject(getClusterStatus(run));
      expect(getStatus(run).stale).toEqual(us < 500_000 ? [] : [to]);
    }
  });
});

it.each([
  ['some loss', { do: 'set', link: { ...REPLIES, loss: 0.5 } }],
  ['a delay below the election timeout', { do: 'set', link: { ...REPLIES, delayMs: 250 } }],
  ['total loss from a minority', { do: 'set', link: { ...REPLIES, from: ['n1', 'n2'], loss: 1 } }],
  ['a block of types that it does not need', { do: 'block', types: ['RequestVoteReply'] }],
  ['a block in the unused direction', { do: 'block', types: ['AppendEntries'], from }],
])('keeps a leader working with %s', async (_name, command) => {
  expect(buildRunSummary(await runRaft([command])).outageMs).toBe(0);
});

it.each([
  [
    'the loss stops',
    { do: 'set', link: { ...REPLIES, loss: 1 } },
    { do: 'set', network: { loss: 0 } },
  ],
  ['the block is lifted', { do: 'block', types: ['AppendEntriesReply'] }, { do: 'heal' }],
  ['the hold ends', { do: 'hold', kinds: ['messages'], nodes: to }, { do: 'unhold' }],
  ['the slow replies arrive', { do: 'set', link: { ...REPLIES, delayMs: 1500 } }, write],
])('ends the outage when %s', async (_name, fault, later) => {
  const { outages } = buildRunSummary(await runRaft([fault, { ...later, atMs: 2000 }]));
  expect(outages.map(({ toMs }) => toMs)).toEqual([expect.closeTo(2000, -2)]);
});

it('counts settings that hold from the start', async () => {
  const links = { 'n1>n5': { loss: 1 }, 'n2>n5': { loss: 1 }, 'n3>n5': { delayMs: 9000 } };
  expect(buildRunSummary(await runRaft([], { network: { links } })).outageMs).toBe(3500);
});

it.each([
  ['bully', { initial: { leader: 'n3' } }],
  ['zookeeper-fle', { initial: { leader: 'n3' } }],
  ['paxos', { params: { variant: 'multi' }, initial: { leader: 'n3' } }],
  ['chubby', { params: { clients: 0 }, initial: { leader: 'n3' } }],
  ['etcd', {}],
  ['kubernetes', {}],
])('measures total loss like a one-way cut in %s', async (algorithm, setup) => {
  const others = 'initial' in setup ? ['n1', 'n2'] : 's1';
  const link = { from: others, to: 'leader', oneWay: true };
  const measure = async (command: object): Promise<number | undefined> => {
    const commands = [{ atMs: 3000, ...command }];
    const run = await runScenarioDocument({
      algorithm,
      nodes: 3,
      commands,
      untilMs: 3100,
      ...setup,
    });
    return buildRunSummary(run).afterFault.outageMs;
  };
  expect(await measure({ do: 'cut', ...link })).toBe(100);
  expect(await measure({ do: 'set', link: { ...link, loss: 1 } })).toBe(100);
});
