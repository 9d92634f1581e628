/**
 * Loads each algorithm's preset scenarios and their texts. Presets are in a separate module in the
 * algorithm's folder because only the scenario library needs them.
 */
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { Algorithm, ScenarioPreset } from '../engine/protocol';
import { createDefaultScenarios } from './createDefaultScenarios';

type Texts = { readonly [key: string]: string };

interface PresetModule {
  readonly scenarios: readonly ScenarioPreset[];
  /** Preset titles and descriptions that are not among the algorithm's own texts. */
  readonly scenarioTexts?: Texts;
}

const files = import.meta.glob<PresetModule>('../algorithms/*/scenarios.ts', { eager: true });

export const hasOwnPresetScenarios = (id: string): boolean =>
  findModuleByFolderId(files, id) !== undefined;

/** Returns the algorithm's own built-in scenarios, or the default ones if it defines none. */
export function getAlgorithmPresets(algorithm: Algorithm): readonly ScenarioPreset[] {
  return findModuleByFolderId(files, algorithm.id)?.scenarios ?? createDefaultScenarios(algorithm);
}

/** Like `getAlgorithmPresets`, but without the scenarios that only open by ID. */
export function getListedAlgorithmPresets(algorithm: Algorithm): readonly ScenarioPreset[] {
  return getAlgorithmPresets(algorithm).filter(({ unlisted }) => unlisted !== true);
}

/** Returns the algorithm's texts merged with the texts of its presets. */
export function getAlgorithmAndPresetTexts({
  id,
  presentation,
}: Pick<Algorithm, 'id' | 'presentation'>): Texts {
  return { ...presentation.texts.en, ...findModuleByFolderId(files, id)?.scenarioTexts };
}
