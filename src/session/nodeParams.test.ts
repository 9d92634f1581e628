/** Tests per-node parameters: `nodes[].params`, and `set` with `node`. */
import { describe, expect, it } from 'vitest';
import { loadScenarioDocument } from '../scenario/loadScenario';
import { buildRunSummary } from './runSummary';
import { runScenarioDocument } from './testing/runScenarioDocument';

const FAST = { electionTimeoutMs: [60, 70] };
const RAFT = { algorithm: 'raft', nodes: 3, untilMs: 600 };
const withParamsOnN2 = (params: object) => ['n1', { id: 'n2', params }, 'n3'];

async function summarize(document: object) {
  return buildRunSummary(await runScenarioDocument({ ...RAFT, ...document }));
}

describe('per-node parameters', () => {
  it('apply to one node from the start', async () => {
    const { reigns, finalState } = await summarize({ nodes: withParamsOnN2(FAST) });
    expect(reigns[0]?.leader).toBe('n2');
    expect(reigns[0]?.fromMs).toBeLessThan(110);
    expect(Object.values(finalState).map(({ params }) => params)).toEqual([
      undefined,
      FAST,
      undefined,
    ]);
  });

  it('outlast a change of the shared parameters, and are undone by seeking back', async () => {
    const session = await runScenarioDocument({
      ...RAFT,
      commands: [
        { atMs: 100, do: 'set', node: 'n2', params: FAST },
        { atMs: 200, do: 'set', params: { electionTimeoutMs: 400, heartbeatMs: 20 } },
      ],
    });
    session.seekEvent(session.frontier.event);
    const read = (id: string): object => session.world.node(id).params;
    expect(read('n1')).toMatchObject({ electionTimeoutUsMin: 400_000, heartbeatUs: 20_000 });
    expect(read('n2')).toMatchObject({ electionTimeoutUsMin: 60_000, heartbeatUs: 20_000 });
    session.seekEvent(1);
    expect(read('n2')).toMatchObject({ electionTimeoutUsMin: 150_000, heartbeatUs: 50_000 });
  });

  it('change a startup parameter only while the node is down', async () => {
    const set = { do: 'set', node: 'n2', params: { preVote: true } };
    const { commands } = await summarize({
      commands: [
        { atMs: 1, ...set },
        { atMs: 2, do: 'crash', node: 'n2' },
        { atMs: 3, ...set },
      ],
    });
    expect(commands[0]?.why).toContain('only while the node is down');
    expect(commands[2]?.did).toBe('the parameters of n2 change to preVote = true');
  });

  it("compare one node's heartbeat interval with another node's timeout in the assumptions", async () => {
    const slow = { heartbeatMs: 400, electionTimeoutMs: [900, 1200] };
    const findLiveness = async (document: object) =>
      (await summarize({ initial: { leader: 'n2' }, ...document })).properties.find(
        ({ id }) => id === 'R11',
      );
    expect(await findLiveness({ params: slow })).toMatchObject({ assumed: true });
    expect(await findLiveness({ nodes: withParamsOnN2(slow) })).toMatchObject({ assumed: false });
  });

  it('still skip a stored command that an earlier version could not limit to one node', async () => {
    const stored = { atMs: 100, do: 'set', params: FAST, unsupportedTarget: true };
    const { commands, reigns } = await summarize({ commands: [stored] });
    expect(commands[0]?.effect).toBe('missed');
    expect(reigns).toEqual((await summarize({})).reigns);
  });

  it.each([
    [
      { nodes: withParamsOnN2({ members: 2 }) },
      'nodes[1].params.members',
      'must be the same on all nodes',
    ],
    [
      { algorithm: 'bully', nodes: withParamsOnN2({ variant: 'original' }) },
      'nodes[1].params.variant',
      'must be the same',
    ],
    [{ nodes: withParamsOnN2({ prevot: true }) }, 'nodes[1].params.prevot', 'no parameter named'],
    [
      { nodes: withParamsOnN2({ preVote: 1 }) },
      'nodes[1].params.preVote',
      'Expected true or false',
    ],
    [
      { commands: [{ atMs: 1, do: 'set', node: 'n9', params: FAST }] },
      'commands[0].node',
      'no node',
    ],
  ])('reject %j', async (document, path, problem) => {
    const loaded = await loadScenarioDocument({ v: 2, ...RAFT, ...document }, 'file');
    expect(loaded).toMatchObject({
      problems: [{ path, problem: expect.stringContaining(problem) as string }],
    });
  });
});
