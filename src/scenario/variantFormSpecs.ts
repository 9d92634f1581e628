/**
 * Describes an algorithm's variants for the parameter form: each variant's parameters and their
 * defaults, as read from the algorithm's definition.
 */
import {
  applyAlgorithmVariant,
  listUsedParams,
  selectAlgorithmVariant,
} from '../engine/algorithmVariants';
import type { Algorithm, ParamSpec } from '../engine/protocol';
import { getOwnProperty } from '../lib/collections/getOwnProperty';
import type { Scenario } from './types';

/** The parameters and texts that the form shows for one variant. */
export interface VariantFormSpec {
  readonly params: readonly ParamSpec[];
  /** The variant's presentation texts, including the help for its parameters. */
  readonly texts: { readonly [key: string]: string };
}

/** An algorithm may support textbook timing only in its special case. */
export function findVariantTextbookTiming(
  algorithm: Algorithm,
  variant: string | null,
): Algorithm['textbookTiming'] {
  return selectAlgorithmVariant(algorithm, { ...algorithm.specialCase?.when, variant })
    .textbookTiming;
}

/**
 * Returns the parameters and texts of a variant, or those of the algorithm itself if it has no such
 * variant. Under textbook timing, the parameters have their textbook defaults.
 */
export function getVariantFormSpec(
  algorithm: Algorithm,
  variant: string | null,
  timing?: Scenario['timing'],
): VariantFormSpec {
  const { params: specs, presentation } = applyAlgorithmVariant(algorithm, variant);
  const textbookTiming = findVariantTextbookTiming(algorithm, variant);
  const params = specs.map((spec) => {
    const value = timing && getOwnProperty(textbookTiming?.params, spec.name);
    return value === undefined
      ? spec
      : { ...spec, default: value, source: 'Textbook timing, where one message delay is 1 ms' };
  });
  return { params, texts: { ...algorithm.presentation.texts.en, ...presentation.texts.en } };
}

/** Leaves out the parameters that have no effect with the given values. */
export function omitUnusedParams(
  form: VariantFormSpec,
  algorithm: Algorithm,
  given: Scenario['params'],
): VariantFormSpec {
  if (algorithm.specialCase === undefined) return form;
  const used = new Set(listUsedParams(algorithm, given).map(({ name }) => name));
  return { ...form, params: form.params.filter(({ name }) => used.has(name)) };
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
