/**
 * Describes an algorithm's variants for the parameter form: each variant's parameters and their
 * defaults, as read from the algorithm's definition.
 */
import { applyAlgorithmVariant } from '../engine/algorithmVariants';
import type { Algorithm, ParamSpec } from '../engine/protocol';

/** The parameters and texts that the form shows for one variant. */
export interface VariantFormSpec {
  readonly params: readonly ParamSpec[];
  /** The variant's presentation texts, including the help for its parameters. */
  readonly texts: { readonly [key: string]: string };
}

/**
 * Returns the parameters and texts of a variant, or those of the algorithm itself if it has no such
 * variant.
 */
export function getVariantFormSpec(algorithm: Algorithm, variant: string | null): VariantFormSpec {
  const { params, presentation } = applyAlgorithmVariant(algorithm, variant);
  return { params, texts: { ...algorithm.presentation.texts.en, ...presentation.texts.en } };
}

/** Returns each variant's name and definition. Empty if the algorithm has no variants. */
export function listVariantsWithNames(
  algorithm: Algorithm,
): readonly { readonly name: string; readonly variant: Algorithm }[] {
  return algorithm.variantNames.map((name) => ({
    name,
    variant: applyAlgorithmVariant(algorithm, name),
  }));
}
