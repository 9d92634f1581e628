/**
 * The time to seek to a random instant of a 60-second run, forward or backward. Users drag the playhead, so the 95th
 * percentile matters more than the mean.
 */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { RandomStream } from '../src/lib/seededRandomStream';
import { loadProperties } from '../src/properties/registry';
import { createSession } from '../src/session/createSession';
import type { Session } from '../src/session/types';
import { getPercentile, measureBestOfEach, measureWallMs } from './measure';
import type { Bench, BenchResult } from './types';

const SPAN_US = 60_000_000;
const SEEKS = 300;

export function measureSeekP95Ms(session: Session): number {
  const seeksMs = measureBestOfEach(() => {
    const positions = new RandomStream('places');
    return Array.from({ length: SEEKS }, () => {
      const us = positions.between(0, session.frontier.us);
      const ms = measureWallMs(() => session.seekUs(us));
      if (session.playhead.us !== us) throw new Error(`the playhead is not at ${us} us`);
      return ms;
    });
  });
  return getPercentile(seeksMs, 0.95);
}

function simulateMinute(nodes: number): Session {
  const commands = [
    { atMs: 20_000, do: 'crash', node: 'leader' },
    { atMs: 30_000, do: 'restart', node: 'crashed' },
    { atMs: 40_000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 50_000, do: 'heal' },
  ] as const;
  const session = createSession({ v: 2, algorithm: 'raft', nodes, seed: '1', commands }, raft);
  session.seekUs(SPAN_US);
  if (session.frontier.us < SPAN_US) throw new Error(`the run ended at ${session.frontier.us} us`);
  return session;
}

export const bench: Bench = {
  name: 'seek',
  run: async () => {
    await loadProperties('raft');
    const goals = [
      [5, 5000],
      [25, 7500],
    ] as const;
    return goals.map(([nodes, atMost]): BenchResult => ({
      id: `seek/raft-${nodes}/p95`,
      value: measureSeekP95Ms(simulateMinute(nodes)),
      unit: 'ms',
      atMost,
    }));
  },
};
