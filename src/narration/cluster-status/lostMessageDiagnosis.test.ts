/** An election that runs only once stalls when a message is lost, even after the network heals. */
import { expect, it } from 'vitest';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { getKeyEvents } from '../key-events/keyEventList';
import { findWhyRunIsStuck } from './stuckClusterDetection';

it('names the lost message after a heal, and marks the violation as expected', async () => {
  const run = await openScenarioDocument({
    algorithm: 'echo',
    nodes: 4,
    topology: { kind: 'grid' },
    commands: [
      { atMs: 1, do: 'cut', from: 'n3', to: 'n4' },
      { atMs: 800, do: 'heal' },
    ],
  });
  run.seekUs(900_000);
  expect(findWhyRunIsStuck(run)?.phrase.key).toMatch(/endMessageLost$/);
  const violations = getKeyEvents(run).all.filter(({ kind }) => kind === 'broken');
  expect(violations.map(({ isExpected }) => isExpected)).toEqual([true]);
});
