/** Tests the parameters with which the menu opens Bully on one election at a time. */
import { expect, it } from 'vitest';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';

const params = { initiators: 'third', staggerPings: true };

/** Returns who began an election without being asked, with the time in ms, and who leads in the end. */
async function run(document: object) {
  const base = { algorithm: 'bully', nodes: 5, params, network: { delayMs: 10 }, untilMs: 3000 };
  const { facts, world } = await runScenarioDocument({ ...base, ...document });
  const starters = facts.flatMap((one) =>
    one.fact === 'role' && ['started', 'suspects'].includes(one.why)
      ? `${one.node}@${one.us / 1000}`
      : [],
  );
  return { starters, leaders: world.leaderships.map(({ node }) => node) };
}

it.each([
  [2, 'n1'],
  [3, 'n1'],
  [5, 'n3'],
  [9, 'n7'],
])('of %d nodes, only %s starts', async (nodes, node) => {
  expect(await run({ nodes })).toEqual({ starters: [`${node}@0`], leaders: [`n${nodes}`] });
});

it('elects a leader if the initiator is down', async () => {
  const { starters, leaders } = await run({ initial: { down: ['n3'] } });
  expect([starters[0], leaders]).toEqual(['n1@1050', ['n5']]);
});

it('lets only one follower notice a crash', async () => {
  const commands = [{ atMs: 100, do: 'crash', node: 'leader' }];
  expect(await run({ commands })).toEqual({ starters: ['n3@0', 'n1@270'], leaders: ['n4'] });
});
