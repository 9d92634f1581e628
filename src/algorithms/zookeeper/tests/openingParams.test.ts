/** Tests the parameters that the menu turns on. */
import { expect, it } from 'vitest';
import { startRunFromDocument } from './runScenario';

const start = (params: object, commands: readonly object[] = []) =>
  startRunFromDocument({ v: 2, algorithm: 'zookeeper', nodes: 5, params, commands });

it('reads the queue once for each candidate and each fired watch, with watchOnly', () => {
  const commands = [{ atMs: 5000, do: 'crash', node: 'leader' }];
  expect(start({}, commands).to(10_000).counts()['GetChildren']).toBeGreaterThan(100);
  const run = start({ watchOnly: true }, commands).to(10_000);
  expect(run.counts()).toMatchObject({ GetChildren: 6, NodeDeleted: 1 });
  const { candidates, node, leaderships } = run.view;
  const informed = candidates.filter((id) => node(id).belief.leader !== null);
  expect(informed).toEqual([leaderships[0]!.node]);
});

it('serves at once with serversReady, and still replaces the ensemble leader', () => {
  const commands = [{ atMs: 500, do: 'crash', node: 'store-leader' }];
  const run = start({ replicas: 3, serversReady: true }, commands).to(200);
  expect(run.view.leaderships).toHaveLength(1);
  expect(Object.keys(run.counts()).filter((type) => /Closed|NOTIFICATION/.test(type))).toEqual([]);
  expect(run.server('s3')).toMatchObject({ role: 'leading', epoch: 1 });
  run.to(4000);
  expect([run.server('s1').epoch, run.server('s2').epoch]).toEqual([2, 2]);
});
