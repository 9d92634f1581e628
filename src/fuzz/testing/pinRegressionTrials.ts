/** Keeps a regression seed on the trial that once failed, by hiding the options that were added since. */
import type { Algorithm, ParamSpec } from '../../engine/protocol';
import { mapValues } from '../../lib/collections/mapValues';

const hideNewRingParams = (params: readonly ParamSpec[] = []): readonly ParamSpec[] =>
  params
    .filter(({ name }) => name !== 'staggerPings')
    .map((spec) => (spec.name === 'initiators' ? { ...spec, choices: ['all', 'detector'] } : spec));

export function pinRegressionTrials({ specialCase: _, ...algorithm }: Algorithm): Algorithm {
  if (algorithm.id === 'bully') {
    const added = ['initiators', 'staggerPings'];
    return { ...algorithm, params: algorithm.params.filter(({ name }) => !added.includes(name)) };
  }
  if (algorithm.variants === undefined) return algorithm;
  return {
    ...algorithm,
    variantNames: algorithm.variantNames.filter((name) => name !== 'highest-id'),
    variants: mapValues(algorithm.variants, (variant) => ({
      ...variant,
      params: hideNewRingParams(variant.params),
    })),
  };
}
