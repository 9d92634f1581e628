/**
 * Describes an algorithm's variants for the parameter form: each variant's parameters and their
 * defaults, as read from the algorithm's definition.
 */
import { variantFor, variantOf } from '../engine/variants';
import type { Algorithm, ParamSpec } from '../engine/protocol';
import type { Scenario } from './types';

/** The parameters and texts that the form shows for one variant. */
export interface VariantFace {
  readonly params: readonly ParamSpec[];
  /** The variant's presentation texts, including the help for its parameters. */
  readonly texts: { readonly [key: string]: string };
}

/**
 * Returns the parameters and texts of a variant, or those of the algorithm itself if it has no such
 * variant.
 */
export function variantFace(algorithm: Algorithm, variant: string | null): VariantFace {
  const { params, face } = variantOf(algorithm, variant);
  return { params, texts: { ...algorithm.face.texts.en, ...face.texts.en } };
}

/** Returns each variant's name and definition. Empty if the algorithm has no variants. */
export function namedVariants(
  algorithm: Algorithm,
): readonly { readonly name: string; readonly variant: Algorithm }[] {
  return algorithm.variantNames.map((name) => ({ name, variant: variantOf(algorithm, name) }));
}
