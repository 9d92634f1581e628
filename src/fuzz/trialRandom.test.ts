/**
 * Tests that random choices for fuzz trials are deterministic, within bounds and correctly
 * weighted.
 */
import { describe, expect, it } from 'vitest';
import { FuzzTrialRandom } from './trialRandom';

const LIST = ['a', 'b', 'c', 'd', 'e'] as const;

describe('random choices', () => {
  it('are the same for the same seed', () => {
    const all = (seed: string): unknown[] => {
      const random = new FuzzTrialRandom(seed);
      return [random.integer(1, 9), random.ms(0, 5), random.pick(LIST), random.some(LIST)];
    };
    expect(all('x')).toEqual(all('x'));
    expect(all('x')).not.toEqual(all('y'));
  });

  it('stay within their bounds and round times to microseconds', () => {
    const random = new FuzzTrialRandom('bounds');
    for (let round = 0; round < 500; round++) {
      const ms = random.ms(0.5, 2);
      expect(ms).toBeGreaterThanOrEqual(0.5);
      expect(ms).toBeLessThanOrEqual(2);
      expect(Math.round(ms * 1000) / 1000).toBe(ms);
      const few = random.some(LIST, 3);
      expect(few.length).toBeGreaterThan(0);
      expect(few.length).toBeLessThanOrEqual(3);
    }
    expect(random.integer(4, 2)).toBe(4);
  });

  it('preserve order in subsets and keep all items in a shuffle', () => {
    const random = new FuzzTrialRandom('order');
    for (let round = 0; round < 100; round++) {
      const some = random.subset(LIST, 3);
      expect(some).toEqual(LIST.filter((one) => some.includes(one)));
      expect(some).toHaveLength(3);
      expect([...random.shuffled(LIST)].sort((a, b) => (a < b ? -1 : 1))).toEqual(LIST);
    }
  });

  it('follow their weights', () => {
    const random = new FuzzTrialRandom('weights');
    const counts = { rare: 0, never: 0, often: 0 };
    const weights = { rare: 1, never: 0, often: 9 };
    for (let round = 0; round < 2000; round++) {
      counts[random.weighted(['rare', 'never', 'often'] as const, (name) => weights[name])] += 1;
    }
    expect(counts.never).toBe(0);
    expect(counts.rare).toBeGreaterThan(120);
    expect(counts.rare).toBeLessThan(280);
    expect(random.chance(0, 5)).toBe(false);
    expect(random.chance(5, 5)).toBe(true);
  });
});
