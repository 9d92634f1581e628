/**
 * Random choices for generating fuzz trials. All come from one seeded stream, so a seed determines
 * its trial. The engine never uses this stream: the choices are stored in the scenario as plain
 * values.
 */
import { RandomStream } from '../lib/seededRandomStream';

export class FuzzTrialRandom {
  private readonly stream: RandomStream;

  constructor(seed: string) {
    this.stream = new RandomStream(seed);
  }

  /** True with probability `numerator / denominator`. */
  chance(numerator: number, denominator: number): boolean {
    return this.stream.between(1, denominator) <= numerator;
  }

  /** Returns an integer from `lo` to `hi`, inclusive. */
  integer(lo: number, hi: number): number {
    return this.stream.between(lo, Math.max(lo, hi));
  }

  /** Returns a time in milliseconds from `lo` to `hi`, with three decimals. */
  ms(lo: number, hi: number): number {
    return this.integer(Math.round(lo * 1000), Math.round(hi * 1000)) / 1000;
  }

  /** Returns a random item from a non-empty list. */
  pick<T>(list: readonly [T, ...T[]] | readonly T[]): T {
    return list[this.integer(0, list.length - 1)] as T;
  }

  /** Picks from 1 to `max` items of a non-empty list, preserving their order. */
  some<T>(list: readonly T[], max = list.length): readonly T[] {
    const count = this.integer(1, Math.min(max, list.length));
    return this.subset(list, count);
  }

  /** Picks exactly `count` items, preserving their order. */
  subset<T>(list: readonly T[], count: number): readonly T[] {
    const order = this.shuffled(list.map((_, index) => index));
    const taken = new Set(order.slice(0, count));
    return list.filter((_, index) => taken.has(index));
  }

  shuffled<T>(list: readonly T[]): readonly T[] {
    const order = [...list];
    for (let left = order.length - 1; left > 0; left--) {
      const other = this.integer(0, left);
      [order[left], order[other]] = [order[other] as T, order[left] as T];
    }
    return order;
  }

  /** Picks one item by weight. Weights must be non-negative and not all 0. */
  weighted<T>(list: readonly T[], getWeight: (one: T) => number): T {
    const total = list.reduce((sum, one) => sum + getWeight(one), 0);
    let left = this.integer(1, total);
    for (const one of list) {
      left -= getWeight(one);
      if (left <= 0) return one;
    }
    return list[list.length - 1] as T;
  }
}
