/**
 * Converts between parameter values and form field contents, using only the algorithm's parameter
 * specs.
 */
import type { Json, NodeId, ParamSpec } from '../../../engine/protocol';
import { figureIn, figuresIn } from '../../../scenario/figure';

export type Values = { readonly [name: string]: Json };

/** The form contents for one parameter. Its shape determines which fields are used. */
export interface Draft {
  /**
   * A number, a list of numbers, the low end of a range, or a choice. Empty when individual nodes
   * are selected.
   */
  readonly text: string;
  /** The high end of a range. */
  readonly high: string;
  /** The value of a flag, or whether an optional number is enabled. */
  readonly on: boolean;
  readonly nodes: readonly NodeId[];
}

export type Drafts = { readonly [name: string]: Draft };

const EMPTY: Draft = { text: '', high: '', on: false, nodes: [] };

const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

/** Compares values by their effect: 50 and [50, 50] are the same range. */
export function sameValue(spec: ParamSpec, one: Json, other: Json): boolean {
  const whole = (value: Json): Json =>
    spec.shape === 'range' && typeof value === 'number' ? [value, value] : value;
  return JSON.stringify(whole(one)) === JSON.stringify(whole(other));
}

/** A disabled optional number is prefilled with the value that it would take when enabled. */
export function draftOf(spec: ParamSpec, value: Json): Draft {
  switch (spec.shape) {
    case 'flag':
      return { ...EMPTY, on: value === true };
    case 'range': {
      const [low, high] = isList(value) ? value : [value, value];
      return { ...EMPTY, text: String(low), high: String(high) };
    }
    case 'numberOrNull':
      return value === null
        ? { ...EMPTY, text: String(spec.typical ?? spec.min ?? '') }
        : { ...EMPTY, text: String(value), on: true };
    case 'choiceOrNodes':
      return isList(value)
        ? { ...EMPTY, nodes: value.map(String) }
        : { ...EMPTY, text: String(value) };
    default:
      return { ...EMPTY, text: isList(value) ? value.join(', ') : String(value) };
  }
}

/** Unparsable text is passed through, so that the validation error can quote it. */
const figure = (text: string): Json => figureIn(text) ?? text;

/** Does not check bounds. */
export function valueOf(spec: ParamSpec, draft: Draft): Json {
  switch (spec.shape) {
    case 'flag':
      return draft.on;
    case 'choice':
      return draft.text;
    case 'number':
      return figure(draft.text);
    case 'numberOrNull':
      return draft.on ? figure(draft.text) : null;
    case 'range':
      return [figure(draft.text), figure(draft.high)];
    case 'choiceOrNodes':
      return draft.text === '' ? draft.nodes : draft.text;
    case 'numbers':
      return figuresIn(draft.text);
  }
}

/** Parameters missing from `values` get their default. */
export function draftsOf(specs: readonly ParamSpec[], values: Values): Drafts {
  return Object.fromEntries(
    specs.map((spec) => [spec.name, draftOf(spec, values[spec.name] ?? fallback(spec, values))]),
  );
}

/** Null is a valid value. Only absent parameters use the default. */
function fallback({ name, default: usual }: ParamSpec, values: Values): Json {
  return Object.hasOwn(values, name) ? null : usual;
}

export function valuesOf(specs: readonly ParamSpec[], drafts: Drafts): Values {
  return Object.fromEntries(
    specs.map((spec) => [
      spec.name,
      valueOf(spec, drafts[spec.name] ?? draftOf(spec, spec.default)),
    ]),
  );
}

/**
 * Converts drafts for another variant. Values that the user changed are kept if the new variant has
 * them, and the rest take its defaults.
 */
export function draftsFor(
  next: readonly ParamSpec[],
  before: readonly ParamSpec[],
  drafts: Drafts,
): Drafts {
  const values = valuesOf(before, drafts);
  const kept: { [name: string]: Json } = {};
  for (const spec of before) {
    const value = values[spec.name];
    if (value !== undefined && !sameValue(spec, value, spec.default)) kept[spec.name] = value;
  }
  return draftsOf(next, kept);
}

/** Returns the values that differ from `before`. */
export function changesOf(specs: readonly ParamSpec[], before: Values, after: Values): Values {
  const changed: { [name: string]: Json } = {};
  for (const spec of specs) {
    const [was, is] = [before[spec.name] ?? null, after[spec.name] ?? null];
    if (!sameValue(spec, was, is)) changed[spec.name] = is;
  }
  return changed;
}

/** Returns the minimal `params` for a scenario, omitting default values and the default variant. */
export function sayParams(
  specs: readonly ParamSpec[],
  values: Values,
  variant: string | null,
  variants: readonly string[],
): Values {
  const usual = Object.fromEntries(specs.map((spec) => [spec.name, spec.default]));
  return {
    ...(variant !== null && variant !== variants[0] && { variant }),
    ...changesOf(specs, usual, values),
  };
}
