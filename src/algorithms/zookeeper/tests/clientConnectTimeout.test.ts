/** Tests how long a client tries to connect to a server that is down. */
import { expect, it } from 'vitest';
import { startRunFromDocument } from './runScenario';

it.each([
  ['one round trip if its process crashed', {}, 20],
  ['the connect timeout if it lost power', { how: 'power' }, 600],
])('a client gives up connecting to a server after %s', (_, how, ms) => {
  const run = startRunFromDocument({
    v: 2,
    algorithm: 'zookeeper',
    nodes: 1,
    network: { delayMs: 10 },
    commands: [{ atMs: 0, do: 'crash', node: 's1', ...how }],
  }).to(1000);
  expect(run.applied('CC6')[0]).toBe(ms);
});
