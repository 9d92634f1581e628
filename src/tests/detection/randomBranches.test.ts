/**
 * Turns failure detection on at random moments of random runs. The fuzzer's own trials never use
 * textbook timing.
 *
 * @module-tag full
 */
import { describe, expect, test } from 'vitest';
import type { CommandAction } from '../../engine/protocol';
import { RandomStream } from '../../lib/seededRandomStream';
import { listSeeds } from '../../lib/testing/testDepth';
import { verifyTrialCaptions } from '../../narration/testing/verifyTrialCaptions';
import { canApplyIntent } from '../../session/commands/faultIntent';
import { checkLinkReproducesRun } from '../../session/replay/checkLinkReproducesRun';
import { openBranch } from '../../session/testing/openBranch';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';

const SETUPS = [
  ...(await loadAllAlgorithmVariants()).filter(
    ({ algorithm }) => algorithm.textbookTiming && algorithm.matchDetection,
  ),
  { name: 'chubby voting', base: { algorithm: 'chubby', params: { clients: 0 } } },
  { name: 'ring with ACKs', base: { algorithm: 'ring', params: { ackWaitMs: 3 } } },
  {
    name: 'raft with a lease',
    base: { algorithm: 'raft', params: { leaderLease: true, checkQuorum: true, preVote: true } },
  },
];

const FAULTS: readonly CommandAction[] = [
  { do: 'crash', node: 'leader' },
  { do: 'crash', node: 'any', how: 'power' },
  { do: 'restart', node: 'crashed' },
  { do: 'pause', node: 'any', forMs: 20 },
  { do: 'partition', groups: [['leader'], ['rest']] },
  { do: 'partition', groups: [['any', 'any'], ['rest']] },
  { do: 'heal' },
  { do: 'timeout', node: 'any' },
  { do: 'request', node: 'leader', op: { put: ['x', '1'] } },
  { do: 'set', disk: { node: 'any', stuck: true } },
  { do: 'set', disk: { node: 'rest', stuck: false } },
];

const wait = (run: Session, ms: number): boolean =>
  run.advanceTo(run.playhead.us + ms * 1000, 5000);

const listBeliefs = ({ world }: Session) =>
  world.candidates.map((id) => world.node(id).belief.leader);

describe.for(SETUPS)('$name', ({ name, base }) => {
  const open = (seed: number): Promise<Session> =>
    openScenarioDocument({
      ...base,
      seed: String(seed),
      nodes: 3 + (seed % 5),
      timing: 'textbook',
      // These two start by themselves, and would take a timeout for a suspicion.
      commands: ['omega', 'successor-watch'].includes(base.algorithm)
        ? []
        : [{ atMs: 0, do: 'timeout', node: `n${3 + (seed % 5)}` }],
    });

  test('detection changes nothing in a healthy election, whenever it starts', async () => {
    const run = await open(2);
    wait(run, 150);
    const [beliefs, { event: last }] = [listBeliefs(run), run.playhead];
    const countAttempts = ({ facts }: Session): number =>
      facts.filter(({ fact }) => fact === 'attempt').length;
    for (let event = 0; event <= last; event += Math.ceil(last / 15)) {
      run.seekEvent(event);
      const branch = openBranch(run);
      expect(branch.commands.at(-1)).toMatchObject({
        command: { do: 'detect' },
        outcome: { effect: 'done' },
      });
      wait(branch, 150);
      expect([event, listBeliefs(branch), countAttempts(branch)]).toEqual([
        event,
        beliefs,
        countAttempts(run),
      ]);
    }
  });

  test('restarted nodes replace a crashed leader, unless the ring must be intact', async () => {
    const run = await open(2);
    run.seekEvent(1000);
    const branch = openBranch(run);
    const settle = (action: CommandAction): void => {
      branch.act(action);
      branch.seekEvent(branch.playhead.event + 600);
    };
    for (const node of ['n1', 'n2', 'n3', 'n4']) {
      branch.act({ do: 'crash', node });
      settle({ do: 'restart', node });
    }
    const [old] = listBeliefs(branch);
    settle({ do: 'crash', node: old!, how: 'power' });
    const beliefs = listBeliefs(branch).filter((leader) => leader !== null);
    const isBroken = /hirschberg|peterson/.test(name);
    expect(beliefs).toEqual(Array.from({ length: isBroken ? 0 : 4 }, () => beliefs[0]));
    expect(beliefs).not.toContain(old);
  });

  test.for(listSeeds(24))(
    'random faults cause no bug, wrong caption or early end, seed %i',
    async (seed) => {
      const random = new RandomStream(`detect/${seed}`);
      const inject = (into: Session, count: number, gapMs: number): void => {
        for (let left = count; left > 0; left--) {
          const fault = FAULTS[random.between(0, FAULTS.length - 1)]!;
          if (canApplyIntent(fault, into.scenario, into.algorithm)) into.act(fault);
          wait(into, random.between(0, gapMs));
        }
      };
      const run = await open(seed);
      run.seekEvent(random.between(1, 80));
      inject(run, random.between(0, 2), 4);
      const branch = openBranch(run);
      inject(branch, random.between(1, 4), 25);
      wait(branch, 100);
      const { scenario, at } = branch.toLink();
      const context = JSON.stringify(scenario);
      expect(branch.ended?.detail ?? '', context).toBe('');
      expect(
        branch
          .findings()
          .filter(({ verdict }) => verdict === 'bug')
          .map(({ id, breach }) => `${id}: ${breach?.why}`),
        context,
      ).toEqual([]);
      expect(checkLinkReproducesRun(scenario, run.algorithm, at!)).toBe('reproduced');
      expect(verifyTrialCaptions(run.algorithm, String(seed), scenario).wrong, context).toEqual([]);
      if (branch.ended !== null) {
        // Each command wakes the suspended timers.
        const beliefs = listBeliefs(branch);
        for (let left = 4; left > 0; left--) {
          branch.act({ do: 'detect' });
          wait(branch, 15);
        }
        expect(listBeliefs(branch), context).toEqual(beliefs);
      }
      branch.seekEvent(run.playhead.event);
      expect(branch.hashAt()).toBe(run.hashAt());
    },
  );
});
