/** Tests that Bully's inclusive deadlines are distinguished from its timeouts. */
import { expect, it } from 'vitest';
import { isDeadlineEvent } from './isDeadlineEvent';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';

it('leaves one OK timeout, at the winner', async () => {
  const run = await runScenarioDocument({
    algorithm: 'bully',
    nodes: [1, 2, 3],
    timing: 'textbook',
    initial: { leader: 3, down: [3] },
    commands: [{ atMs: 0, do: 'timeout', node: 1 }],
  });
  const timers = Array.from({ length: run.trace.length }, (_, event) => run.trace.event(event))
    .filter(({ timer }) => timer?.name === 'okWait')
    .map(
      ({ actor, number }) => `${actor} ${isDeadlineEvent(run, number) ? 'deadline' : 'timeout'}`,
    );
  expect(timers).toEqual(['1 deadline', '2 deadline', '2 timeout']);
});
