/** Tests how the summary reports each command: its outcome, targets and description. */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { loadProperties } from '../properties/registry';
import type { Command, CommandAction } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { runToEnd } from './runToEnd';
import { buildRunSummary } from './runSummary';

const BASE: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '1',
  initial: { leader: 'n1' },
  disk: { writeMs: 3 },
};

type TimedCommand = CommandAction & { readonly atMs: number };

async function summarizeCommands(commands: readonly TimedCommand[], untilMs = 3000) {
  await loadProperties('raft');
  const scenario = { ...BASE, commands: commands as readonly Command[], untilMs };
  return buildRunSummary(runToEnd(scenario, raft)).commands;
}

const NODES: readonly (readonly [TimedCommand, string])[] = [
  [{ atMs: 10, do: 'request', node: 'n1', op: { put: ['x', '1'] } }, 'n1 asked to put x = 1'],
  [{ atMs: 20, do: 'request', node: 'n1', op: { get: 'x' } }, 'n1 asked to get x'],
  [{ atMs: 100, do: 'crash', node: ['n2', 'n3'] }, 'n2, n3 crashed'],
  [{ atMs: 110, do: 'wipe', node: 'n2' }, 'n2 down with disk wiped'],
  [{ atMs: 120, do: 'restart', node: ['n2', 'n3'] }, 'n2, n3 restarted'],
  [
    { atMs: 200, do: 'pause', node: 'n3', forMs: 800 },
    'n3 paused for 800 ms (timers are handled first on resume)',
  ],
  [
    { atMs: 201, do: 'pause', node: 'n4', resumeFirst: 'messages' },
    'n4 paused until resumed (messages are handled first on resume)',
  ],
  [{ atMs: 300, do: 'resume', node: 'n4' }, 'n4 resumed'],
  [
    { atMs: 310, do: 'clock', node: 'n5', ppm: -500, jumpMs: 20 },
    'clock of n5 now runs 500 ppm slow and jumped 20 ms forward',
  ],
  [
    { atMs: 320, do: 'clock', node: ['n4', 'n5'], ppm: 0 },
    'clock of n4, n5 now runs at the normal rate',
  ],
  [{ atMs: 330, do: 'clock', node: 'n5', jumpMs: -1.5 }, 'clock of n5 jumped 1.5 ms backward'],
  [{ atMs: 340, do: 'timeout', node: 'n4' }, 'n4 timed out'],
  [
    { atMs: 350, do: 'timeout', node: 'n5', timer: 'heartbeat' },
    'heartbeat timer on n5 expired early',
  ],
];

const LINKS: readonly (readonly [TimedCommand, string])[] = [
  [
    { atMs: 100, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    'network partitioned: n1, n2 | n3, n4, n5',
  ],
  [{ atMs: 110, do: 'heal' }, 'network healed'],
  [
    { atMs: 120, do: 'cut', from: 'n1', to: ['n2', 'n3'], oneWay: true },
    'links cut: n1 to n2, n3 (one way)',
  ],
  [{ atMs: 130, do: 'join', from: 'n1', to: 'n2' }, 'links restored: n1 to n2'],
  [
    { atMs: 140, do: 'block', types: ['RequestVote'], from: 'n1', to: 'n2' },
    'RequestVote from n1 to n2 blocked',
  ],
  [
    { atMs: 150, do: 'unblock', types: ['RequestVote'], from: 'n1', to: 'n2' },
    'RequestVote from n1 to n2 unblocked',
  ],
  [
    {
      atMs: 160,
      do: 'set',
      network: { delayMs: [20, 30], loss: 0.2, duplicate: 0.015, fifo: true },
    },
    'settings changed on all links: delay 20 to 30 ms, loss 20%, duplication 1.5%, in-order delivery',
  ],
  [
    { atMs: 170, do: 'set', link: { from: 'n1', to: 'n2', oneWay: true, fifo: false } },
    'settings changed on links from n1 to n2 (one way): reordering allowed',
  ],
  [
    {
      atMs: 180,
      do: 'set',
      network: { delayMs: { dist: 'longTail', p50: 5, p99: 90, min: 1 } },
    },
    'settings changed on all links: long-tailed delay (median 5 ms, 99th percentile 90 ms, minimum 1 ms)',
  ],
  [
    { atMs: 190, do: 'set', params: { electionTimeoutMs: [200, 400], heartbeatMs: 40 } },
    'parameters changed: electionTimeoutMs 200 to 400, heartbeatMs 40',
  ],
];

const MESSAGES: readonly (readonly [TimedCommand, string])[] = [
  [{ atMs: 1, do: 'drop', message: 'n1>n2#1' }, 'n1>n2#1 (AppendEntries) dropped'],
  [{ atMs: 1, do: 'duplicate', message: 'n1>n3#1' }, 'n1>n3#1 (AppendEntries) duplicated'],
  [
    { atMs: 1, do: 'delay', message: 'n1>n4#1', byMs: 20 },
    'n1>n4#1 (AppendEntries) delayed by 20 ms',
  ],
  [{ atMs: 1, do: 'deliver', message: 'n1>n5#1' }, 'n1>n5#1 (AppendEntries) delivered immediately'],
  [
    { atMs: 2, do: 'hold', kinds: ['messages', 'timers'], nodes: ['n2', 'n4'] },
    'messages, timers put on hold on n2, n4',
  ],
  [{ atMs: 3, do: 'choose', message: 'n1>n4#1' }, 'n1>n4#1 (AppendEntries) released'],
  [{ atMs: 4, do: 'choose', node: 'n2', timer: 'election' }, 'election timer on n2 released'],
  [{ atMs: 900, do: 'unhold' }, 'all held events released'],
  [{ atMs: 910, do: 'hold' }, 'messages, timers, writes put on hold on all nodes'],
];

describe('command descriptions', () => {
  it.each([
    ['to nodes', NODES],
    ['to links', LINKS],
    ['to messages and held events', MESSAGES],
  ])('describes commands applied %s', async (_, list) => {
    const commands = await summarizeCommands(list.map(([given]) => given));
    expect(commands.map(({ effect, did, why }) => [effect, did, why])).toEqual(
      list.map(([, did]) => ['done', did, '']),
    );
  });

  it('are empty for skipped and pending commands', async () => {
    const commands = await summarizeCommands(
      [
        { atMs: 1, do: 'drop', message: 'n1>n2#9' },
        { atMs: 1, do: 'deliver', message: 'n1>n2#1', type: 'RequestVote' },
        { atMs: 2, do: 'duplicate', message: 'n1>n2#1' },
        { atMs: 2, do: 'duplicate', message: 'n1>n2#1' },
        { atMs: 3, do: 'choose', node: 'n2', timer: 'election' },
        { atMs: 3, do: 'unhold' },
        { atMs: 4, do: 'hold' },
        { atMs: 5, do: 'choose', node: 'n2', write: true },
        { atMs: 900, do: 'heal' },
      ],
      50,
    );
    expect(commands.map(({ effect, did, why }) => [effect, did === '', why])).toEqual([
      ['missed', true, 'no such message is in flight'],
      ['missed', true, 'the message has a different type'],
      ['done', false, ''],
      ['missed', true, 'the message has already been duplicated'],
      ['missed', true, 'no events are on hold'],
      ['missed', true, 'no events are on hold'],
      ['done', false, ''],
      ['missed', true, 'no such event is pending'],
      ['pending', true, 'the run ended first'],
    ]);
  });
});
