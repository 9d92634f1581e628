/** A prime that is larger than any list, so that its multiples reach every position. */
const STRIDE = 7919;

/** Picks an item. Consecutive seeds pick items that are far apart, and each item once per cycle. */
export function pickBySeed<T>(items: readonly T[], seed: number): T {
  const item = items[(((seed - 1) % items.length) * STRIDE) % items.length];
  if (item === undefined) throw new Error(`seed ${seed} picks none of ${items.length} items`);
  return item;
}
