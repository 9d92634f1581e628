/** Tests that the flags in the trace agree with the messages of each event. */
import { expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import { runToEnd } from '../session/runToEnd';
import { isRoutineMessage } from './markNotableEvent';

const run = runToEnd(
  {
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '1',
    untilMs: 2000,
    network: { loss: 0.1, duplicate: 0.1 },
    commands: [
      { atMs: 500, do: 'pause', node: 'any', forMs: 300 },
      { atMs: 1000, do: 'crash', node: 'leader' },
    ],
  },
  raft,
  () => [],
);

it('flags exactly the routine messages, including broadcasts and duplicates', () => {
  const sends = Array.from({ length: run.trace.sends }, (_, sent) => sent);
  const flagged = sends.filter((sent) => run.trace.isRoutine(sent));
  expect(flagged).toEqual(sends.filter((sent) => isRoutineMessage(raft, run.message(sent))));
  expect(flagged.some((sent) => run.trace.isCopy(sent))).toBe(true);
  expect(flagged.length).toBeLessThan(sends.length);
});

it('flags exactly the message events that have a fact or more than routine messages', () => {
  const steps = Array.from({ length: run.trace.length }, (_, event) => run.step(event)).filter(
    ({ message }) => message !== null,
  );
  const flagged = steps.filter(
    ({ event: { number } }) => run.trace.findNotable(number, 1) === number,
  );
  const expected = steps.filter(
    ({ event, message, effects }) =>
      run.facts.some((fact) => fact.event === event.number) ||
      !isRoutineMessage(raft, message!) ||
      effects.some((one) => one.do === 'send' && !isRoutineMessage(raft, one.message)),
  );
  expect(flagged.map(({ event }) => event.number)).toEqual(
    expected.map(({ event }) => event.number),
  );
  expect(flagged.length).toBeGreaterThan(10);
  expect(flagged.length).toBeLessThan(steps.length / 2);
});
