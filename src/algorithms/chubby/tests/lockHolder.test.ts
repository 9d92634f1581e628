/** Tests a cell that is already up, and the command targets that tell its master from its primary. */
import { expect, it } from 'vitest';
import { describeStore } from '../presentation/store';
import { runChubbyScenarioDocument } from './runScenario';

const start = (rest: object = {}) =>
  runChubbyScenarioDocument({
    v: 2,
    algorithm: 'chubby',
    nodes: 5,
    params: { serversReady: true },
    ...rest,
  });

it('grants the lock without a vote if the servers are ready', () => {
  const run = start().to(200);
  expect(run.replica('n1').stable.database.primary).toMatch(/^c[12]$/);
  expect(run.counts()['VOTE_REQ']).toBeUndefined();
});

it('keeps the first epoch on a replica that is down from the start', () => {
  const run = start({ initial: { down: ['n1'] } }).to(10_000);
  expect([run.replica('n1'), run.replica('n2')].map(({ stable }) => stable.database.epoch)).toEqual(
    [1, 2],
  );
});

it('still votes without clients', () => {
  const run = start({ params: { serversReady: true, clients: 0 } }).to(2000);
  expect(run.counts()['VOTE_REQ']).toBeGreaterThan(0);
});

it.each([
  ['leader', 2, 'n1'],
  ['lock:holder', 1, 'c1'],
  ['lock:holder', 0, 'n1'],
])('resolves %s with %i clients to %s', (node, clients, down) => {
  const commands = [{ atMs: 500, do: 'crash', node }];
  const { view } = start({ params: { clients }, initial: { leader: 'n1' }, commands }).to(500);
  expect(view.ids.filter((id) => !view.node(id).up)).toEqual([down]);
});

it('shows on the card what the master has decided but not yet committed', () => {
  const run = start({
    params: { serversReady: true, clients: 1, sessionLeaseMs: 1000 },
    commands: [{ atMs: 200, do: 'crash', node: 'c1' }],
  });
  const values = new Set<string>();
  for (let ms = 1; ms < 3000; ms++) {
    const { value } = describeStore(run.to(ms).view).card!.rows.find(({ id }) => id === 'lock')!;
    values.add(typeof value === 'string' ? value : value!.key);
  }
  expect([...values].map((key) => key.replace('store.', ''))).toEqual([
    'free',
    'granting',
    'heldBy',
    'freeing',
    'lockDelay.ended',
  ]);
});
