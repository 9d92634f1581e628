/** Tests `initial.down`, `initial.terms` and `initial.votedFor`, from the document to the verdicts. */
import { describe, expect, it } from 'vitest';
import { getCurrentCaption } from '../narration/captions/currentCaption';
import { createNarrationPhrase } from '../narration/phraseFormat';
import { loadScenarioDocument } from '../scenario/loadScenario';
import { buildRunSummary, getSummaryExitCode } from './runSummary';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
  runScenarioDocument,
} from './testing/runScenarioDocument';

async function listProblems(document: object): Promise<string[]> {
  const loaded = await loadScenarioDocument(
    { v: 2, algorithm: 'raft', nodes: 3, ...document },
    'file',
  );
  return loaded.ok ? [] : loaded.problems.map(({ path, problem }) => `${path}: ${problem}`);
}

/** Returns one persistent variable of every candidate, once all of them have started. */
async function readDisks(document: object, name: string): Promise<unknown[]> {
  const { world } = await runScenarioDocument({ nodes: 3, untilMs: 0.001, ...document });
  return world.candidates.map((id): unknown => Reflect.get(world.node(id).durable, name));
}

describe('initial.down', () => {
  it('keeps a node silent in every algorithm until it is restarted', async () => {
    for (const { name, base } of await loadAllAlgorithmVariants()) {
      const session = await runScenarioDocument({
        ...base,
        nodes: 3,
        initial: { down: ['n2'] },
        commands: [{ atMs: 300, do: 'restart', node: 'crashed' }],
        untilMs: 400,
      });
      const { trace } = session;
      const first = Array.from({ length: trace.length }, (_, i) => trace.event(i)).find(
        ({ actor, kind }) => actor === 'n2' && kind !== 'drop',
      );
      expect(first, name).toMatchObject({ kind: 'restart', us: 300_000 });
      expect(getSummaryExitCode(buildRunSummary(session)), name).toBe(0);
    }
  });

  it('leaves the others following a leader that is down, and counts one election', async () => {
    const document = { algorithm: 'raft', nodes: 3, initial: { leader: 'n3', down: ['n3'] } };
    const opened = await openScenarioDocument(document);
    expect(opened.world.node('n3').up).toBe(false);
    const start = buildRunSummary(await runScenarioDocument({ ...document, untilMs: 1 }));
    expect(Object.values(start.beliefs).map(({ leader }) => leader)).toEqual(['n3', 'n3', null]);
    const summary = buildRunSummary(await runScenarioDocument({ ...document, untilMs: 1000 }));
    expect(summary.reigns).toMatchObject([{ attempt: 2 }]);
    expect(summary.elections).toHaveLength(1);
    expect(summary.outageMs).toBe(summary.reigns[0]?.fromMs);
  });

  it('names the crashed nodes in the opening caption', async () => {
    const readCaption = async (initial: object) =>
      getCurrentCaption(
        await openScenarioDocument({ algorithm: 'bully', nodes: 3, initial }),
        false,
        'auto',
      )?.phrase;
    expect(await readCaption({ leader: 'n3', down: ['n3'] })).toEqual(
      createNarrationPhrase('leaderDownFromStart', { node: 'n3', leader: 'n3' }),
    );
    expect(await readCaption({ leader: 'n3', down: ['n1'] })).toEqual(
      createNarrationPhrase('downFromStart', { node: 'n1' }),
    );
    expect(await readCaption({ leader: 'n3' })).toBeUndefined();
  });

  it('counts no election if only a follower is down', async () => {
    const initial = { leader: 'n3', down: ['n1'] };
    const session = await runScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      initial,
      untilMs: 500,
    });
    expect(session.elections).toEqual([]);
    expect(session.leadershipPeriods).toMatchObject([{ leader: 'n3', fromUs: 0 }]);
  });

  it('restarts each node with its initial disk, through the role "crashed"', async () => {
    const restart = { atMs: 0, do: 'restart', node: 'crashed' };
    const document = {
      algorithm: 'raft',
      initial: { leader: 'n1', down: ['n1', 'n2'], terms: { n1: 4, n2: 7 } },
      commands: [restart, restart],
    };
    expect(await readDisks(document, 'currentTerm')).toEqual([4, 7, 4]);
    const { commands } = buildRunSummary(
      await runScenarioDocument({ ...document, nodes: 3, untilMs: 1 }),
    );
    expect(commands.map(({ target }) => target)).toEqual([['n2'], ['n1']]);
  });
});

