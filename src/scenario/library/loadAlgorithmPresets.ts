/**
 * Loads each algorithm's preset scenarios. Presets are in a separate module in the
 * algorithm's folder because only the scenario library needs them.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import type { Algorithm, ScenarioPreset } from '../../engine/protocol';
import { createDefaultScenarios } from './createDefaultScenarios';

const files = import.meta.glob<{ readonly scenarios: readonly ScenarioPreset[] }>(
  '../../algorithms/*/scenarios.ts',
  { eager: true },
);

/** Returns the algorithm's own built-in scenarios, or the default ones if it defines none. */
export function getAlgorithmPresets(algorithm: Algorithm): readonly ScenarioPreset[] {
  return findModuleByFolderId(files, algorithm.id)?.scenarios ?? createDefaultScenarios(algorithm);
}

/** Like `getAlgorithmPresets`, but without the scenarios that only open by ID. */
export function getListedAlgorithmPresets(algorithm: Algorithm): readonly ScenarioPreset[] {
  return getAlgorithmPresets(algorithm).filter(({ unlisted }) => unlisted !== true);
}
