/**
 * Hooks for the Settings form's state: the available options, the initial and current values, and
 * the effect of applying them.
 */
import { useCallback, useMemo, useState } from 'react';
import { getParamsForVariant } from '../../../scenario/library/algorithmCatalog';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import { applyProgramPolicy } from '../../../scenario/programPolicy';
import type { ProgramLoadOptions } from '../../../scenario/programPolicy';
import type { Scenario } from '../../../scenario/types';
import { omitUnusedParams } from '../../../scenario/variantFormSpecs';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm, NodeId, TopologyKind, Workload } from '../../../engine/protocol';
import { getParamsAtPlayhead } from '../../../session/currentParams';
import { fillWorkloadDefaults } from '../../../workloads/withWorkload';
import type { WorkloadRegistryEntry } from '../../../workloads/registry';
import { workloadRegistry } from '../../../workloads/registry';
import { useApp } from '../../state/context/appContext';
import type { ParamDrafts } from './paramFormValues';
import {
  deselectRemovedNodes,
  migrateParamDraftsToVariant,
  paramValuesToDrafts,
  isSameParamValue,
  paramDraftsToValues,
} from './paramFormValues';
import type { SettingsChangePlan, RequestedWorkload } from './planSettingsChange';
import { planSettingsChange } from './planSettingsChange';
import type { RunSetupFormFields } from './runSetupFormFields';
import { scenarioToRunSetupFields, parseRunSetupFields } from './runSetupFormFields';
import type { SettingsFormSpec } from './timerSwitches';
import { clearUngivenTimeouts, getSettingsFormSpec } from './timerSwitches';
import { mapValues } from '../../../lib/collections/mapValues';
import { useAsyncValue } from '../../lib/useAsyncValue';

export type WorkloadOption = Pick<WorkloadRegistryEntry, 'name'> & { readonly of: Workload };

/** The current algorithm without its workload, and all available workloads. */
export interface SettingsOptions {
  readonly baseAlgorithm: Algorithm;
  readonly workloads: readonly WorkloadOption[];
}

async function loadSettingsOptions(
  id: string,
  source?: string,
  options?: ProgramLoadOptions,
): Promise<SettingsOptions | null> {
  const [whole, found] = await Promise.all([
    // Load the full algorithm, because the form offers all its variants and the session holds only
    // one.
    source === undefined
      ? loadAlgorithm(id)
      : applyProgramPolicy(source, options).then((loaded) => (loaded.ok ? loaded.value : null)),
    Promise.all(
      workloadRegistry.map(async ({ name, load }) => ({ name, of: (await load()).workload })),
    ),
  ]);
  return whole && { baseAlgorithm: whole, workloads: found };
}

/** Returns null while loading. */
export function useSettingsOptions({
  algorithm: id,
  language,
  program,
  programOptions,
}: Scenario): SettingsOptions | 'failed' | null {
  const load = useCallback(async () => {
    const loading = loadSettingsOptions(id, program, { ...programOptions, language });
    return (await loading.catch(() => null)) ?? ('failed' as const);
  }, [id, language, program, programOptions]);
  const options = useAsyncValue(load, true);
  // The algorithm can change while the panel is open.
  return options === 'failed' || options?.baseAlgorithm.id === id ? options : null;
}

export interface SettingsFormState {
  readonly variant: string | null;
  readonly drafts: ParamDrafts;
  /** The workload's kind, or null for no workload. */
  readonly workload: string | null;
  /** Field contents for every workload, including the unselected ones. */
  readonly workloadDrafts: { readonly [kind: string]: ParamDrafts };
  readonly fields: RunSetupFormFields;
  /** Undefined to keep the scenario's topology. */
  readonly topology?: TopologyKind | undefined;
}

/**
 * Captures the values when the form or another run opens, so that a run that keeps playing does not change them.
 */
