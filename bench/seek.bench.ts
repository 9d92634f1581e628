/**
 * The time to seek to a random instant of a 60-second run, forward or backward. Users drag the playhead, so the 95th
 * percentile matters more than the mean.
 */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { RandomStream } from '../src/lib/seededRandomStream';
import { loadProperties } from '../src/properties/registry';
import { createSession } from '../src/session/createSession';
import { measureSeconds } from './measure';
import type { Bench, BenchResult } from './types';

const SPAN_US = 60_000_000;
const WARMUP_SEEKS = 200;
const SEEKS = 600;
const ROUNDS = 3;

function getPercentile(sorted: readonly number[], fraction: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? Infinity;
}

/** Takes the best of three rounds to reduce noise from other processes. */
function measureSeekP95Ms(nodes: number): number {
  const commands = [
    { atMs: 20_000, do: 'crash', node: 'leader' },
    { atMs: 30_000, do: 'restart', node: 'crashed' },
    { atMs: 40_000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 50_000, do: 'heal' },
  ] as const;
  const session = createSession({ v: 2, algorithm: 'raft', nodes, seed: '1', commands }, raft);
  session.seekUs(SPAN_US);
  if (session.frontier.us < SPAN_US) throw new Error(`the run ended at ${session.frontier.us} us`);
  const positions = new RandomStream('places');
  const seek = (): number => {
    const us = positions.between(0, SPAN_US);
    const seconds = measureSeconds(() => session.seekUs(us));
    if (session.playhead.us !== us) throw new Error(`the playhead is not at ${us} us`);
    return 1000 * seconds;
  };
  for (let n = 0; n < WARMUP_SEEKS; n += 1) seek();
  const rounds = Array.from({ length: ROUNDS }, () => {
    const durationsMs = Array.from({ length: SEEKS }, seek).sort((a, b) => a - b);
    return getPercentile(durationsMs, 0.95);
  });
  return Math.min(...rounds);
}

export const bench: Bench = {
  name: 'seek',
  run: async () => {
    await loadProperties('raft');
    const goals = [
      [5, 4],
      [25, 16],
    ] as const;
    return goals.map(([nodes, atMost]): BenchResult => ({
      id: `seek/raft-${nodes}/p95`,
      value: measureSeekP95Ms(nodes),
      unit: 'ms',
      goal: { atMost },
    }));
  },
};
