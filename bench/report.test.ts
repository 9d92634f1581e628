/** Every kind of benchmark goal can be missed. */
import { describe, expect, it } from 'vitest';
import { createReport } from './report';
import type { BenchResult } from './types';

const reference: BenchResult = { id: 'reference', value: 10_000_000, unit: 'events/s' };
const noPreviousResults = new Map<string, number>();

describe('the benchmark report', () => {
  it('shows a rate relative to the reference loop and checks its goal', () => {
    const engine = (value: number): BenchResult => ({
      id: 'engine',
      value,
      unit: 'events/s',
      goal: { share: 0.15 },
    });
    expect(createReport([reference, engine(1_500_000)], noPreviousResults).missed).toEqual([]);
    const slow = createReport([reference, engine(1_400_000)], noPreviousResults);
    expect(slow.missed).toEqual(['engine']);
    expect(slow.text).toMatch(/engine +1\.40 M events\/s +0\.140 +vs\. reference >= 0\.15 +MISSED/);
  });

  it('misses a relative goal if the reference loop was not measured', () => {
    const engine: BenchResult = { id: 'engine', value: 1, unit: 'events/s', goal: { share: 0.1 } };
    expect(createReport([engine], noPreviousResults).missed).toEqual(['engine']);
  });

  it('checks absolute limits and compares with the previous commit', () => {
    const seek: BenchResult = { id: 'seek', value: 6, unit: 'ms', goal: { atMost: 4 } };
    const { text, missed } = createReport([seek], new Map([['seek', 3]]));
    expect(missed).toEqual(['seek']);
    expect(text).toContain('x 2.00');
    const fps: BenchResult = { id: 'fps', value: 60, unit: 'fps', goal: { atLeast: 57 } };
    expect(createReport([fps], noPreviousResults).missed).toEqual([]);
  });

  it.each([
    ['lower', [5, 11.9], 12.1],
    ['higher', [20, 8.1], 7.9],
  ] as const)(
    'flags only a regression of more than 20%% when %s is better',
    (better, fine, bad) => {
      const findMissed = (value: number) =>
        createReport(
          [{ id: 'ratio', value, unit: 'ratio', baseline: { value: 10, better } }],
          noPreviousResults,
        ).missed;
      expect(fine.flatMap(findMissed)).toEqual([]);
      expect(findMissed(bad)).toEqual(['ratio']);
    },
  );

  it('measures growth against the smallest n', () => {
    const cost = (n: number, value: number): BenchResult => ({
      id: `cost/${n}`,
      value,
      unit: 'ns/event',
      growth: { series: 'cost', n, atMostTimes: 3 },
    });
    expect(createReport([cost(50, 290), cost(5, 100)], noPreviousResults).missed).toEqual([]);
    expect(createReport([cost(50, 310), cost(5, 100)], noPreviousResults).missed).toEqual(['cost']);
  });
});