describe('initial.terms and initial.votedFor', () => {
  it('derives what a Raft scenario leaves out', async () => {
    const initial = { terms: { n1: 5, n2: 5 }, votedFor: { n1: 'n2' }, logs: { n3: [2] } };
    expect(await readDisks({ algorithm: 'raft', initial }, 'currentTerm')).toEqual([5, 5, 2]);
    expect(await readDisks({ algorithm: 'raft', initial }, 'votedFor')).toEqual(['n2', 'n2', null]);
  });

  it.each([
    [{}, null],
    [{ votedFor: { n3: 'n1' } }, 'n1'],
  ])('derives no vote for a leader that ran with an older log, given %j', async (more, vote) => {
    const initial = { leader: 'n1', logs: { n1: [1, 3], n2: [1], n3: [1, 2] }, ...more };
    expect(await readDisks({ algorithm: 'raft', initial }, 'votedFor')).toEqual(['n1', 'n1', vote]);
  });

  it.each([{ leader: 'n1' }, {}])(
    'spends such a vote if a server could still request it, given %j',
    async (more) => {
      const initial = { logs: { n1: [1, 3], n2: [1], n3: [1, 2] }, terms: { n5: 2 }, ...more };
      const votes = await readDisks({ algorithm: 'raft', nodes: 5, initial }, 'votedFor');
      expect(votes).toEqual(['n1', 'n1', 'n3', 'n1', null]);
    },
  );

  it('sets the promised ballots of Multi-Paxos', async () => {
    const document = {
      algorithm: 'paxos',
      params: { variant: 'multi' },
      initial: { terms: { n2: 8 } },
    };
    expect(await readDisks(document, 'maxBal')).toEqual([0, 8, 0]);
  });

  it('lets the epoch outrank the zxid in ZooKeeper', async () => {
    const logs = { n1: [1, 1], n2: [1, 1, 1], n3: [1] };
    const findWinner = async (initial: object) =>
      (await runScenarioDocument({ algorithm: 'zookeeper-fle', nodes: 3, initial, untilMs: 1000 }))
        .leadershipPeriods[0];
    expect(await findWinner({ logs })).toMatchObject({ leader: 'n2', attempt: 2 });
    expect(await findWinner({ logs, terms: { n1: 2 } })).toMatchObject({
      leader: 'n1',
      attempt: 3,
    });
  });

  it.each(['etcd', 'consul'])('sets the terms of the Raft servers inside %s', async (algorithm) => {
    const initial = { terms: { s1: 9 } };
    const session = await runScenarioDocument({ algorithm, nodes: 2, initial, untilMs: 1 });
    expect(session.world.durable?.('s1', 'raft')).toMatchObject({ currentTerm: 9 });
  });

  it.each([
    [{ down: ['n4'] }, 'initial.down[0]: There is no node "n4".'],
    [{ down: ['n1', 'n1'] }, 'initial.down[1]: n1 is listed twice.'],
    [{ down: ['n1', 'n2', 'n3'] }, 'All nodes are down'],
    [{ logs: { n1: [3] }, terms: { n1: 2 } }, 'its log has an entry from term 3'],
    [{ leader: 'n1', logs: { n2: [3] }, terms: { n1: 3 } }, 'cannot be the leader in term 3'],
    [{ logs: { n1: [3] }, terms: { n2: 2, n3: 2 } }, 'only 1 of 3 servers'],
    [{ leader: 'n1', votedFor: { n2: null, n3: 'n3' } }, 'only 1 of 3 servers'],
    [{ leader: 'n1', votedFor: { n1: 'n2' } }, 'so it voted for itself'],
    [{ votedFor: { n1: 'n2' } }, 'elections start at term 1'],
    [{ terms: { n1: 2 }, votedFor: { n1: 'n2' } }, 'which n2 has not reached'],
    [{ terms: { n1: 2, n2: 2 }, votedFor: { n1: 'n2', n2: null } }, 'did not vote for itself'],
  ])('rejects %j', async (initial, problem) => {
    expect(await listProblems({ initial })).toEqual([expect.stringContaining(problem)]);
  });

  it.each([
    ['bully', {}, { terms: { n1: 1 } }, 'does not support initial terms'],
    ['etcd', {}, { terms: { n1: 1 } }, 'n1 has no term'],
    ['zookeeper-fle', {}, { votedFor: { n1: 'n1' } }, 'does not store votes'],
    ['zookeeper-fle', {}, { leader: 'n1', terms: { n2: 4 } }, 'its epoch cannot be 4'],
    ['paxos', { variant: 'multi' }, { leader: 'n1', terms: { n1: 5 } }, 'Ballot 5 belongs to n2'],
    ['paxos', { variant: 'multi' }, { leader: 'n1', terms: { n2: 0, n3: 0 } }, 'only 1 of 3 nodes'],
  ])('rejects for %s %j %j', async (algorithm, params, initial, problem) => {
    expect(await listProblems({ algorithm, params, initial })).toEqual([
      expect.stringContaining(problem),
    ]);
  });
});
