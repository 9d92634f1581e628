/**
 * Tests extreme but valid settings: every run must end, or stop at a documented limit, after a
 * bounded number of events.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { getNonCandidateNodeIds } from '../scenario/buildRunSpec';
import { MAX_NODES, MIN_TIME_MS } from '../scenario/limits';
import { loadAllAlgorithmVariants, openScenarioDocument } from './testing/runScenarioDocument';

/** Enough for the heartbeats of Ω between all pairs of 50 nodes, with every message duplicated. */
const MAX_EVENTS = 400_000;
const UNTIL_MS = 5000;

/** A delay of 0 is invalid, so the shortest is one microsecond. */
const NETWORKS = [
  {},
  { duplicate: 1 },
  { loss: 1 },
  { delayMs: MIN_TIME_MS },
  { delayMs: MIN_TIME_MS, duplicate: 1 },
  { duplicate: 1, fifo: true },
  { delayMs: MIN_TIME_MS, duplicate: 1, loss: 1 },
];
const FAILOVER = [
  { atMs: 3000, do: 'crash', node: 'leader' },
  { atMs: 3100, do: 'restart', node: 'crashed' },
];

describe.each(await loadAllAlgorithmVariants())('$name', ({ base, algorithm }) => {
  const nodesMax =
    MAX_NODES - getNonCandidateNodeIds({ v: 2, ...base, nodes: 1 }, algorithm).length;

  it.each([1, 2, 5, nodesMax])('with %i nodes ends or stops at a limit', async (nodes) => {
    for (const network of NETWORKS) {
      const session = await openScenarioDocument({
        ...base,
        nodes,
        network,
        commands: FAILOVER,
        untilMs: UNTIL_MS,
      });
      session.computeTo(UNTIL_MS * 1000, MAX_EVENTS);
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
  });
});
