/**
 * Names compared clusters by their algorithm and, if several share it, by the parameters that
 * differ.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import { filledParams } from '../../../scenario/assemble';
import type { RunView } from '../../../session/types';
import type { App } from '../../state/context/app';

function written(spec: ParamSpec | undefined, value: Json | undefined): string {
  const text = Array.isArray(value) ? value.join('–') : String(value ?? 'off');
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return spec?.unit === 'ms' && value !== null ? `${text} ms` : text;
}

type Named = Pick<RunView, 'scenario' | 'algorithm'>;

export interface ClusterName {
  /** Includes the names and values of the differing parameters. */
  readonly name: string;
  /** A shorter form with only the values. */
  readonly short: string;
}

export function clusterNames(
  runs: readonly Named[],
  algorithms: App['algorithms'],
): readonly ClusterName[] {
  const params = runs.map(({ scenario, algorithm }) => filledParams(scenario, algorithm));
  return runs.map(({ scenario, algorithm }, index) => {
    const { id } = algorithm;
    const name = algorithms.find((one) => one.id === id)?.name ?? id;
    const own = params[index] ?? {};
    const alike = params.filter((_, at) => at !== index && runs[at]?.algorithm.id === id);
    const isOther = (key: string): boolean =>
      alike.some((other) => JSON.stringify(other[key]) !== JSON.stringify(own[key]));
    const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0];
    if (isOther('variant')) {
      const named = `${name}: ${String(variant)}`;
      return { name: named, short: named };
    }
    const differing = Object.keys(own)
      .filter(isOther)
      .map((key) => {
        const spec = algorithm.params.find((one) => one.name === key);
        return { key, value: written(spec, own[key]) };
      });
    const values = differing.map(({ value }) => value).join(', ');
    return {
      name: [name, ...differing.map(({ key, value }) => `${key} ${value}`)].join(', '),
      short: `${name} ${values}`.trim(),
    };
  });
}
