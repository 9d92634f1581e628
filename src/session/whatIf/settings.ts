/** Reads the settings that What if? offers for a run. */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { ParamSpec } from '../../engine/protocol';
import { getNonCandidateNodeIds, getParamsWithDefaults } from '../../scenario/buildRunSpec';
import { DEFAULT_NETWORK_DELAY_MS } from '../../scenario/defaultSettings';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { getTopologySpec } from '../../scenario/getTopologySpec';
import { menuGroups } from '../../scenario/library/algorithmCatalog';
import type { AlgorithmEntry } from '../../scenario/library/algorithmEntries';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import { MAX_NODES } from '../../scenario/limits';
import type { OriginalRun } from './types';

export interface Slider {
  readonly value: number;
  readonly min: number;
  readonly max: number;
}

/** A setting is null if it cannot be changed in this run. */
export interface WhatIfSettings {
  readonly algorithm: { readonly value: string; readonly choices: AlgorithmEntry[] } | null;
  readonly nodes: Slider | null;
  /** Of a range, the value is the lower end. */
  readonly timeoutMs: (Slider & { readonly label: string; readonly param: ParamSpec }) | null;
  /** The mean, or the median of a distribution. */
  readonly delayMs: Slider | null;
  readonly fencing: boolean | null;
}

const createSlider = (value: number, min: number, max: number): Slider => ({
  value,
  min: Math.min(value, min),
  max: Math.max(value, max),
});

export function getDelayMs({ scenario }: OriginalRun): number {
  const delay = scenario.network?.delayMs ?? DEFAULT_NETWORK_DELAY_MS;
  return typeof delay === 'number' ? delay : 'p50' in delay ? delay.p50 : (delay[0] + delay[1]) / 2;
}

export function readTimeout({ scenario, algorithm }: OriginalRun): WhatIfSettings['timeoutMs'] {
  const variant = selectAlgorithmVariant(algorithm, scenario.params);
  const values = getParamsWithDefaults(scenario, variant);
  const param = variant.params.find((one) => one.isMainTimeout && values[one.name] !== null);
  if (param === undefined) return null;
  const value = Number([values[param.name]].flat()[0]);
  const label = variant.presentation.texts.en[`${param.help}.label`]!;
  return { ...createSlider(value, Math.ceil(value / 10), value * 10), label, param };
}

export function readSettings(run: OriginalRun): WhatIfSettings {
  const { scenario, algorithm } = run;
  // An order that the user chose for held messages fits no other cluster or timing.
  const isOrdered = scenario.commands?.some((command) => command.do === 'hold');
  const isFixed = isOrdered || scenario.program || getTopologySpec(scenario, algorithm);
  const isTimed = !isOrdered && scenario.timing === undefined && getDelayMs(run) > 0;
  const open = getEntryOf(scenario);
  const main = menuGroups[0]!.algorithms;
  const choices = [...main, ...(main.some(({ id }) => id === open.id) ? [] : [open])];
  const maxNodes = Math.min(20, MAX_NODES - getNonCandidateNodeIds(scenario, algorithm).length);
  const canFence = algorithm.workload?.params.some(({ name }) => name === 'fence');
  return {
    algorithm: isFixed ? null : { value: open.id, choices },
    nodes: isFixed ? null : createSlider(getCandidateIds(scenario.nodes).length, 3, maxNodes),
    timeoutMs: isTimed ? readTimeout(run) : null,
    delayMs: isTimed ? createSlider(getDelayMs(run), 1, 100) : null,
    fencing: canFence ? (scenario.workload?.['fence'] ?? 'none') !== 'none' : null,
  };
}
