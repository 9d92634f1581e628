/** `merge` must read the shards that version 0.6 wrote, whose rows have more fields. */
import { expect, it } from 'vitest';
import first from '../../experiments/testing/shard-1-of-0.6.json';
import second from '../../experiments/testing/shard-2-of-0.6.json';
import { runCli } from '../testing/runCli';

const FILES = { 'first.json': first, 'second.json': second, 'scenario.json': first.scenario };

it('keeps the rows of 0.6, and gives the statistics that `lab` gives for the same seeds', async () => {
  const merged = await runCli(['merge', 'second.json', 'first.json'], FILES);
  const whole = await runCli(['lab', 'scenario.json', '--runs', '4', '--jobs', '1'], FILES);
  expect(merged.code).toBe(0);
  expect(JSON.parse(merged.stdout)).toEqual({
    ...JSON.parse(whole.stdout),
    made: first.made,
    perRun: [...first.perRun, ...second.perRun],
  });
  expect(JSON.parse(merged.stdout).outcomes).toMatchObject({ elected: 1, noLeader: 3 });
});
