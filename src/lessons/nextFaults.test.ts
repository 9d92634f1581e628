/** Tests that a variant does not state the faults of its base run. */
import { expect, it } from 'vitest';
import { describeInstance, instantiateScene } from './index';
import { describeNextFaults } from './nextFaults';
import { loadScene, unwrap } from './testing/loadTestLesson';

const SENTENCE = describeNextFaults(['n4 crashes', 'n1 pauses for 1.5 s']);

it.each([
  [SENTENCE, undefined],
  [`${SENTENCE} Think first.`, 'Think first.'],
  ['What happens next: you decide.', 'What happens next: you decide.'],
])('turns "%s" into %s, and names the variant’s node in the givens', async (say, expected) => {
  const base = await loadScene({
    say,
    scenario: {
      v: 2,
      algorithm: 'bully',
      nodes: 4,
      initial: { leader: 'n4' },
      commands: [{ atMs: 100, do: 'crash', node: 'n4' }],
    },
    vary: { ids: [10, 99] },
    until: { atMs: 2000 },
    ask: { text: 'Who leads?', answer: { type: 'node', of: 'leader' } },
  });
  const instance = unwrap(instantiateScene(base, 'ada'));
  expect(instance.scene.say).toBe(expected);
  expect(describeInstance(instance).join(' ')).toContain(
    `${instance.scenario.initial!.leader} crashes`,
  );
});
