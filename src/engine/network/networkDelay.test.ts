/** Tests the bounds, medians and percentiles of the delay distributions. */
import { expect, it } from 'vitest';
import { RandomStream } from '../../lib/seededRandomStream';
import { getNetworkDelayBounds, sampleNetworkDelay } from './networkDelay';
import type { NetworkDelaySpec } from '../types/runSpec';

function sampleSortedDelays(spec: NetworkDelaySpec): number[] {
  const stream = new RandomStream('delays');
  return Array.from({ length: 20_000 }, () => sampleNetworkDelay(spec, stream.draw())).sort(
    (a, b) => a - b,
  );
}

it.each(['normal', 'longTail'] as const)(
  '%s matches its configured median and 99th percentile',
  (dist) => {
    const delays = sampleSortedDelays({ dist, p50Us: 10_000, p99Us: 40_000, minUs: 1000 });
    const median = delays[10_000] as number;
    const tail = delays[19_800] as number;
    expect(Math.abs(median - 10_000)).toBeLessThan(600);
    expect(Math.abs(tail - 40_000)).toBeLessThan(4000);
    expect(delays[0]).toBeGreaterThanOrEqual(1000);
    expect(delays.every((delay) => Number.isInteger(delay))).toBe(true);
  },
);

it('gives longTail a higher maximum than normal for the same 99th percentile', () => {
  const getMaxDelay = (dist: 'normal' | 'longTail'): number =>
    sampleSortedDelays({ dist, p50Us: 10_000, p99Us: 40_000, minUs: 1000 }).at(-1) as number;
  expect(getMaxDelay('longTail')).toBeGreaterThan(getMaxDelay('normal') * 1.3);
});

it('samples only delays within the reported bounds', () => {
  const specs: NetworkDelaySpec[] = [
    { dist: 'fixed', us: 7 },
    { dist: 'uniform', loUs: 5, hiUs: 15 },
    { dist: 'longTail', p50Us: 100, p99Us: 900, minUs: 50 },
  ];
  for (const spec of specs) {
    const delays = sampleSortedDelays(spec);
    const { min, max } = getNetworkDelayBounds(spec);
    expect(delays[0]).toBeGreaterThanOrEqual(min);
    expect(delays.at(-1)).toBeLessThanOrEqual(max);
  }
});
