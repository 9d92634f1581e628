/**
 * An exercise that ends by itself must have the answer that it has if its timers keep running.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { RandomStream } from '../lib/seededRandomStream';
import { computeExerciseAnswer } from './exercises/exerciseAnswer';
import { runScenarioDocument } from './testing/runScenarioDocument';

type Pick = <T>(...options: T[]) => T;

const TIMEOUTS = [3, 4, 4.5, 5, 7, 12];
const PERIODS = [1, 2, 4, 5];

/** For each algorithm, the parameters of all nodes and those of one node. */
const SETUPS: Record<string, (pick: Pick) => [object, object]> = {
  raft: (pick) => [
    { heartbeatMs: pick(...PERIODS), checkQuorum: pick(true, false), preVote: pick(true, false) },
    { electionTimeoutMs: pick<unknown>(...TIMEOUTS, [4, 12]) },
  ],
  paxos: (pick) => [
    { variant: 'multi', heartbeatMs: pick(...PERIODS) },
    { retryMs: pick<unknown>(...TIMEOUTS, [4, 12]) },
  ],
  bully: (pick) => [{ pingEveryMs: pick(...PERIODS), pingWaitMs: pick(...TIMEOUTS) }, {}],
  ring: (pick) => [{ pingEveryMs: pick(...PERIODS), pingWaitMs: pick(...TIMEOUTS) }, {}],
  'zookeeper-fle': (pick) => [
    { pingEveryMs: pick(...PERIODS), syncLimitMs: pick(...TIMEOUTS) },
    {},
  ],
};

async function solve(scenario: object) {
  const { winner, total, duration } = computeExerciseAnswer(await runScenarioDocument(scenario))!;
  return { winner, total, duration };
}

it.each(Object.keys(SETUPS))('%s skips no timeout', async (algorithm) => {
  const random = new RandomStream(algorithm);
  const pick: Pick = (...options) => options[Math.floor(random.draw() * options.length)]!;
  const wrong: string[] = [];
  for (let trial = 0; trial < (algorithm === 'raft' ? 400 : 100); trial++) {
    const [params, own] = SETUPS[algorithm]!(pick);
    const start = { atMs: 0, do: 'timeout', node: pick(1, 2, 3) };
    const scenario = {
      algorithm,
      timing: 'textbook',
      nodes: [{ id: 1, params: own }, 2, 3],
      params,
      network: { links: { [pick('1>2', '2>1', '3>1', '2>3')]: { delayMs: pick(1, 1, 3, 20) } } },
      ...(algorithm === 'raft' && {
        initial: { logs: { 1: pick([1], [1, 1]), 2: [1, 1], 3: [1, 1] } },
      }),
      commands: [start],
      untilMs: 100,
    };
    // Timers always run until the last command.
    const endless = { ...scenario, commands: [start, { atMs: 100, do: 'heal' }] };
    if (JSON.stringify(await solve(scenario)) !== JSON.stringify(await solve(endless)))
      wrong.push(JSON.stringify(scenario));
  }
  expect(wrong).toEqual([]);
});
