/**
 * Loads the event that each built-in scenario is meant to demonstrate. These are in separate
 * modules because only the scenario library needs them.
 */
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { ScenarioHighlight, PresetHighlights } from './types';

const files = import.meta.glob<{ readonly highlights: PresetHighlights }>(
  '../{algorithms,workloads}/*/highlights.ts',
  { eager: true },
);

/**
 * Returns the event that each built-in scenario demonstrates. `owner` is the folder name of an
 * algorithm or a workload.
 */
export function getPresetHighlights(owner: string): PresetHighlights {
  return findModuleByFolderId(files, owner)?.highlights ?? {};
}

/**
 * Returns `{ point }`, the event that a built-in scenario demonstrates, to spread into the
 * scenario. Returns an empty object if there is none.
 */
export function getPresetHighlightField(
  owner: string,
  presetId: string,
): { readonly point?: ScenarioHighlight } {
  const point = getPresetHighlights(owner)[presetId];
  return point === undefined ? {} : { point };
}
