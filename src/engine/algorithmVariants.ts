/**
 * Applies a variant's layers, rules and presentation to its algorithm. All other code receives the
 * result and never checks the variant's name.
 */
import { getOwnProperty } from '../lib/getOwnProperty';
import type { Algorithm } from './protocol';

const variantCache = new WeakMap<Algorithm, Map<string, Algorithm>>();

/**
 * Returns the algorithm with the named variant's overrides applied, or unchanged if the variant has
 * none.
 */
export function applyAlgorithmVariant<A extends Algorithm>(algorithm: A, name: unknown): A {
  if (typeof name !== 'string') return algorithm;
  const variant = getOwnProperty(algorithm.variants, name);
  if (variant === undefined) return algorithm;
  let byName = variantCache.get(algorithm);
  if (byName === undefined) variantCache.set(algorithm, (byName = new Map()));
  let merged = byName.get(name);
  if (merged === undefined) {
    const { variants: _all, ...shared } = algorithm;
    byName.set(name, (merged = { ...shared, ...variant } as Algorithm));
  }
  return merged as A;
}

/** Returns every distinct variant of the algorithm, or just the algorithm if it has no variants. */
export function listAlgorithmVariants(algorithm: Algorithm): readonly Algorithm[] {
  const { variantNames } = algorithm;
  return variantNames.length === 0
    ? [algorithm]
    : [...new Set(variantNames.map((name) => applyAlgorithmVariant(algorithm, name)))];
}

/** Returns the variant that a scenario's parameters select. The first variant is the default. */
export function selectAlgorithmVariant<A extends Algorithm>(
  algorithm: A,
  params: { readonly [name: string]: unknown } | undefined,
): A {
  return applyAlgorithmVariant(algorithm, params?.['variant'] ?? algorithm.variantNames[0]);
}
