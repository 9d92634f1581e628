/** Tests which attempts count as an election's rounds, and which elections are uncontested. */
import { expect, it } from 'vitest';
import { loadScenarioDocument } from '../scenario/loadScenario';
import { buildRunSummary } from '../session/runSummary';
import { runToEnd } from '../session/runToEnd';

async function listElections(document: object) {
  const loaded = await loadScenarioDocument({ v: 2, nodes: 3, ...document }, 'file');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded));
  const { scenario, algorithm } = loaded.value;
  return buildRunSummary(runToEnd(scenario, algorithm, () => [])).elections;
}

const RAFT = { algorithm: 'raft', initial: { leader: 'n1' }, untilMs: 2000 };

it('counts the term with which a restarted node deposes the leader', async () => {
  const commands = [
    { atMs: 500, do: 'crash', node: 'n3' },
    { atMs: 600, do: 'block', types: ['AppendEntries'], to: 'n3' },
    { atMs: 1000, do: 'restart', node: 'n3' },
  ];
  const elections = await listElections({ ...RAFT, commands });
  expect(elections).toMatchObject([{ winner: 'n3', rounds: 1 }]);
  expect(elections[0]).not.toHaveProperty('uncontested');
});

it('counts the update that takes a lease from a leader', async () => {
  const elections = await listElections({
    algorithm: 'kubernetes',
    seed: '3',
    params: { leaseDurationMs: 100_000, renewDeadlineMs: 90_000, retryPeriodMs: 20_000 },
    commands: [{ atMs: 100_000, do: 'cut', from: 'leader', to: 's1' }],
    shiftMs: [0, 26_000],
    untilMs: 500_000,
  });
  expect(elections[1]).toMatchObject({ winner: 'n3', rounds: 1, messages: { UpdateReply: 1 } });
});

it('counts an attempt once if an election starts in the instant in which another ends', async () => {
  // n1 and n2 trust themselves at 400 ms. At 600 ms, n1 returns to n4 just before n3 leaves it.
  const elections = await listElections({
    algorithm: 'omega',
    nodes: 4,
    params: { growTimeout: false },
    network: { delayMs: [60, 260] },
    untilMs: 900,
  });
  expect(elections.slice(1)).toMatchObject([
    { startMs: 400, endMs: 600, rounds: 2 },
    { startMs: 600, rounds: 1 },
  ]);
});

it('records an election if one leader replaces another within one step', async () => {
  const elections = await listElections({
    algorithm: 'bully',
    nodes: 2,
    network: { delayMs: 10 },
    initial: { leader: 'n1', down: ['n2'] },
    commands: [{ atMs: 500, do: 'restart', node: 'n2' }],
  });
  expect(elections).toMatchObject([
    { startMs: 510, endMs: 510, winner: 'n2', rounds: 1, protocolMessages: { COORDINATOR: 1 } },
  ]);
});

it('marks a brief loss of contact as uncontested', async () => {
  const commands = [
    { atMs: 500, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 560, do: 'heal' },
  ];
  expect(await listElections({ ...RAFT, commands })).toMatchObject([{ uncontested: true }]);
});

it('keeps an attempt and its messages out of an unrelated loss of contact', async () => {
  const elections = await listElections({
    algorithm: 'bully',
    nodes: 5,
    initial: { leader: 'n3', down: ['n4', 'n5'] },
    network: { delayMs: 10 },
    untilMs: 6000,
    commands: [
      { atMs: 3020, do: 'restart', node: 'n4' },
      { atMs: 3030, do: 'cut', from: 'n1', to: 'n3' },
      { atMs: 3060, do: 'heal' },
    ],
  });
  expect(elections).toMatchObject([
    { uncontested: true },
    { winner: 'n4', rounds: 1, protocolMessages: { ELECTION: 1 } },
  ]);
});

it('adds nothing to a finished election when a node restarts', async () => {
  const commands = [
    { atMs: 1005, do: 'crash', node: 'n3' },
    { atMs: 4000, do: 'restart', node: 'n3' },
  ];
  const run = { algorithm: 'omega', network: { delayMs: 10 }, commands };
  const before = await listElections({ ...run, untilMs: 3900 });
  const after = await listElections({ ...run, untilMs: 6000 });
  expect(after.slice(0, -1)).toEqual(before);
});

it.each([
  { cutOff: ['n3'], endMs: 120 },
  { cutOff: ['n3', 'n4'], endMs: 140 },
])('ends a loss of contact by $cutOff when no live node is cut off', async ({ cutOff, endMs }) => {
  const commands = [
    { atMs: 100, do: 'partition', groups: [cutOff, ['rest']] },
    { atMs: 120, do: 'crash', node: 'n3' },
    { atMs: 140, do: 'heal' },
    { atMs: 2000, do: 'crash', node: 'n1' },
  ];
  expect(await listElections({ ...RAFT, nodes: 5, untilMs: 3000, commands })).toMatchObject([
    { startMs: 100, endMs, uncontested: true },
    { startMs: 2000 },
  ]);
});
