/**
 * Turns the choice of another algorithm, variant or parameter value into a scenario to compare
 * with.
 */
import type { Algorithm, Json, ParamSpec } from '../../../engine/protocol';
import { filledParams } from '../../../scenario/assemble';
import { validate } from '../../../scenario/schema';
import type { Problem, Result, Scenario } from '../../../scenario/types';
import type { VariantFace } from '../../../scenario/variants';
import { variantFace } from '../../../scenario/variants';
import type { Draft } from '../settings/paramForm';
import { draftOf, sameValue, valueOf } from '../settings/paramForm';

/**
 * `id` is the algorithm ID, variant ID or parameter name. A parameter also carries its form
 * contents.
 */
export type Pick =
  | { readonly of: 'algorithm' | 'variant'; readonly id: string }
  | { readonly of: 'param'; readonly id: string; readonly draft: Draft };

/** Prefers Bully and Raft, the pair that most users want to compare. */
export function usualPick(algorithm: string, taken: readonly string[] = []): Pick {
  const others = ['bully', 'raft', 'zookeeper'].filter((id) => id !== algorithm);
  const id = others.find((one) => !taken.includes(one)) ?? 'bully';
  return { of: 'algorithm', id };
}

/** Returns the parameters and texts of the scenario's algorithm variant. */
export function ownFace(whole: Algorithm, { params }: Scenario): VariantFace {
  const variant = params?.['variant'];
  return variantFace(
    whole,
    typeof variant === 'string' ? variant : (whole.variantNames[0] ?? null),
  );
}

/** Returns a starting value that differs from the current one. */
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

/**
 * Keeps the settings that apply to any cluster. Drops descriptions, and faults, which are added
 * later.
 */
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

/** Fails if the chosen parameter value is invalid or equals the current one. */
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
