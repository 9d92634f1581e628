/** Keeps a regression seed on the trial that once failed, by hiding the options that were added since. */
import type { Algorithm, ParamSpec } from '../../engine/protocol';
import { mapValues } from '../../lib/collections/mapValues';

const NEW_PARAMS = ['staggerPings', 'serversReady', 'watchOnly'];

const hideNewParams = (params: readonly ParamSpec[] = []): readonly ParamSpec[] =>
  params
    .filter(({ name }) => !NEW_PARAMS.includes(name))
    .map((spec) => (spec.name === 'initiators' ? { ...spec, choices: ['all', 'detector'] } : spec));

export function pinRegressionTrials({ specialCase: _, ...algorithm }: Algorithm): Algorithm {
  if (algorithm.id === 'bully') {
    const added = ['initiators', 'staggerPings'];
    return { ...algorithm, params: algorithm.params.filter(({ name }) => !added.includes(name)) };
  }
  if (algorithm.variants === undefined)
    return { ...algorithm, params: hideNewParams(algorithm.params) };
  return {
    ...algorithm,
    variantNames: algorithm.variantNames.filter((name) => name !== 'highest-id'),
    variants: mapValues(algorithm.variants, (variant) => ({
      ...variant,
      params: hideNewParams(variant.params),
    })),
  };
}
