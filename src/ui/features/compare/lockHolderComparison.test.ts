/** Crash leader hits the crowned node of every compared cluster, also if that is a lock's holder. */
import { expect, it } from 'vitest';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { getQuickAction } from '../../state/player/quickNodeActions';
import { CombinedSession } from './combinedSession';

it.each([
  ['chubby', 'raft'],
  ['raft', 'chubby'],
])('crashes the primary and the leader in %s beside %s', async (...algorithms) => {
  const runs = await Promise.all(
    algorithms.map((algorithm) =>
      openScenarioDocument({ v: 2, algorithm, nodes: 5, initial: { leader: 'n2' } }),
    ),
  );
  const together = new CombinedSession(runs);
  together.seekUs(500_000);
  const crowned = runs.map(({ statusChanges }) => statusChanges.at(-1)!.working);
  expect(crowned.toSorted()).toEqual([expect.stringMatching(/^c/), 'n2']);
  together.act(getQuickAction('crash').createCommand(runs[0]!, null));
  expect(runs.flatMap(({ world }) => world.ids.filter((id) => !world.node(id).up))).toEqual(
    crowned,
  );
});
