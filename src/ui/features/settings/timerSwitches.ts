/**
 * Under textbook timing, a timer runs only if its timeout is given, even if that value equals the
 * default. Settings therefore shows such a timeout with a switch, and null means that it is not given.
 */
import type { Algorithm } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { getParamsWithDefaults } from '../../../scenario/buildRunSpec';
import type { Scenario } from '../../../scenario/types';
import type { VariantFormSpec } from '../../../scenario/variantFormSpecs';
import { findVariantTextbookTiming, getVariantFormSpec } from '../../../scenario/variantFormSpecs';
import type { FormParamSpec, ParamValues } from './paramFormValues';
import { isSameParamValue } from './paramFormValues';

export interface SettingsFormSpec extends VariantFormSpec {
  readonly params: readonly FormParamSpec[];
}

export function getSettingsFormSpec(
  algorithm: Algorithm,
  variant: string | null,
  timing: Scenario['timing'],
): SettingsFormSpec {
  const { params, texts } = getVariantFormSpec(algorithm, variant, timing);
  const timers = timing && findVariantTextbookTiming(algorithm, variant)?.timerParams;
  const implied: ParamValues = Object.fromEntries(
    Object.values(timers ?? {}).flatMap((one) =>
      Object.entries(('starts' in one && one.implies) || {}),
    ),
  );
  const addSwitch = (spec: FormParamSpec): FormParamSpec => {
    const startsTimer = 'starts' in (getOwnProperty(timers, spec.name) ?? {});
    const whenOn = getOwnProperty(implied, spec.name) ?? (startsTimer ? spec.default : null);
    return whenOn === null ? spec : { ...spec, default: null, whenOn };
  };
  return { texts, params: params.map(addSwitch) };
}

/** Replaces the timeouts that neither the scenario nor a command has given with null. */
export function clearUngivenTimeouts(
  values: ParamValues,
  specs: readonly FormParamSpec[],
  scenario: Scenario,
  algorithm: Algorithm,
): ParamValues {
  const atStart = getParamsWithDefaults(scenario, algorithm);
  const ungiven = specs.filter(
    (spec) =>
      spec.whenOn !== undefined &&
      scenario.params?.[spec.name] === undefined &&
      isSameParamValue(spec, values[spec.name] ?? null, atStart[spec.name] ?? null),
  );
  return { ...values, ...Object.fromEntries(ungiven.map(({ name }) => [name, null])) };
}
