/**
 * Tests extreme but valid settings: every run must end, or stop at a documented limit, after a
 * bounded number of events.
 */
import { describe, expect, it } from 'vitest';
import { otherNodesOf } from '../scenario/assemble';
import { NODES_MAX, TIME_MS_MIN } from '../scenario/limits';
import { loadVariants, openDocument } from './testing/documents';

/** A few seconds of work with all properties checked. */
const EVENTS_MAX = 200_000;
const UNTIL_MS = 5000;

/** A delay of 0 is invalid, so the shortest is one microsecond. */
const NETWORKS = [
  {},
  { duplicate: 1 },
  { loss: 1 },
  { delayMs: TIME_MS_MIN },
  { delayMs: TIME_MS_MIN, duplicate: 1 },
  { duplicate: 1, fifo: true },
  { delayMs: TIME_MS_MIN, duplicate: 1, loss: 1 },
];
const FAILOVER = [
  { atMs: 3000, do: 'crash', node: 'leader' },
  { atMs: 3100, do: 'restart', node: 'crashed' },
];

describe.each(await loadVariants())('$name', ({ base, algorithm }) => {
  const nodesMax = NODES_MAX - otherNodesOf({ v: 2, ...base, nodes: 1 }, algorithm).length;

  it.each([1, 2, 5, nodesMax])(
    'with %i nodes ends or stops at a limit',
    { timeout: 120_000 },
    async (nodes) => {
      for (const network of NETWORKS) {
        const session = await openDocument({
          ...base,
          nodes,
          network,
          commands: FAILOVER,
          untilMs: UNTIL_MS,
        });
        session.computeTo(UNTIL_MS * 1000, EVENTS_MAX);
        const label = JSON.stringify(network);
        expect(['until', 'quiet', 'guardMessages', 'guardInstant'], label).toContain(
          session.ended?.reason,
        );
        const wrong = session
          .findings()
          .filter(({ verdict }) => verdict === 'bug' || verdict === 'stalled');
        expect(
          wrong.map(({ id, why }) => `${id}: ${why}`),
          label,
        ).toEqual([]);
      }
    },
  );
});
