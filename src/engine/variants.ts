/**
 * Applies a variant's layers, rules and presentation to its algorithm. All other code receives the
 * result and never checks the variant's name.
 */
import { getOwn } from '../lib/getOwn';
import type { Algorithm } from './protocol';

const known = new WeakMap<Algorithm, Map<string, Algorithm>>();

/**
 * Returns the algorithm with the named variant's overrides applied, or unchanged if the variant has
 * none.
 */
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

/** Returns every distinct variant of the algorithm, or just the algorithm if it has no variants. */
export function variantsOf(algorithm: Algorithm): readonly Algorithm[] {
  const { variantNames } = algorithm;
  return variantNames.length === 0
    ? [algorithm]
    : [...new Set(variantNames.map((name) => variantOf(algorithm, name)))];
}

/** Returns the variant that a scenario's parameters select. The first variant is the default. */
export function variantFor<A extends Algorithm>(
  algorithm: A,
  params: { readonly [name: string]: unknown } | undefined,
): A {
  return variantOf(algorithm, params?.['variant'] ?? algorithm.variantNames[0]);
}
