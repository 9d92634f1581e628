/** Tests that the trace keeps its contents however its columns grow, and forgets what is truncated. */
import { expect, it } from 'vitest';
import { EVENT_KIND_CODES, Trace } from './packedTrace';

const EVENTS = 150_000;

it.each([
  ['an unknown end', null, 1],
  ['an end that it foresees', EVENTS, 1],
  ['an end that its messages outlast', 1000, 1],
  ['a burst at time 0', 3_600_000_000, 0],
])('a long trace with %s keeps every event and message', (_, endUs, usPerEvent) => {
  const trace = new Trace(['a', 'b'], endUs);
  for (let at = 0; at < EVENTS; at++) {
    trace.addEvent(at * usPerEvent, EVENT_KIND_CODES.timer, at % 2, -1);
    trace.addSend(at % 2, 1 - (at % 2), 'Ping', at, false, at * usPerEvent);
    if (at % 2 === 1) trace.markRoutine(at);
  }
  for (const at of [0, 65_535, 65_536, 100_001, EVENTS - 1]) {
    const [us, node] = [at * usPerEvent, at % 2 === 0 ? 'a' : 'b'];
    expect(trace.event(at)).toMatchObject({ us, actor: node, sends: [at, at + 1] });
    expect(trace.sent(at)).toMatchObject({ from: node, sentBy: at, dueUs: us, type: 'Ping' });
    expect(trace.isRoutine(at)).toBe(at % 2 === 1);
  }
});

it('a message that replaces a truncated one does not inherit its flags', () => {
  const trace = new Trace(['a', 'b']);
  const send = () => {
    trace.addEvent(0, EVENT_KIND_CODES.timer, 0, -1);
    trace.addSend(0, 1, 'Ping', 1, false, 10);
  };
  send();
  trace.markRoutine(0);
  trace.markElectionMessage(0);
  trace.truncate(0);
  send();
  expect([trace.sends, trace.isRoutine(0), trace.isElectionMessage(0)]).toEqual([1, false, false]);
});
