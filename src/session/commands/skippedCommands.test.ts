/** Tests that a command with no effect is reported as skipped, with the reason. */
import { describe, expect, it } from 'vitest';
import { COMMAND_SKIP_REASONS } from '../../engine/commands/skipReasons';
import type { CommandSkipReason } from '../../engine/commands/skipReasons';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import {
  getAlgorithmActionNames,
  supportsClientRequests,
} from '../../scenario/editing/algorithmCompatibility';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { buildRunSummary } from '../runSummary';
import { loadAllAlgorithmVariants, runScenarioDocument } from '../testing/runScenarioDocument';

const variants = await loadAllAlgorithmVariants();
const RAFT = { algorithm: 'raft', nodes: 4, initial: { leader: 'n1' }, untilMs: 300 };
const PUT = { do: 'request', op: { put: ['color', 'red'] } };

const act = (node: string, action: string, args: unknown) => ({ do: 'act', node, action, args });
const at100 = (commands: readonly object[]) => commands.map((one) => ({ atMs: 100, ...one }));

describe('a refused request or action', () => {
  it.each<[CommandSkipReason, ...object[]]>([
    ['notLeader', { ...PUT, node: 'n2' }],
    ['notLeader', act('n2', 'remove', 'n3')],
    ['notLeader', act('n2', 'transfer', 'n3')],
    ['unknownNode', act('n1', 'promote', 'n7')],
    ['unknownNode', act('n1', 'remove', ['n3', 'n7'])],
    ['unknownNode', act('n1', 'change', { add: 'n7' })],
    ['unknownNode', act('n1', 'transfer', { to: 'n7' })],
    ['noTransferee', act('n1', 'transfer', 'n1')],
    ['noChange', act('n1', 'add', 'n2')],
    ['noVotersLeft', act('n1', 'remove', ['n1', 'n2', 'n3', 'n4'])],
    ['changePending', act('n1', 'remove', 'n4'), act('n1', 'remove', 'n3')],
    ['transferPending', act('n1', 'transfer', 'n2'), { ...PUT, node: 'n1' }],
  ])('is skipped in Raft: %s', async (why, ...commands) => {
    const session = await runScenarioDocument({ ...RAFT, commands: at100(commands) });
    const reported = buildRunSummary(session).commands;
    expect(reported.at(-1)).toMatchObject({
      effect: 'missed',
      did: '',
      why: COMMAND_SKIP_REASONS[why].brief,
    });
    expect(reported.slice(0, -1).every(({ effect }) => effect === 'done')).toBe(true);
    const keyEvent = getKeyEvents(session).all.find(({ kind }) => kind === 'missed');
    expect(keyEvent?.phrase.values).toMatchObject({ why: COMMAND_SKIP_REASONS[why].brief });
  });

  it.each(variants.filter(({ algorithm }) => supportsClientRequests(algorithm)))(
    'lists only the nodes that accepted: $name',
    async ({ base }) => {
      const commands = at100([
        { ...PUT, node: 'n2' },
        { ...PUT, node: ['n1', 'n2'] },
      ]);
      expect(
        buildRunSummary(await runScenarioDocument({ ...RAFT, ...base, commands })).commands,
      ).toMatchObject([
        { effect: 'missed', why: COMMAND_SKIP_REASONS.notLeader.brief },
        { effect: 'done', target: ['n1'] },
      ]);
    },
  );

  it.each(variants.filter(({ algorithm }) => getAlgorithmActionNames(algorithm).length > 0))(
    'is skipped for every action right after the start: $name',
    async ({ base, algorithm }) => {
      // A client can read at any time.
      const actions = getAlgorithmActionNames(algorithm).filter((name) => name !== 'read');
      const commands = actions.map((action) => ({
        atMs: 0,
        do: 'act',
        node: 'rest',
        action,
      }));
      const session = await runScenarioDocument({ ...base, nodes: 3, commands, untilMs: 1 });
      expect(buildRunSummary(session).commands.map(({ effect }) => effect)).toEqual(
        commands.map(() => 'missed'),
      );
    },
  );

  it('is skipped if the node crashes before handling it', async () => {
    const commands = [
      { atMs: 10, do: 'pause', node: 'n1' },
      { atMs: 20, ...PUT, node: 'n1' },
      { atMs: 30, do: 'crash', node: 'n1' },
    ];
    const summary = buildRunSummary(await runScenarioDocument({ ...RAFT, commands }));
    expect(summary.commands[1]).toMatchObject({
      effect: 'missed',
      why: COMMAND_SKIP_REASONS.crashedFirst.brief,
    });
  });

  it('is reported as skipped as soon as the user issues it', async () => {
    const session = await runScenarioDocument(RAFT);
    session.seekUs(100_000);
    const { index } = session.act({ do: 'request', node: 'n2', op: { get: 'color' } });
    expect(session.commands[index]?.outcome).toMatchObject({ effect: 'missed', why: 'notLeader' });
  });
});

describe('a command with an unsupported target key', () => {
  const params = { electionTimeoutMs: [10, 12] };

  it.each([
    { do: 'set', nodes: ['n2', 'n3'], params },
    { do: 'set', only: 'follower', params },
    { do: 'set', node: 'n3', network: { loss: 1 } },
    { do: 'set', network: { from: 'n1', to: 'n2', loss: 1 } },
    { do: 'block', node: 'n3', types: ['AppendEntries'] },
    { do: 'unblock', node: 'n3', types: ['AppendEntries'] },
    { do: 'hold', node: 'n3' },
    { do: 'unhold', node: 'n3' },
    { do: 'heal', from: 'n1', to: 'n2' },
  ])('is skipped, even after saving and reloading: %j', async (command) => {
    const document = { v: 2, ...RAFT, commands: at100([command]) };
    const { scenario, commands, traceHash } = buildRunSummary(await runScenarioDocument(document));
    expect(commands).toMatchObject([
      { effect: 'missed', why: COMMAND_SKIP_REASONS.unsupportedTarget.brief },
    ]);
    const loaded = await loadScenarioDocument(document, 'file');
    expect(loaded.ok && loaded.notes?.[0]?.problem).toContain('so it is skipped');
    expect(await loadScenarioDocument(scenario, 'link')).toMatchObject({ ok: true });
    expect(buildRunSummary(await runScenarioDocument(scenario)).traceHash).toBe(traceHash);
  });

  it('still runs if the unknown key is only a comment', async () => {
    const commands = at100([{ do: 'set', params, comment: 'n3', reason: 'faster failover' }]);
    expect(
      buildRunSummary(await runScenarioDocument({ ...RAFT, commands })).commands[0]?.effect,
    ).toBe('done');
  });
});

it.each([{ disk: { node: 'n2', writeMs: 9 } }, { network: { from: 'n1', to: 'n2', loss: 1 } }])(
  'warns that a setting with an unsupported target applies to all nodes: %j',
  async (setting) => {
    const loaded = await loadScenarioDocument({ v: 2, ...RAFT, ...setting }, 'file');
    expect(loaded.ok && loaded.notes?.[0]?.problem).toContain('applies to all nodes');
  },
);
