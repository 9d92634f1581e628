/** Checks the message counts of Franklin's algorithm against the published analysis. */
import { expect, it } from 'vitest';
import { FuzzTrialRandom } from '../../../fuzz/trialRandom';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { exercises } from '../exercise';

const [best, worst] = exercises['default']!.getFormulas!({});
const GRAPH = { nodes: 0, edges: 0, diameter: 0 };
const listIds = (n: number): number[] => Array.from({ length: n }, (_, index) => index + 1);

/** Counts the phases as on paper: only the local maxima of a phase enter the next. */
function countPhases(ids: readonly number[]): number {
  if (ids.length === 1) return 1;
  const maxima = ids.filter((id, at) => id > ids.at(at - 1)! && id > ids[(at + 1) % ids.length]!);
  return 1 + countPhases(maxima);
}

/** Runs an election with reordered messages, and returns the number of ELECTION messages. */
async function countMessages(nodes: readonly number[], initiators = nodes): Promise<number> {
  const run = await runScenarioDocument({
    algorithm: 'franklin',
    nodes,
    params: { initiators },
    seed: nodes.join(),
    network: { delayMs: [1, 40] },
  });
  expect(run.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  expect(run.leadershipPeriods.map(({ leader }) => leader)).toEqual([
    String(Math.max(...initiators)),
  ]);
  return run.trace.sends - nodes.length;
}

it('takes exactly 2n messages per phase on random rings, within the published bound', async () => {
  const random = new FuzzTrialRandom('franklin');
  for (let trial = 0; trial < 60; trial++) {
    const n = random.integer(2, 25);
    const ids = random.shuffled(listIds(n));
    const initiators = trial % 2 === 0 ? ids : ids.filter((id) => id === 1 || random.chance(1, 2));
    const count = await countMessages(ids, initiators);
    expect(count, ids.join()).toBe(2 * n * countPhases(initiators));
    expect(count).toBeLessThanOrEqual(worst!.evaluate(n, GRAPH));
  }
});

it('reaches the best case with sorted IDs, and the worst case in bit-reversal order', async () => {
  for (const n of [2, 8, 16]) {
    expect(await countMessages(listIds(n))).toBe(best!.evaluate(n, GRAPH));
    let order = [0];
    while (order.length < n) order = order.flatMap((id) => [id, id + order.length]);
    expect(await countMessages(order)).toBe(worst!.evaluate(n, GRAPH));
  }
});
