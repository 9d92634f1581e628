/**
 * Names compared clusters by their algorithm and, if several share it, by the parameters that
 * differ.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import { getParamsWithDefaults } from '../../../scenario/buildRunSpec';
import type { RunView } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { getParamLabel } from '../settings/paramLabel';
import { getAlgorithmName } from '../../state/context/algorithmName';

function formatParamValue(spec: ParamSpec | undefined, value: Json | undefined): string {
  const text = Array.isArray(value) ? value.join('–') : String(value ?? 'off');
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return spec?.unit === 'ms' && value !== null ? `${text} ms` : text;
}

type NamedRun = Pick<RunView, 'scenario' | 'algorithm'>;

export interface ComparedClusterName {
  /**
   * The cluster's full name, including the names and values of the parameters that differ between
   * clusters.
   */
  readonly name: string;
  /** A shorter cluster name that has the parameter values without their names. */
  readonly short: string;
}

export function getComparedClusterNames(
  runs: readonly NamedRun[],
  algorithms: App['algorithms'],
): readonly ComparedClusterName[] {
  const params = runs.map(({ scenario, algorithm }) => getParamsWithDefaults(scenario, algorithm));
  return runs.map(({ scenario, algorithm }, index) => {
    const { id } = algorithm;
    const plainName = getAlgorithmName(algorithms, id);
    const hasBuggyPeer = runs.some((run) => run.algorithm.id === id && run.algorithm.bug);
    const mark = algorithm.bug ? ` with bug ${algorithm.bug.id}` : hasBuggyPeer ? ' (correct)' : '';
    const name = `${plainName}${mark}`;
    const own = params[index] ?? {};
    const sameAlgorithm = params.filter((_, at) => at !== index && runs[at]?.algorithm.id === id);
    const differs = (key: string): boolean =>
      sameAlgorithm.some((other) => JSON.stringify(other[key]) !== JSON.stringify(own[key]));
    const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0];
    if (differs('variant')) {
      const named = `${name}: ${String(variant)}`;
      return { name: named, short: named };
    }
    const differing = Object.keys(own)
      .filter(differs)
      .map((key) => {
        const spec = algorithm.params.find((one) => one.name === key);
        const label =
          spec === undefined ? key : getParamLabel(spec, algorithm.presentation.texts.en);
        return { label, value: formatParamValue(spec, own[key]) };
      });
    const values = differing.map(({ value }) => value).join(', ');
    return {
      name: [name, ...differing.map(({ label, value }) => `${label}: ${value}`)].join(', '),
      short: `${algorithm.bug ? `${plainName} with bug` : name} ${values}`.trim(),
    };
  });
}
