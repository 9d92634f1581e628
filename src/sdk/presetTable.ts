/**
 * Defines an algorithm's built-in scenarios in one table by ID, keeping each title, description and
 * scenario together.
 */
/* oxlint-disable conclave/no-restricted-syntax -- the order of the examples is that of the library; it decides no run */
import type { Citation, Json, ScenarioPreset } from '../engine/protocol';

export interface PresetDefinition {
  readonly title: string;
  /** Tells the user what to watch for when the scenario runs. A test verifies that it happens. */
  readonly watch: string;
  /** The scenario document. If it has no name, `title` is used. */
  readonly scenario: { readonly [field: string]: Json };
  /** Set for the scenarios of the Textbook collection. */
  readonly citation?: Citation;
}

export type PresetTable = { readonly [id: string]: PresetDefinition };

export function buildPresets(table: PresetTable): readonly ScenarioPreset[] {
  return Object.entries(table).map(([id, { title, scenario, citation }]) => ({
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: { v: 2, name: title, ...scenario },
    ...(citation && { citation }),
  }));
}

/** Returns the titles and descriptions by translation key. */
export function buildPresetTexts(table: PresetTable): { readonly [key: string]: string } {
  const texts: { [key: string]: string } = {};
  for (const [id, { title, watch }] of Object.entries(table)) {
    texts[`preset.${id}.title`] = title;
    texts[`preset.${id}.watch`] = watch;
  }
  return texts;
}