function useInitialFormState({ baseAlgorithm, workloads: all }: SettingsOptions) {
  const { session } = useApp();
  const { scenario } = session;
  return useMemo(() => {
    const current = getParamsAtPlayhead(session);
    const variant = typeof current['variant'] === 'string' ? current['variant'] : null;
    const { params } = getSettingsFormSpec(baseAlgorithm, variant, scenario.timing);
    const values = clearUngivenTimeouts(current, params, scenario, session.algorithm);
    const state: SettingsFormState = {
      variant,
      drafts: paramValuesToDrafts(params, values),
      workload: scenario.workload?.kind ?? null,
      workloadDrafts: Object.fromEntries(
        all.map(({ of }) => {
          const given = of.id === scenario.workload?.kind ? scenario.workload : undefined;
          return [of.id, paramValuesToDrafts(of.params, fillWorkloadDefaults(of, given))];
        }),
      ),
      fields: scenarioToRunSetupFields(scenario, session.world.ids),
    };
    return { values, state };
  }, [session, scenario, baseAlgorithm, all]);
}

export interface SettingsFormModel {
  readonly state: SettingsFormState;
  readonly change: (part: Partial<SettingsFormState>) => void;
  readonly selectVariant: (variant: string) => void;
  readonly presentation: SettingsFormSpec;
  /** The part of `presentation` that matters with the values in the form. */
  readonly shown: SettingsFormSpec;
  readonly resetParams: () => void;
  readonly isDefault: boolean;
  readonly chosen: RequestedWorkload | null;
  readonly setup: ReturnType<typeof parseRunSetupFields>;
  readonly plan: SettingsChangePlan;
}

/** Edits outlast a change of the seed or of the nodes, so they are limited to the current nodes. */
function applyEdits(
  initial: SettingsFormState,
  edits: Partial<SettingsFormState>,
  ids: readonly NodeId[],
): SettingsFormState {
  const { drafts, workloadDrafts, fields, ...others } = { ...initial, ...edits };
  const clocks = mapValues(initial.fields.clocks, (text, id) => fields.clocks[id] ?? text);
  return {
    ...others,
    drafts: deselectRemovedNodes(drafts, ids),
    workloadDrafts: mapValues(workloadDrafts, (one) => deselectRemovedNodes(one, ids)),
    fields: { ...fields, clocks },
  };
}

/** With `isOwnWork`, a restart keeps the run's name, comments and commands. */
export function useSettingsForm(options: SettingsOptions, isOwnWork = false): SettingsFormModel {
  const { baseAlgorithm } = options;
  const { session } = useApp();
  const { scenario } = session;
  const before = useInitialFormState(options);
  const [edits, setEdits] = useState<Partial<SettingsFormState>>({});
  const state = applyEdits(before.state, edits, session.world.ids);
  const { variant, drafts, fields, workloadDrafts } = state;
  const presentation = getSettingsFormSpec(baseAlgorithm, variant, scenario.timing);
  const setup = parseRunSetupFields(fields, scenario.clocks);
  const isSetupChanged = JSON.stringify(fields) !== JSON.stringify(before.state.fields);
  const values = paramDraftsToValues(presentation.params, drafts);
  const of = options.workloads.find((one) => one.of.id === state.workload)?.of;
  const chosen = of
    ? { of, values: paramDraftsToValues(of.params, workloadDrafts[of.id] ?? {}) }
    : null;
  const plan = planSettingsChange(isOwnWork ? session.toScenario() : scenario, baseAlgorithm, {
    isOwnWork,
    before: before.values,
    after: values,
    specs: presentation.params,
    variant,
    workload: chosen,
    topology: state.topology,
    bug: session.algorithm.bug,
    setup: isSetupChanged && !('refused' in setup) ? setup : null,
  });
  const change: SettingsFormModel['change'] = (part) => setEdits({ ...edits, ...part });
  const selectVariant = (next: string): void =>
    change({
      variant: next,
      drafts: migrateParamDraftsToVariant(
        getSettingsFormSpec(baseAlgorithm, next, scenario.timing).params,
        presentation.params,
        drafts,
        scenario.timing === 'textbook' ? {} : getParamsForVariant(scenario, next),
      ),
    });
  // Resetting must not turn a special case into another entry of the menu.
  const kept = (baseAlgorithm.specialCase && getEntryOf(scenario).params) ?? {};
  const resetParams = (): void =>
    change({ drafts: paramValuesToDrafts(presentation.params, kept) });
  const isDefault = presentation.params.every((spec) =>
    isSameParamValue(spec, values[spec.name] ?? null, kept[spec.name] ?? spec.default),
  );
  const shown = omitUnusedParams(presentation, baseAlgorithm, values);
  return {
    state,
    change,
    selectVariant,
    presentation,
    shown,
    resetParams,
    isDefault,
    chosen,
    setup,
    plan,
  };
}
