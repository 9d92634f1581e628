/**
 * Tests that commands at 0 ms, which run before the nodes start, still have their usual effect.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import {
  supportsInitialState,
  supportsClientRequests,
} from '../../scenario/editing/algorithmCompatibility';
import { FIRST_REVISION, withFormerAlgorithm } from '../../scenario/versions/formerReleases';
import { runToEnd } from '../runToEnd';
import { getSummaryExitCode, buildRunSummary } from '../runSummary';
import type { Summary } from '../runSummary';
import { loadAllAlgorithmVariants, runScenarioDocument } from '../testing/runScenarioDocument';
import { listSeeds } from '../../lib/testing/testDepth';

const variants = await loadAllAlgorithmVariants();
const variantsWithInitialLeader = variants.filter(({ algorithm }) =>
  supportsInitialState(algorithm),
);
const RAFT = { algorithm: 'raft', nodes: 5, initial: { leader: 'n1' }, untilMs: 1000 };

const listBugs = ({ properties }: Summary) => properties.filter(({ verdict }) => verdict === 'bug');

describe('a command at 0 ms', () => {
  it.each(variantsWithInitialLeader)(
    'starts an election by crashing the initial leader: $name',
    async ({ base }) => {
      for (const writeMs of [0, 2]) {
        const commands = [{ atMs: 0, do: 'crash', node: 'leader' }];
        const setup = { nodes: 3, initial: { leader: 'n3' }, disk: { writeMs }, untilMs: 100 };
        const summary = buildRunSummary(await runScenarioDocument({ ...base, ...setup, commands }));
        expect(summary.commands).toMatchObject([{ effect: 'done', target: ['n3'] }]);
        expect(summary.elections).toMatchObject([{ startMs: 0 }]);
        expect(listBugs(summary)).toEqual([]);
      }
    },
  );

  it("keeps a crashed leader's term and vote on its disk, except in homework of the first release", async () => {
    const run = await runScenarioDocument({
      ...RAFT,
      commands: [{ atMs: 0, do: 'crash', node: 'n1' }],
    });
    expect(run.world.node('n1').durable).toMatchObject({ currentTerm: 1, votedFor: 'n1' });
    const { scenario, algorithm } = withFormerAlgorithm(
      {
        scenario: run.scenario,
        algorithm: run.algorithm,
      },
      FIRST_REVISION,
    );
    expect(runToEnd(scenario, algorithm, () => []).world.node('n1').durable).toMatchObject({
      currentTerm: 0,
      votedFor: null,
    });
  });

  it.each([
    { do: 'crash', node: 'n1' },
    { do: 'wipe', node: 'leader' },
    { do: 'partition', groups: [['leader'], ['rest']] },
    { do: 'cut', from: 'leader', to: 'rest' },
    { do: 'pause', node: 'leader' },
    { do: 'timeout', node: 'follower' },
  ])('reports the one election that follows $do', async (command) => {
    const { elections, reigns } = buildRunSummary(
      await runScenarioDocument({ ...RAFT, commands: [{ atMs: 0, ...command }] }),
    );
    expect(reigns.at(-1)?.leader).not.toBe('n1');
    expect(elections).toMatchObject([{ winner: reigns.at(-1)?.leader }]);
  });

  it('starts no election by crashing a follower, and never picks the initial leader as one', async () => {
    for (const seed of listSeeds(8).map(String)) {
      const commands = [{ atMs: 0, do: 'crash', node: 'follower' }];
      const summary = buildRunSummary(
        await runScenarioDocument({ ...RAFT, nodes: 3, seed, commands }),
      );
      expect(summary.commands[0]?.target).not.toEqual(['n1']);
      expect(summary.elections).toEqual([]);
    }
  });

  it.each(variants)('fires a timer after the start: $name', async ({ base, algorithm }) => {
    const initials = supportsInitialState(algorithm) ? [{}, { leader: 'n3' }] : [{}];
    for (const [initial, writeMs] of initials.flatMap((one) =>
      [0, 2].map((ms) => [one, ms] as const),
    )) {
      const commands = [{ atMs: 0, do: 'timeout', node: 'n1' }];
      const setup = { nodes: 3, initial, disk: { writeMs }, untilMs: 5 };
      const session = await runScenarioDocument({ ...base, ...setup, commands });
      const steps = Array.from({ length: session.trace.length }, (_, at) => session.step(at));
      const forced = steps.filter(({ event, byHand }) => event.kind === 'timer' && byHand);
      const parts = Object.values(algorithm.kinds[algorithm.candidates]?.parts ?? {});
      const hasTimers = parts.some(({ timers }) => timers.length > 0);
      expect(forced.map(({ node }) => node)).toEqual(hasTimers ? ['n1'] : []);
      expect(listBugs(buildRunSummary(session))).toEqual([]);
    }
  });

  it.each(variants)(
    'lets a node that never started restart later: $name',
    async ({ base, algorithm }) => {
      const initial = supportsInitialState(algorithm) ? { leader: 'n3' } : {};
      for (const commandName of ['crash', 'wipe']) {
        for (const node of ['n1', 'n3']) {
          const commands = [
            { atMs: 0, do: commandName, node },
            { atMs: 400, do: 'restart', node },
          ];
          const summary = buildRunSummary(
            await runScenarioDocument({ ...base, nodes: 3, initial, commands, untilMs: 1500 }),
          );
          expect(
            getSummaryExitCode(summary),
            `${commandName} ${node} ${JSON.stringify(listBugs(summary))}`,
          ).toBe(0);
        }
      }
    },
  );

  it.each(variants.filter(({ algorithm }) => supportsClientRequests(algorithm)))(
    'leaves the initial log on the disk of a crashed node: $name',
    async ({ base }) => {
      const initial = { leader: 'n1', logs: { n1: [1, 1], n2: [1, 1], n3: [1] } };
      const crashAt = (atMs: number, untilMs: number) => {
        const commands = [
          { atMs, do: 'crash', node: ['n1', 'n2'] },
          { atMs: 20, do: 'restart', node: ['n1', 'n2'] },
        ];
        return runScenarioDocument({ ...base, nodes: 3, initial, commands, untilMs });
      };
      const [before, after] = [await crashAt(0, 10), await crashAt(0.001, 10)];
      expect(before.world.node('n2').durable).toEqual(after.world.node('n2').durable);
      expect(listBugs(buildRunSummary(await crashAt(0, 2000)))).toEqual([]);
    },
  );

  it.each(variants)('pauses a node after its start: $name', async ({ base }) => {
    const commands = [{ atMs: 0, do: 'pause', node: 'n1', forMs: 50 }];
    const session = await runScenarioDocument({ ...base, nodes: 3, commands, untilMs: 200 });
    expect(session.facts).toContainEqual(expect.objectContaining({ fact: 'resumed', us: 50_000 }));
    expect(listBugs(buildRunSummary(session))).toEqual([]);
  });
});

it('fires a timeout issued at the same time as a restart', async () => {
  const commands = ['crash', 'restart', 'timeout'].map((commandName) => ({
    atMs: 90,
    do: commandName,
    node: 'n2',
  }));
  const { facts } = await runScenarioDocument({ ...RAFT, commands });
  expect(facts).toContainEqual(
    expect.objectContaining({ fact: 'attempt', node: 'n2', us: 90_000 }),
  );
});
