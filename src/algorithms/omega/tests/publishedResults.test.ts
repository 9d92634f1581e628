/** Checks the cost of Ω, and that it stabilizes under delay bounds that the nodes do not know. */
import { expect, it } from 'vitest';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';
import { exercises } from '../exercise';

const run = (scenario: object): Promise<Session> =>
  runScenarioDocument({ algorithm: 'omega', ...scenario });

const findLastChangeMs = ({ facts }: Session): number =>
  facts.findLast(({ fact }) => fact === 'belief')!.us / 1000;

it.each([2, 5, 8])('sends 2n(n − 1) messages per period with %i nodes', async (n) => {
  const [formula] = exercises['default']!.getFormulas!({});
  const { trace } = await run({ nodes: n, timing: 'textbook', params: { stopAfter: 3 } });
  expect(trace.sends).toBe(3 * formula!.evaluate(n, { nodes: n, edges: 0, diameter: 1 }));
});

it('stabilizes after a crash although delays stay above the initial timeout', async () => {
  for (let seed = 0; seed < 12; seed++) {
    const maxMs = 250 + 20 * seed;
    const session = await run({
      nodes: 4,
      seed: String(seed),
      network: { delayMs: [maxMs - 100, maxMs] },
      commands: [{ atMs: [0, 3000], do: 'crash', node: 'n4' }],
      untilMs: 12_000,
    });
    expect(session.selfBeliefs.some(({ node }) => node === 'n1')).toBe(true);
    expect(findLastChangeMs(session)).toBeLessThan(6000);
    for (const { belief, state } of ['n1', 'n2', 'n3'].map(session.world.node)) {
      expect(belief.leader).toBe('n3');
      // A timeout stops growing once it exceeds the longest round trip.
      const { timeoutUs } = state as never as { timeoutUs: number };
      expect(timeoutUs / 1000).toBeLessThanOrEqual(2 * maxMs + 400);
    }
  }
});

it('keeps changing the leader with a fixed timeout, and gives the reason', async () => {
  const scenario = { nodes: 3, network: { delayMs: [60, 260] }, untilMs: 12_000 };
  expect(findLastChangeMs(await run(scenario))).toBeLessThan(6000);
  const fixed = await run({ ...scenario, params: { growTimeout: false } });
  expect(findLastChangeMs(fixed)).toBeGreaterThan(10_000);
  expect(getKeyEvents(fixed).all.map(({ phrase }) => phrase.key)).toContain('say.OM5.self');
});
