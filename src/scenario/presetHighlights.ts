/**
 * Loads the highlights (the event each preset demonstrates) of every algorithm and workload. They
 * are in a separate module in each folder because only the scenario library needs them.
 */
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { ScenarioHighlight, PresetHighlights } from './types';

const files = import.meta.glob<{ readonly highlights: PresetHighlights }>(
  '../{algorithms,workloads}/*/highlights.ts',
  { eager: true },
);

/**
 * Returns the preset highlights of `owner`, which is the folder name of an algorithm or a workload.
 */
export function getPresetHighlights(owner: string): PresetHighlights {
  return findModuleByFolderId(files, owner)?.highlights ?? {};
}

/**
 * Returns `{ point }` for spreading into a preset's scenario, or an empty object if the preset has
 * no highlight.
 */
export function getPresetHighlightField(
  owner: string,
  presetId: string,
): { readonly point?: ScenarioHighlight } {
  const point = getPresetHighlights(owner)[presetId];
  return point === undefined ? {} : { point };
}
