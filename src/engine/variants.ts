/**
 * An algorithm in one of its variants: that one's own parts, rules and face in place of the shared ones.
 * Everything that runs, draws or speaks is handed the result and never asks for the variant's name.
 */
import { getOwn } from '../lib/getOwn';
import type { Algorithm } from './protocol';

const known = new WeakMap<Algorithm, Map<string, Algorithm>>();

/** The algorithm as this variant has it; the algorithm itself where the variant has nothing of its own. */
export function variantOf<A extends Algorithm>(algorithm: A, name: unknown): A {
  if (typeof name !== 'string') return algorithm;
  const variant = getOwn(algorithm.variants, name);
  if (variant === undefined) return algorithm;
  let byName = known.get(algorithm);
  if (byName === undefined) known.set(algorithm, (byName = new Map()));
  let made = byName.get(name);
  if (made === undefined) {
    const { variants: _all, ...shared } = algorithm;
    byName.set(name, (made = { ...shared, ...variant } as Algorithm));
  }
  return made as A;
}

/** The algorithm in every variant it has; just itself where there is only one. */
export function variantsOf(algorithm: Algorithm): readonly Algorithm[] {
  const { variantNames } = algorithm;
  return variantNames.length === 0
    ? [algorithm]
    : [...new Set(variantNames.map((name) => variantOf(algorithm, name)))];
}

/** The algorithm in the variant that a scenario's parameters name; the first one is the default. */
export function variantFor<A extends Algorithm>(
  algorithm: A,
  params: { readonly [name: string]: unknown } | undefined,
): A {
  return variantOf(algorithm, params?.['variant'] ?? algorithm.variantNames[0]);
}
