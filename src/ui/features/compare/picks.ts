/**
 * What a run can be compared with: another algorithm, another variant of its own, or one parameter with another value.
 * Turns such a choice into a scenario. Draws nothing.
 */
import type { Algorithm, Json, ParamSpec } from '../../../engine/protocol';
import { filledParams } from '../../../scenario/assemble';
import { validate } from '../../../scenario/schema';
import type { Problem, Result, Scenario } from '../../../scenario/types';
import type { VariantFace } from '../../../scenario/variants';
import { variantFace } from '../../../scenario/variants';
import type { Draft } from '../settings/paramForm';
import { draftOf, sameValue, valueOf } from '../settings/paramForm';

/** `of` an algorithm or a variant: its id; of a parameter: its name, with what stands in its fields. */
export type Pick =
  | { readonly of: 'algorithm' | 'variant'; readonly id: string }
  | { readonly of: 'param'; readonly id: string; readonly draft: Draft };

/** Most people ask how the two best known ones differ. */
export function usualPick(algorithm: string, taken: readonly string[] = []): Pick {
  const others = ['bully', 'raft', 'zookeeper'].filter((id) => id !== algorithm);
  const id = others.find((one) => !taken.includes(one)) ?? 'bully';
  return { of: 'algorithm', id };
}

/** What can be chosen of the algorithm that runs. */
export function ownFace(whole: Algorithm, { params }: Scenario): VariantFace {
  const variant = params?.['variant'];
  return variantFace(
    whole,
    typeof variant === 'string' ? variant : (whole.variantNames[0] ?? null),
  );
}

/** A value unlike the one there is, to begin with. */
function unlike(spec: ParamSpec, value: Json): Json {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return value === 0 ? (spec.typical ?? 1) : 2 * value;
  if (value === null) return spec.typical ?? spec.min ?? 1;
  if (typeof value === 'string') return spec.choices?.find((one) => one !== value) ?? value;
  return Array.isArray(value) && value.every((one) => typeof one === 'number')
    ? value.map((one) => 2 * one)
    : value;
}

function valueNow(whole: Algorithm, scenario: Scenario, { name, default: usual }: ParamSpec): Json {
  return filledParams(scenario, whole)[name] ?? usual;
}

export function paramPick(whole: Algorithm, scenario: Scenario, spec: ParamSpec): Pick {
  const other = unlike(spec, valueNow(whole, scenario, spec));
  return { of: 'param', id: spec.name, draft: draftOf(spec, other) };
}

/** What of a run holds for any cluster: neither its faults, which are added later, nor its story. */
function conditionsOf(scenario: Scenario): Scenario {
  const { v, algorithm, nodes, seed, params, workload, network, disk, clocks, initial } = scenario;
  return {
    v,
    algorithm,
    nodes,
    ...(seed !== undefined && { seed }),
    ...(params && { params }),
    ...(workload && { workload }),
    ...(network && { network }),
    ...(disk && { disk }),
    ...(clocks && { clocks }),
    ...(initial && { initial }),
  };
}

/** The scenario of a cluster to stand beside the run; a problem if a parameter cannot have that value. */
export function scenarioOf(pick: Pick, run: Scenario, whole: Algorithm): Result<Scenario> {
  const { params, ...rest } = conditionsOf(run);
  switch (pick.of) {
    case 'algorithm':
      return { ok: true, value: { ...rest, algorithm: pick.id } };
    case 'variant':
      return { ok: true, value: { ...rest, params: { variant: pick.id } } };
    case 'param': {
      const spec = ownFace(whole, run).params.find(({ name }) => name === pick.id);
      if (spec === undefined) return { ok: false, problems: [NOT_THERE] };
      const value = valueOf(spec, pick.draft);
      if (sameValue(spec, value, valueNow(whole, run, spec)))
        return { ok: false, problems: [SAME] };
      const { workload: _, ...alone } = rest;
      const changed = { ...params, [pick.id]: value };
      const checked = validate({ ...alone, params: changed }, whole, 'link');
      return checked.ok ? { ok: true, value: { ...rest, params: changed } } : checked;
    }
  }
}

const NOT_THERE: Problem = { path: '', problem: 'There is no such parameter.', hint: '' };
const SAME: Problem = {
  path: '',
  problem: 'The current run already uses this value.',
  hint: 'Choose a different value.',
};
