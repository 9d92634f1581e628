/** Tests that the trace keeps its contents however its columns grow. */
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
  }
  for (const at of [0, 65_535, 65_536, 100_001, EVENTS - 1]) {
    const [us, node] = [at * usPerEvent, at % 2 === 0 ? 'a' : 'b'];
    expect(trace.event(at)).toMatchObject({ us, actor: node, sends: [at, at + 1] });
    expect(trace.sent(at)).toMatchObject({ from: node, sentBy: at, dueUs: us, type: 'Ping' });
  }
});
